package io.quiesce.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.quiesce.access.directory.DirectoryAccounts;
import io.quiesce.access.directory.DirectoryPerson;
import io.quiesce.access.directory.NotAdmittedException;
import io.quiesce.access.directory.Persons;
import io.quiesce.core.basics.SamePerson;
import io.quiesce.record.audit.AuditEntry;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import org.camunda.bpm.engine.identity.Group;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.ldap.core.ContextSource;

/** Directory accounts and the events of logins, in an application without any setting for single sign-on. */
class DirectoryAccountsIT extends WithDecideRunbook {

    private static final String PASSWORD = "a-password";
    private static final String ISSUER = "https://id.example.org";

    @Autowired
    DirectoryAccounts accounts;

    @Autowired
    SamePerson samePerson;

    @AfterEach
    void doraIsDeleted() {
        identities.deleteUser("dora");
        assertThat(accounts.isDirectoryAccount("dora")).isFalse();
    }

    private static DirectoryPerson dora(String source, String... groups) {
        return Persons.of(source, "1", "Dora", "dora@example.org", groups);
    }

    private List<String> groupsOfDora() {
        return identities.createGroupQuery().groupMember("dora").list().stream()
                .map(Group::getId)
                .toList();
    }

    private List<AuditEntry> events(String person, String kind) {
        return jdbc.sql("select * from audit_event where person = ? and kind = ? order by no")
                .params(person, kind)
                .query(AuditEntry::read)
                .list();
    }

    private static String profile(String id, String mail) {
        return "{\"id\":\"%s\",\"email\":\"%s\"}".formatted(id, mail);
    }

    @Test
    void nothingIsSetUpForLdap(@Autowired ApplicationContext application) {
        assertThat(application.getBeanNamesForType(ContextSource.class)).isEmpty();
        assertThat(application.containsBean("ldapConfirmations")).isFalse();
        assertThat(as("admin").get("/actuator/health").body()).contains("db").doesNotContain("\"ldap\"");
    }

    @Test
    void twoSourcesShareOneAccountAndOnlyConfirmedOnesGrantGroups() throws NotAdmittedException {
        assertThat(accounts.admit(dora("ldap", "operator"))).isEqualTo("dora");
        assertThat(accounts.admit(dora(ISSUER, "approver"))).isEqualTo("dora");
        assertThat(groupsOfDora()).containsExactlyInAnyOrder("operator", "approver");

        accounts.suspend(ISSUER, "1");
        accounts.confirm(dora("ldap", "auditor"), Instant.now());
        assertThat(groupsOfDora()).containsExactly("auditor");
        assertThat(accounts.hasLapsed("dora")).isFalse();

        accounts.withdraw("ldap", "1", Instant.now());
        assertThat(groupsOfDora()).isEmpty();
        assertThat(accounts.hasLapsed("dora")).isTrue();
    }

    /** A provider that takes its people from LDAP notices a removal later, and then only refuses the token. */
    @Test
    void aPersonWhoIsDeletedFromLdapKeepsNoGroupOfASourceThatStopsConfirming() throws NotAdmittedException {
        accounts.admit(dora("ldap", "approver"));
        accounts.admit(dora(ISSUER, "approver"));
        int before = events("dora", "access-withdrawn").size();

        accounts.withdraw("ldap", "1", Instant.now());
        accounts.suspend(ISSUER, "1");
        accounts.withdraw("ldap", "1", Instant.now());

        assertThat(groupsOfDora()).isEmpty();
        assertThat(events("dora", "access-withdrawn")).as("one for each source").hasSize(before + 2);
    }

    @Test
    void anOldAnswerUndoesNoLoginUnlessTheClockWasWrong() throws NotAdmittedException {
        Instant asked = Instant.now().minusSeconds(1);
        accounts.admit(dora("ldap", "operator"));

        accounts.withdraw("ldap", "1", asked);
        assertThat(groupsOfDora()).containsExactly("operator");

        jdbc.sql("update directory_subject set confirmed_at = ? where user_id = 'dora'")
                .param(OffsetDateTime.now().plusDays(1))
                .update();
        accounts.withdraw("ldap", "1", asked);
        assertThat(groupsOfDora()).isEmpty();
    }

