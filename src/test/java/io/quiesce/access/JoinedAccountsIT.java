package io.quiesce.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quiesce.access.directory.DirectoryAccounts;
import io.quiesce.access.directory.DirectoryPerson;
import io.quiesce.access.directory.NotAdmittedException;
import io.quiesce.access.directory.Persons;
import io.quiesce.record.audit.AuditEntry;
import io.quiesce.record.audit.AuditInMemory;
import io.quiesce.record.audit.AuditKind;
import io.quiesce.runbooks.questions.Respondent;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.camunda.bpm.engine.identity.Group;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/** Two sources have a person of the same name. */
class JoinedAccountsIT extends WithDecideRunbook {

    private static final String ISSUER = "https://id.example.org";

    @Autowired
    DirectoryAccounts accounts;

    @AfterEach
    void theAccountIsDeleted() {
        identities.deleteUser("jsmith");
    }

    private static DirectoryPerson jsmith(String source, String... groups) {
        return Persons.of(source, "1", "JSmith", "jsmith@example.org", groups);
    }

    private List<String> groups() {
        return identities.createGroupQuery().groupMember("jsmith").list().stream()
                .map(Group::getId)
                .toList();
    }

    private HttpResponse<String> decide(String person, String what, String source) {
        return as(person)
                .form("/accounts/" + what, Map.of("source", source, "subject", "1"), "X-Requested-With", "quiesce");
    }

    private AuditEntry lastJoin() {
        List<AuditEntry> joins = AuditInMemory.entries(jdbc, AuditKind.ACCOUNTS_JOINED);
        return joins.get(joins.size() - 1);
    }

    /** Leaves the rows as the upgrade does, and then does what the start of the server does. */
    private void joinedByAnEarlierRelease(DirectoryPerson inLdap, DirectoryPerson atProvider)
            throws NotAdmittedException, IOException {
        accounts.admit(inLdap);
        accounts.admit(atProvider);
        jdbc.sql("update directory_subject set mail_verified = false, granted_by = null, password_changed_at = null")
                .update();
        String migration = Files.readString(Path.of("src/main/resources/db/migration/V64__accounts.sql"));
        for (String statement : migration.replaceAll("(?m)^--.*$", "").split(";", -1)) {
            if (statement.strip().startsWith("update")) {
                jdbc.sql(statement).update();
            }
        }
        accounts.regroupDoubtfulAccounts();
    }

    @Test
    void aNamesakeGetsInOnlyAfterAnAdministratorHasJoinedTheLogins() throws NotAdmittedException {
        accounts.admit(jsmith("ldap", "administrator"));
        DirectoryPerson namesake = Persons.of(ISSUER, "1", "JSmith", "", "auditor");
        assertThatThrownBy(() -> accounts.admit(namesake)).isInstanceOf(NotAdmittedException.class);
        assertThat(as("admin").get("/accounts").body()).contains("Are both logins jsmith?", ISSUER);

        assertStatus(403, decide("operator", "join", ISSUER));
        assertStatus(302, decide("admin", "join", ISSUER));

        assertThat(accounts.admit(namesake)).isEqualTo("jsmith");
        assertThat(groups()).containsOnly("administrator", "auditor");
        assertThat(lastJoin().person()).isEqualTo("admin");
        assertStatus(409, decide("admin", "join", ISSUER));
    }

    @Test
    void anEarlierJoinGivesOnlySharedGroupsAndKeepsApprovals() throws Exception {
        joinedByAnEarlierRelease(jsmith("ldap", "operator", "approver"), jsmith(ISSUER, "operator", "auditor"));
        accounts.admit(Persons.unverified(jsmith(ISSUER, "operator", "auditor")));

        assertThat(groups()).containsOnly("operator");
        assertThat(Respondent.named("jsmith", identities).groups()).contains("approver");

        assertStatus(302, decide("admin", "separate", "ldap"));
        assertThat(Respondent.named("jsmith", identities).groups()).containsOnly("operator", "auditor");
    }

    @Test
    void anEarlierJoinLocksNoAdministratorOutAndMakesNoNamesakeOne() throws Exception {
        joinedByAnEarlierRelease(jsmith("ldap", "administrator"), jsmith(ISSUER, "auditor"));

        assertThat(accounts.admit(jsmith("ldap", "administrator"))).isEqualTo("jsmith");
        assertThatThrownBy(() -> accounts.admit(Persons.unverified(jsmith(ISSUER, "auditor"))))
                .isInstanceOf(NotAdmittedException.class);
        assertThat(groups()).containsOnly("administrator");
        assertThat(accounts.pausesTokens("jsmith"))
                .as("the namesake may have made one")
                .isTrue();

        assertStatus(302, decide("admin", "join", ISSUER));
        assertThat(groups()).containsOnly("administrator", "auditor");
        assertThat(accounts.pausesTokens("jsmith")).isFalse();
    }

    @Test
    void anEarlierJoinNeedsNobodyOnceBothSourcesVouchForOneAddress() throws Exception {
        joinedByAnEarlierRelease(jsmith("ldap", "approver"), jsmith(ISSUER, "auditor"));
        long before = lastJoin().no();

        accounts.confirm(jsmith(ISSUER, "auditor"), Instant.MAX);

        assertThat(groups()).containsOnly("approver", "auditor");
        assertThat(lastJoin().no()).isGreaterThan(before);
    }
}
