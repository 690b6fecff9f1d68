package io.quiesce.access.directory;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SubjectTest {

    private static final Set<String> GROUPS = Set.of("operator");
    private static final List<String> USERS = List.of("Olga", "jane", "rita", "gone");
    private static final List<Subject> KNOWN = List.of(
            new Subject("ldap", "1", "jane", "jane", "jane@example.org", GROUPS, Instant.EPOCH),
            new Subject("ldap", "2", "rita", "rita.roe", "", GROUPS, Instant.EPOCH),
            new Subject("ldap", "3", "gone", "gone", "", Set.of(), null));

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            textBlock =
                    """
                    a new person,                  ldap, 9, ' Nina ', '',                nina
                    a renamed person,              ldap, 1, olga,     '',                jane
                    a reused name,                 ldap, 9, JANE,     jane@example.org,  NAME_TAKEN
                    a second source,               oidc, 1, Jane,     JANE@example.org,  jane
                    a second source after a rename,oidc, 9, rita.roe, r@example.org,     rita
                    another mail address,          oidc, 9, jane,     other@example.org, NAME_TAKEN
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
            user = Subject.userFor(new DirectoryPerson(source, id, name, "", "", mail, GROUPS), KNOWN, USERS);
        } catch (NotAdmitted refused) {
            user = refused.reason().name();
        }

        assertThat(user).isEqualTo(expected);
    }
}
