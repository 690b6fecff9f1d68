package io.quiesce.access.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quiesce.access.directory.DirectoryPerson.Standing;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DirectorySubjectTest {

    private static final Instant NOW = Instant.parse("2026-03-01T03:00:00Z");
    private static final List<String> USERS = List.of("Olga", "jane", "rita", "gone");
    private static final List<DirectorySubject> KNOWN = List.of(
            known("jane", Persons.of("ldap", "1", "jane", "jane@example.org", "operator")),
            known("rita", Persons.of("ldap", "2", "rita.roe", "", "operator")),
            known("gone", Persons.of("ldap", "3", "gone", "")));

    private static DirectorySubject known(String user, DirectoryPerson person) {
        return DirectorySubject.unasked(person.source(), person.subject(), user, "", "")
                .updatedFrom(person, Instant.EPOCH);
    }

    private static DirectoryPerson jane(Memberships memberships, Standing standing) {
        return new DirectoryPerson("ldap", "1", "jane", "", "", "", true, memberships, standing);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
                    a new person,                  ldap, 9, ' Nina ', '',                nina
                    a renamed person,              ldap, 1, olga,     '',                jane
                    a reused name,                 ldap, 9, JANE,     jane@example.org,  NAME_TAKEN
                    a second source,               oidc, 1, Jane,     JANE@example.org,  jane
                    no address on either side,     oidc, 9, rita.roe, '',                NOT_JOINED
                    an address on one side,        oidc, 9, JANE,     '',                NOT_JOINED
                    another mail address,          oidc, 9, jane,     other@example.org, NOT_JOINED
                    a name given up,               oidc, 9, rita,     '',                NAME_TAKEN
                    the name of a leaver,          oidc, 9, gone,     '',                NAME_TAKEN
                    a local name in another case,  ldap, 9, oLGA,     '',                LOCAL_ACCOUNT
                    the name for a reset,          oidc, 9, Admin,    '',                LOCAL_ACCOUNT
                    a letter that looks like K,    oidc, 9, \u212Aim, '',                BAD_NAME
                    no name,                       oidc, 9, '',       '',                BAD_NAME
                    """)
    void decidesWhichUserAPersonIs(String what, String source, String id, String name, String mail, String expected) {
        String user;
        try {
            user = DirectorySubject.userFor(Persons.of(source, id, name, mail, "operator"), KNOWN, USERS);
        } catch (NotAdmittedException refused) {
            user = refused.reason().name();
        }

        assertThat(user).isEqualTo(expected);
    }

    @Test
    void anAddressThatIsNotVerifiedJoinsNobody() {
        DirectoryPerson claimant = Persons.unverified(Persons.of("oidc", "9", "jane", "jane@example.org", "auditor"));

        assertThatThrownBy(() -> DirectorySubject.userFor(claimant, KNOWN, USERS))
                .hasMessageContaining("ask an administrator to join");
    }

    @Test
    void aGroupThatCannotBeAskedKeepsOnlyItsOwnMembersAndDoesNotConfirmThem() {
        Map<String, Set<String>> ops = Map.of("cn=ops", Set.of("operator"));
        Map<String, Set<String>> typo = Map.of("cn=typo", Set.of("operator"));
        DirectorySubject member = known("jane", jane(new Memberships(ops, typo), Standing.GOOD));
        DirectoryPerson moved = jane(new Memberships(Map.of(), ops), Standing.GOOD);

        DirectorySubject unsure = member.updatedFrom(moved, NOW).updatedFrom(moved, NOW);
        DirectorySubject removed = member.updatedFrom(jane(new Memberships(Map.of(), typo), Standing.GOOD), NOW);

        assertThat(unsure.groups()).containsExactly("operator");
        assertThat(unsure.confirmedAt()).isEqualTo(Instant.EPOCH);
        assertThat(removed.groups()).isEmpty();
    }

    @Test
    void aReplicaThatLagsBehindChangesNoPassword() {
        Memberships ops = new Memberships(Map.of("cn=ops", Set.of("operator")), Map.of());
        DirectoryPerson current = jane(ops, new Standing(false, NOW));
        DirectorySubject subject =
                known("jane", current).updatedFrom(jane(ops, new Standing(false, NOW.minusSeconds(60))), NOW);

        assertThat(subject.hasNewPassword(current)).isFalse();
        assertThat(subject.hasNewPassword(jane(ops, new Standing(false, NOW.plusSeconds(1)))))
                .isTrue();
    }
}