    @Test
    void nobodyGivesADirectoryAccountAPasswordOrAGroup() throws NotAdmittedException {
        accounts.admit(dora("ldap", "operator"));
        Browser admin = as("admin");
        String password = "{\"password\":\"%s\",\"authenticatedUserPassword\":\"lab\"}".formatted(PASSWORD);

        assertStatus(400, admin.put(REST + "/user/dora/credentials", password));
        assertStatus(400, admin.put(REST + "/user/dora/profile", profile("dora", "other@example.org")));
        assertStatus(400, admin.put(REST + "/group/approver/members/dora", ""));
        assertStatus(400, admin.delete(REST + "/group/operator/members/dora"));
        assertStatus(403, as("operator").put(REST + "/group/approver/members/dora", ""));
        assertStatus(403, as("operator").delete(REST + "/user/dora"));

        assertThat(accounts.isDirectoryAccount("dora")).isTrue();
        assertThat(groupsOfDora()).containsExactly("operator");
        assertThat(events("admin", "refused"))
                .anySatisfy(event -> assertThat(event.details()).containsEntry("user", "dora"));
    }

    @Test
    void aLocalNameMustDifferByMoreThanCase() {
        String user = "{\"profile\":{\"id\":\"Operator\"},\"credentials\":{\"password\":\"a-password\"}}";

        assertStatus(400, as("admin").post(REST + "/user/create", user));

        assertThat(identities.createUserQuery().userId("Operator").count()).isZero();
        assertThat(events("admin", "refused"))
                .anySatisfy(event -> assertThat(event.details()).containsEntry("user", "Operator"));
    }

    @Test
    void aLocalAccountWithTheMailOfADirectoryAccountIsTheSamePersonAndCannotHideIt() throws NotAdmittedException {
        for (String local : List.of("spare", "team")) {
            newcomer(local, PASSWORD, "approver");
            assertStatus(204, own(local, "first@example.org"));
            assertStatus(204, own(local, "DORA@example.org"));
        }
        accounts.admit(dora("ldap", "operator"));

        identities.setAuthentication("operator", List.of("operator"));
        try {
            assertThat(samePerson.isSame("dora", "spare")).isTrue();
            assertThat(samePerson.isSame("Spare", "spare")).isTrue();
            assertThat(samePerson.isSame("team", "spare")).isFalse();
            assertThat(samePerson.isSame("dora", "approver")).isFalse();
            assertThat(identities.getCurrentAuthentication().getUserId()).isEqualTo("operator");
        } finally {
            identities.clearAuthentication();
        }
        assertStatus(400, own("spare", "other@example.org"));
        assertStatus(400, Browser.basic(port, "spare", PASSWORD).delete(REST + "/user/spare"));
        assertStatus(204, as("admin").put(REST + "/user/spare/profile", profile("spare", "other@example.org")));
    }

    private HttpResponse<String> own(String user, String mail) {
        return Browser.basic(port, user, PASSWORD).put(REST + "/user/%s/profile".formatted(user), profile(user, mail));
    }

    @Test
    void eachDoorRecordsLoginsAndFailuresButNoUnknownName() {
        newcomer("lena", "lab", "operator");

        Browser.anonymous(port).logIn("tasklist", "lena");
        loggedIn("lena", "lab");
        as("lena").get(REST + "/task");
        Browser.basic(port, "lena", "wrong").get(REST + "/task");
        Browser.anonymous(port).form("/login", Map.of("user", "my-password-by-mistake", "password", "lena"));
        Browser.bearer(port, "qsc_unknown").get(REST + "/task");

        assertThat(events("lena", "login"))
                .extracting(event -> event.details().get("method"))
                .containsExactly("camunda", "page", "basic");
        assertThat(events("lena", "login-failed"))
                .extracting(AuditEntry::details)
                .containsExactly(Map.of("method", "basic", "reason", "wrong-password", "address", "127.0.0.1"));
        assertThat(events("my-password-by-mistake", "login-failed")).isEmpty();
        assertThat(events("", "login-failed"))
                .extracting(
                        event -> event.details().get("method"),
                        event -> event.details().get("reason"))
                .contains(tuple("page", "unknown-name"), tuple("token", "token-not-active"));
    }
}
