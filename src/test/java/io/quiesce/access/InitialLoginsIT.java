package io.quiesce.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.camunda.bpm.engine.AuthorizationService;
import org.camunda.bpm.engine.IdentityService;
import org.camunda.bpm.engine.ProcessEngine;
import org.camunda.bpm.engine.ProcessEngineConfiguration;
import org.camunda.bpm.engine.authorization.Authorization;
import org.camunda.bpm.engine.authorization.Groups;
import org.camunda.bpm.engine.authorization.Permissions;
import org.camunda.bpm.engine.authorization.Resources;
import org.camunda.bpm.engine.identity.User;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class InitialLoginsIT {

    private static ProcessEngine engine;

    private final IdentityService identities = engine.getIdentityService();
    private final AuthorizationService authorizations = engine.getAuthorizationService();

    @BeforeAll
    static void anEngine() {
        engine = ProcessEngineConfiguration.createStandaloneInMemProcessEngineConfiguration()
                .setProcessEngineName("people")
                .setJdbcUrl("jdbc:h2:mem:people")
                .setAuthorizationEnabled(true)
                .setHistory("full")
                .setDatabaseSchemaUpdate("create-drop")
                .buildProcessEngine();
    }

    @AfterAll
    static void itIsGone() {
        engine.close();
    }

    @BeforeEach
    void nobodyIsThere() {
        identities.createUserQuery().list().forEach(user -> identities.deleteUser(user.getId()));
        identities.createGroupQuery().list().forEach(group -> identities.deleteGroup(group.getId()));
        authorizations.createAuthorizationQuery().list().forEach(it -> authorizations.deleteAuthorization(it.getId()));
        engine.getFilterService()
                .createFilterQuery()
                .list()
                .forEach(it -> engine.getFilterService().deleteFilter(it.getId()));
        engine.getManagementService().deleteProperty("quiesce.lab.logins");
    }

    @Test
    void theFirstStartPrintsARandomPasswordOnce() {
        String first = started();
        String second = started();

        String password = passwordIn(first);
        assertThat(password).hasSizeGreaterThanOrEqualTo(20);
        assertThat(identities.checkPassword("admin", password)).isTrue();
        assertThat(groupsOf("admin")).containsExactlyInAnyOrder("administrator", Groups.CAMUNDA_ADMIN);
        assertThat(second).isEmpty();
        assertThat(identities.createUserQuery().count()).isEqualTo(1);
    }

    @Test
    void twoInstallationsHaveDifferentPasswords() {
        String first = passwordIn(started());
        identities.deleteUser("admin");
        String second = passwordIn(started());

        assertThat(first).isNotEqualTo(second);
    }

    @Test
    void anAdministratorOfAnyNameIsEnough() {
        started();
        newUser("berta");
        identities.createMembership("berta", "administrator");
        identities.deleteUser("admin");

        assertThat(started()).isEmpty();
        assertThat(identities.createUserQuery().userId("admin").count()).isZero();
    }

    @Test
    void aLabHasALoginForEachGroup() {
        startedAsLab();
        startedAsLab();

        for (String login : List.of("operator", "approver", "auditor", "editor")) {
            assertThat(identities.checkPassword(login, "lab")).isTrue();
            assertThat(groupsOf(login)).containsExactly(login);
        }
        assertThat(identities.checkPassword("admin", "lab")).isTrue();
        assertThat(groupsOf("admin")).containsExactlyInAnyOrder("administrator", Groups.CAMUNDA_ADMIN);
    }

    @Test
    void aDatabaseThatWasALabsKeepsNoKnownPassword() {
        startedAsLab();

        String printed = started();

        for (String login : List.of("operator", "approver", "auditor", "editor", "admin")) {
            assertThat(identities.checkPassword(login, "lab")).as(login).isFalse();
            identities.unlockUser(login);
        }
        assertThat(identities.checkPassword("admin", passwordIn(printed))).isTrue();
        assertThat(started()).isEmpty();
    }

    @Test
    void aLoginThatSomebodyMadeInALabIsLockedAndListed() {
        startedAsLab();
        newUser("berta");

        String printed = started();

        assertThat(printed).contains("created in a lab", "    berta\n").doesNotContain("    operator\n");
        assertThat(isLoginOf("berta", "own-password")).isFalse();
        assertThat(started()).isEmpty();
    }

    @Test
    void aLoginThatMayBeOlderThanTheLabIsOnlyListed() {
        started();
        newUser("berta");
        startedAsLab();

        String printed = started();

        assertThat(printed).contains("A lab has used this database", "    admin\n", "    berta\n");
        assertThat(isLoginOf("berta", "own-password")).isTrue();
    }

    @Test
    void aLostPasswordIsReplacedOnRequest() {
        String lost = passwordIn(started());
        identities.deleteMembership("admin", "administrator");

        String printed = started(true);

        assertThat(printed).contains("The administrator has a new password");
        assertThat(isLoginOf("admin", passwordIn(printed))).isTrue();
        assertThat(passwordIn(printed)).isNotEqualTo(lost);
        assertThat(groupsOf("admin")).contains("administrator");
    }

    @Test
    void aLabDoesNotTouchThePasswordsOfPeopleWhoWereThereBefore() {
        String password = passwordIn(started());
        newUser("operator");

        startedAsLab();
        String printed = started();

        assertThat(printed).doesNotContain("password");
        assertThat(identities.checkPassword("admin", password)).isTrue();
        assertThat(identities.checkPassword("operator", "own-password")).isTrue();
    }

    @Test
    void eachStartRestoresTheRightsOfTheGroups() {
        started();
        long granted = rightsOf("operator");
        Authorization extra = authorizations.createNewAuthorization(Authorization.AUTH_TYPE_GRANT);
        extra.setGroupId("operator");
        extra.setResource(Resources.DEPLOYMENT);
        extra.setResourceId(Authorization.ANY);
        extra.addPermission(Permissions.CREATE);
        authorizations.saveAuthorization(extra);
        authorizations
                .createAuthorizationQuery()
                .groupIdIn("operator")
                .resourceType(Resources.APPLICATION)
                .list()
                .forEach(it -> authorizations.deleteAuthorization(it.getId()));
        long others = allRights() - rightsOf("operator");

        assertThat(new Rights(identities, authorizations).establish())
                .as("what the start records as revoked")
                .extracting(Authorization::getId)
                .containsExactly(extra.getId());

        assertThat(rightsOf("operator")).isEqualTo(granted);
        assertThat(allRights() - rightsOf("operator")).isEqualTo(others);
        assertThat(may("operator", Permissions.CREATE, Resources.DEPLOYMENT)).isFalse();
        assertThat(may("operator", Permissions.CREATE_INSTANCE, Resources.PROCESS_DEFINITION))
                .isTrue();
    }

    @Test
    void thereIsOneListOfAllTasksHoweverOftenOneStarts() {
        started();
        started();

        assertThat(engine.getFilterService().createFilterQuery().count()).isEqualTo(1);
    }

    private String started() {
        return started(false);
    }

    private String started(boolean resetAdmin) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        establishRights();
        people(out).establishAdministrator(resetAdmin);
        return out.toString(StandardCharsets.UTF_8);
    }

    private void startedAsLab() {
        establishRights();
        people(new ByteArrayOutputStream()).establishLab(false);
    }

    private void establishRights() {
        Rights rights = new Rights(identities, authorizations);
        rights.establish();
        rights.establishGroup(Groups.CAMUNDA_ADMIN, "Camunda administrators", "the same as Administrators");
        rights.letEverybodyRead(AllTasks.establish(engine.getFilterService(), engine.getTaskService()));
    }

    private InitialLogins people(ByteArrayOutputStream out) {
        return new InitialLogins(
                identities, engine.getManagementService(), new PrintStream(out, true, StandardCharsets.UTF_8));
    }

    private boolean isLoginOf(String user, String password) {
        identities.unlockUser(user);
        return identities.checkPassword(user, password);
    }

    private void newUser(String id) {
        User user = identities.newUser(id);
        user.setPassword("own-password");
        identities.saveUser(user);
    }

    private List<String> groupsOf(String user) {
        return identities.createGroupQuery().groupMember(user).list().stream()
                .map(group -> group.getId())
                .toList();
    }

    private long allRights() {
        return authorizations.createAuthorizationQuery().count();
    }

    private long rightsOf(String group) {
        return authorizations.createAuthorizationQuery().groupIdIn(group).count();
    }

    private boolean may(String group, Permissions permission, Resources resource) {
        return authorizations.isUserAuthorized("somebody", List.of(group), permission, resource);
    }

    private static String passwordIn(String printed) {
        Matcher password = Pattern.compile("password {2}(\\S+)").matcher(printed);
        assertThat(password.find()).as("a password in: " + printed).isTrue();
        return password.group(1);
    }
}
