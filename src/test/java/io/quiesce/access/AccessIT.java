package io.quiesce.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.camunda.bpm.engine.AuthorizationService;
import org.camunda.bpm.engine.HistoryService;
import org.camunda.bpm.engine.IdentityService;
import org.camunda.bpm.engine.RepositoryService;
import org.camunda.bpm.engine.RuntimeService;
import org.camunda.bpm.engine.TaskService;
import org.camunda.bpm.engine.authorization.Permissions;
import org.camunda.bpm.engine.authorization.Resources;
import org.camunda.bpm.engine.identity.User;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;

@InAccess
class AccessIT {

    private static final String REST = "/engine-rest";

    @LocalServerPort
    int port;

    @Autowired
    RepositoryService repository;

    @Autowired
    RuntimeService runtime;

    @Autowired
    TaskService tasks;

    @Autowired
    HistoryService history;

    @Autowired
    IdentityService identities;

    @Autowired
    AuthorizationService authorizations;

    @Autowired
    JdbcClient jdbc;

    private String deployment;

    @BeforeEach
    void aRunbookWithTwoTasks() {
        deployment = repository
                .createDeployment()
                .name("decide")
                .addClasspathResource("access/decide.bpmn20.xml")
                .deploy()
                .getId();
    }

    @AfterEach
    void nothingIsLeft() {
        repository.createDeploymentQuery().list().forEach(it -> repository.deleteDeployment(it.getId(), true));
    }

    @Nested
    class OverRest {

        @Test
        void nobodyGetsInWithoutALogin() {
            HttpResponse<String> answer = Browser.anonymous(port).get(REST + "/engine");

            assertThat(answer.statusCode()).isEqualTo(401);
            assertThat(answer.body()).contains("\"type\":\"Unauthorized\"");
            assertThat(answer.headers().firstValue("WWW-Authenticate"))
                    .hasValueSatisfying(it -> assertThat(it).startsWith("Basic"));
            assertThat(answer.headers().allValues("Set-Cookie")).isEmpty();
        }

        @ParameterizedTest
        @CsvSource({"X-Requested-With, XMLHttpRequest", "Sec-Fetch-Mode, cors", "Origin, null", "Accept, text/html"})
        void aBrowserIsNotAskedForBasic(String header, String value) {
            HttpResponse<String> answer = Browser.anonymous(port).get(REST + "/engine", header, value);

            assertThat(answer.statusCode()).isEqualTo(401);
            assertThat(answer.headers().firstValue("WWW-Authenticate")).isEmpty();
        }

        @Test
        void nobodyGetsInWithAWrongPassword() {
            newcomer("guessed", "right-password");

            assertThat(Browser.basic(port, "guessed", "wrong")
                            .get(REST + "/task")
                            .statusCode())
                    .isEqualTo(401);
            assertThat(Browser.basic(port, "nobody", "lab").get(REST + "/task").statusCode())
                    .isEqualTo(401);

            identities.deleteUser("guessed");
        }

        /** The engine's own lock would refuse the right password after the first wrong one. */
        @Test
        void nobodyLocksAnotherPersonOut() {
            newcomer("guessed", "right-password");
            Browser stranger = Browser.basic(port, "guessed", "wrong");
            for (int i = 0; i < 3; i++) {
                assertThat(stranger.get(REST + "/task").statusCode()).isEqualTo(401);
            }

            assertThat(Browser.basic(port, "guessed", "right-password")
                            .get(REST + "/task")
                            .statusCode())
                    .isEqualTo(200);

            identities.deleteUser("guessed");
        }

        @Test
        void aShortPasswordIsRefusedWithWhatWasExpected() {
            HttpResponse<String> answer = as("admin")
                    .post(
                            REST + "/user/create",
                            "{\"profile\":{\"id\":\"shorty\"},\"credentials\":{\"password\":\"x\"}}");

            assertThat(answer.statusCode()).isEqualTo(400);
            assertThat(answer.body()).contains("The password of 'shorty' is too short, expected 8 characters or more");
            assertThat(identities.createUserQuery().userId("shorty").count()).isZero();
        }

        @ParameterizedTest
        @ValueSource(strings = {"jane.doe", "jane@example.org", "jane-doe"})
        void aLoginMayBeAsPeopleHaveThem(String login) {
            HttpResponse<String> answer = as("admin")
                    .post(
                            REST + "/user/create",
                            "{\"profile\":{\"id\":\"%s\"},\"credentials\":{\"password\":\"a-password\"}}"
                                    .formatted(login));

            assertThat(answer.statusCode()).as(answer.body()).isEqualTo(204);
            identities.deleteUser(login);
        }

        @Test
        void aPersonInNoGroupMayDoNothing() {
            newcomer("newcomer", "a-password");
            Browser newcomer = Browser.basic(port, "newcomer", "a-password");
            startedRun();

            assertThat(newcomer.get(REST + "/process-definition").body()).isEqualTo("[]");
            assertThat(newcomer.get(REST + "/task").body()).isEqualTo("[]");
            assertThat(start(newcomer)).as("the runbook is not even there").isEqualTo(404);

            identities.deleteUser("newcomer");
        }

        @ParameterizedTest
        @CsvSource({"operator, 200", "approver, 403", "auditor, 403", "editor, 403", "admin, 200"})
        void startsARunbook(String login, int status) {
            assertThat(start(as(login))).isEqualTo(status);
        }

        @ParameterizedTest
        @CsvSource({"operator, 403", "approver, 403", "auditor, 403", "editor, 403", "admin, 200"})
        void startsARunbookBehindItsApproval(String login, int status) {
            HttpResponse<String> answer = as(login)
                    .post(
                            REST + "/process-definition/key/decide/start",
                            """
                            {"startInstructions": [{"type": "startBeforeActivity", "activityId": "Task_GoOn"}]}
                            """);

            assertThat(answer.statusCode()).isEqualTo(status);
            assertThat(runtime.createProcessInstanceQuery().count()).isEqualTo(status == 200 ? 1 : 0);
        }

        @Test
        void aVariableIsBuiltAsAListButNotAsAnyClass() {
            String object =
                    """
                    {"type": "Object", "value": "%s", "valueInfo":
                        {"objectTypeName": "%s", "serializationDataFormat": "application/json"}}""";
            String list = object.formatted("[1, 2]", "java.util.ArrayList");
            String thing = object.formatted("1234567890", Built.class.getName());

            assertThat(as("operator")
                            .post(
                                    REST + "/process-definition/key/decide/start",
                                    "{\"variables\": {\"list\": %s, \"thing\": %s}}".formatted(list, thing))
                            .statusCode())
                    .isEqualTo(200);

            assertThat(as("admin").get(REST + "/variable-instance").body())
                    .contains("\"value\":[1,2]", "Cannot deserialize object in variable 'thing'");
            assertThat(Built.TIMES).hasValue(0);
        }

        @ParameterizedTest
        @CsvSource({"operator, 1", "approver, 1", "auditor, 1", "editor, 0", "admin, 1"})
        void seesTheTask(String login, int count) {
            startedRun();

            assertThat(as(login).get(REST + "/task/count").body()).contains("\"count\":" + count);
        }

        @ParameterizedTest
        @CsvSource({"operator, 204", "approver, 204", "auditor, 403", "editor, 403", "admin, 204"})
        void claimsAndCompletesATask(String login, int status) {
            startedRun();
            String task = openTask();
            Browser person = as(login);

            assertThat(person.post(REST + "/task/" + task + "/claim", "{\"userId\":\"" + login + "\"}")
                            .statusCode())
                    .isEqualTo(status);
            assertThat(person.post(REST + "/task/" + task + "/complete", "{}").statusCode())
                    .isEqualTo(status);
        }

        @ParameterizedTest
        @CsvSource({"operator, 403", "approver, 204", "auditor, 403", "editor, 403", "admin, 204"})
        void completesATaskForApprovers(String login, int status) {
            startedRun();
            tasks.complete(openTask());

            assertThat(as(login)
                            .post(REST + "/task/" + openTask() + "/complete", "{}")
                            .statusCode())
                    .isEqualTo(status);
        }

        @ParameterizedTest
        @ValueSource(strings = {"operator", "approver"})
        void worksOnATaskButDoesNotChangeIt(String login) {
            startedRun();
            String task = REST + "/task/" + openTask();
            Browser person = as(login);

            assertThat(person.put(task + "/variables/plan", "{\"value\":\"forged\"}")
                            .statusCode())
                    .isEqualTo(403);
            assertThat(person.post(task + "/assignee", "{\"userId\":\"auditor\"}")
                            .statusCode())
                    .isEqualTo(403);
            assertThat(person.post(task + "/delegate", "{\"userId\":\"auditor\"}")
                            .statusCode())
                    .isEqualTo(403);
            assertThat(person.post(task + "/identity-links", "{\"userId\":\"auditor\",\"type\":\"candidate\"}")
                            .statusCode())
                    .isEqualTo(403);
            assertThat(person.get(task + "/form-variables").statusCode()).isEqualTo(200);
        }

        @ParameterizedTest
        @ValueSource(strings = {"operator", "approver"})
        void givesBackATaskThatIsTheOwn(String login) {
            startedRun();
            String task = REST + "/task/" + openTask();
            Browser person = as(login);
            person.post(task + "/claim", "{\"userId\":\"" + login + "\"}");
            assertThat(tasks.createTaskQuery().singleResult().getAssignee()).isEqualTo(login);

            assertThat(person.post(task + "/unclaim", "").statusCode()).isEqualTo(204);

            assertThat(tasks.createTaskQuery().singleResult().getAssignee()).isNull();
        }

        @ParameterizedTest
        @CsvSource({"operator, 204", "approver, 204", "auditor, 403", "editor, 403", "admin, 204"})
        void takesATaskOverFromWhoeverClaimedItAndWentHome(String login, int status) {
            String run = startedRun();
            String task = REST + "/task/" + openTask();
            as("operator").post(task + "/claim", "{\"userId\":\"operator\"}");

            HttpResponse<String> taken = as(login).post(task + "/assignee", "{\"userId\":\"" + login + "\"}");

            assertThat(taken.statusCode()).as(taken.body()).isEqualTo(status);
            assertThat(tasks.createTaskQuery().singleResult().getAssignee())
                    .isEqualTo(status == 204 ? login : "operator");
            assertThat(handovers(run))
                    .containsExactlyElementsOf(
                            status == 204 && !login.equals("operator")
                                    ? List.of(login + " took the task 'Decide' over from operator.")
                                    : List.of());
        }

        /** Tasklist sends this request when a person clicks the cross beside the assignee. */
        @ParameterizedTest
        @CsvSource({"approver, 204", "auditor, 403", "editor, 403", "admin, 204"})
        void freesTheTaskOfSomebodyElse(String login, int status) {
            String run = startedRun();
            String task = REST + "/task/" + openTask();
            as("operator").post(task + "/claim", "{\"userId\":\"operator\"}");

            assertThat(as(login).post(task + "/assignee", "{\"userId\":null}").statusCode())
                    .isEqualTo(status);

            assertThat(tasks.createTaskQuery().singleResult().getAssignee())
                    .isEqualTo(status == 204 ? null : "operator");
            assertThat(handovers(run)).hasSize(status == 204 ? 1 : 0);
        }

        @Test
        void doesNotClaimByMistakeWhatSomebodyElseHasJustClaimed() {
            startedRun();
            String task = REST + "/task/" + openTask();
            as("operator").post(task + "/claim", "{\"userId\":\"operator\"}");

            assertThat(as("approver")
                            .post(task + "/claim", "{\"userId\":\"approver\"}")
                            .body())
                    .contains("operator has claimed this task. Whoever may answer it can take it over from operator.");

            assertThat(tasks.createTaskQuery().singleResult().getAssignee()).isEqualTo("operator");
        }

        @Test
        void givesATaskToNobodyElseButAnAdministratorMay() {
            startedRun();
            String task = REST + "/task/" + openTask();

            assertThat(as("operator")
                            .post(task + "/assignee", "{\"userId\":\"approver\"}")
                            .statusCode())
                    .isEqualTo(403);
            assertThat(as("admin")
                            .post(task + "/assignee", "{\"userId\":\"approver\"}")
                            .statusCode())
                    .isEqualTo(204);

            assertThat(tasks.createTaskQuery().singleResult().getAssignee()).isEqualTo("approver");
        }

        @Test
        void answersWithoutAClaimAndIsNamedAsWhoAnswered() {
            String run = startedRun();
            String task = openTask();
            as("operator").post(REST + "/task/" + task + "/claim", "{\"userId\":\"operator\"}");

            assertThat(as("approver")
                            .post(REST + "/task/" + task + "/submit-form", "{}")
                            .statusCode())
                    .isEqualTo(204);

            assertThat(history.createHistoricTaskInstanceQuery()
                            .taskId(task)
                            .singleResult()
                            .getAssignee())
                    .isEqualTo("approver");
            assertThat(authorizations
                            .createAuthorizationQuery()
                            .resourceType(Resources.TASK)
                            .resourceId(task)
                            .count())
                    .as("rights on a task that is over")
                    .isZero();
            assertThat(handovers(run)).containsExactly("approver took the task 'Decide' over from operator.");
        }

        /** An error that a person throws would open the way to "skip", which the same person may answer. */
        @ParameterizedTest
        @ValueSource(strings = {"operator", "approver", "admin"})
        void raisesNoErrorAtATask(String login) {
            startedRun();
            String task = REST + "/task/" + openTask();

            for (String body : List.of("{\"errorCode\":\"StepFailed\"}", "{\"escalationCode\":\"x\"}", "{}")) {
                String door =
                        body.contains("error") ? "/bpmnError" : body.contains("esc") ? "/bpmnEscalation" : "/resolve";
                HttpResponse<String> answer = as(login).post(task + door, body);

                assertThat(answer.statusCode()).as(door).isEqualTo(403);
                assertThat(answer.body()).contains(login + " cannot ", "People answer a task");
            }
        }

        @ParameterizedTest
        @CsvSource({"operator, 200", "approver, 200", "auditor, 403", "editor, 400", "admin, 200"})
        void commentsOnATask(String login, int status) {
            startedRun();
            String task = openTask();

            assertThat(as(login)
                            .post(REST + "/task/" + task + "/comment/create", "{\"message\":\"seen\"}")
                            .statusCode())
                    .isEqualTo(status);

            assertThat(tasks.getTaskComments(task)).hasSize(status == 200 ? 1 : 0);
        }

        @Test
        void isToldHowLongACommentMayBe() {
            startedRun();

            HttpResponse<String> answer = as("operator")
                    .post(
                            REST + "/task/" + openTask() + "/complete",
                            "{\"variables\":{\"comment\":{\"value\":\"" + "x".repeat(5000) + "\"}}}");

            assertThat(answer.statusCode()).isEqualTo(400);
            assertThat(answer.body()).contains("'comment'", "5000 characters", "4000 at the most");
        }

        @ParameterizedTest
        @CsvSource({"operator, tasklist, true", "auditor, cockpit, true", "editor, cockpit, false"})
        void seesHowManyRunsThereAre(String login, String application, boolean told) {
            startedRun();
            Browser browser = Browser.anonymous(port);
            browser.logIn(application, login);
            String statistics = "/process-definition/statistics";

            for (HttpResponse<String> answer : List.of(
                    as(login).get(REST + statistics), browser.get("/camunda/api/engine/engine/default" + statistics))) {
                assertThat(answer.body()).contains("\"key\":\"decide\"");
                assertThat(answer.body().contains("\"instances\":1")).isEqualTo(told);
            }
        }

        @Test
        void leavesATraceOfWhatWasRefused() {
            String run = startedRun();
            as("operator").post(REST + "/task/" + openTask() + "/bpmnError", "{\"errorCode\":\"StepFailed\"}");
            as("auditor").post(REST + "/task/" + openTask() + "/complete", "{}");
            as("auditor").post("/runs/" + run + "/abort", "{\"reason\":\"x\"}");
            start(as("approver"));

            assertThat(notes(run))
                    .anySatisfy(
                            note -> assertThat(note).startsWith("operator was refused: operator cannot raise an error"))
                    .anySatisfy(note ->
                            assertThat(note).startsWith("auditor was refused:").contains("TASK_WORK"))
                    .anySatisfy(note -> assertThat(note).startsWith("auditor was refused: Only operators"));
            assertThat(as("auditor").get("/runs/refused").body())
                    .contains("<strong>approver</strong>", "permission on resource &#39;ProcessInstance&#39;")
                    .doesNotContain("raise an error");
            HttpResponse<String> refused = as("editor").get("/runs/refused");
            assertThat(refused.statusCode()).isEqualTo(403);
        }

        @ParameterizedTest
        @ValueSource(strings = {"operator", "approver", "auditor", "editor"})
        void makesNoTaskOfItsOwn(String login) {
            assertThat(as(login)
                            .post(REST + "/task/create", "{\"name\":\"mine\"}")
                            .statusCode())
                    .isEqualTo(403);
            assertThat(authorizations.isUserAuthorized(login, List.of(login), Permissions.CREATE, Resources.TASK))
                    .as("what Tasklist asks before it offers to create a task")
                    .isFalse();
        }

        @ParameterizedTest
        @CsvSource({"operator, 1", "approver, 1", "auditor, 1", "editor, 0", "admin, 1"})
        void readsTheHistoryOfRuns(String login, int count) {
            startedRun();

            assertThat(as(login).get(REST + "/history/process-instance/count").body())
                    .contains("\"count\":" + count);
        }

        @ParameterizedTest
        @CsvSource({"operator, true", "approver, true", "auditor, true", "editor, false", "admin, true"})
        void readsWhoDidWhat(String login, boolean readable) {
            assertThat(start(as("operator"))).isEqualTo(200);

            String log = as(login).get(REST + "/history/user-operation").body();

            assertThat(log.contains("\"userId\":\"operator\"")).isEqualTo(readable);
        }

        @ParameterizedTest
        @CsvSource({"operator, 403", "approver, 403", "auditor, 403", "editor, 200", "admin, 200"})
        void deploys(String login, int status) throws IOException {
            String diagram = diagram().replace("name=\"Decide\" is", "name=\"Decide anew\" is");

            assertThat(as(login)
                            .upload(REST + "/deployment/create", "decide.bpmn20.xml", diagram)
                            .statusCode())
                    .isEqualTo(status);
        }

        @ParameterizedTest
        @CsvSource({"operator, 404", "approver, 404", "auditor, 403", "editor, 403", "admin, 204"})
        void deletesADeployment(String login, int status) {
            assertThat(as(login)
                            .delete(REST + "/deployment/" + deployment + "?cascade=true")
                            .statusCode())
                    .isEqualTo(status);
        }

        @Test
        void anEditorDoesNotDeleteEvenTheOwnDeployment() throws IOException {
            String answer = as("editor")
                    .upload(REST + "/deployment/create", "decide.bpmn20.xml", diagram())
                    .body();
            String own = answer.replaceAll("(?s).*\"id\":\"([0-9a-f-]{36})\",\"name\":\"decide\".*", "$1");
            assertThat(repository.createDeploymentQuery().deploymentId(own).count())
                    .isEqualTo(1);

            assertThat(as("editor")
                            .delete(REST + "/deployment/" + own + "?cascade=true")
                            .statusCode())
                    .isEqualTo(403);
        }

        @ParameterizedTest
        @CsvSource({"operator, 403", "approver, 403", "auditor, 403", "editor, 403", "admin, 204"})
        void interferesWithARun(String login, int status) {
            String run = startedRun();
            tasks.complete(openTask());
            tasks.complete(openTask());
            Browser person = as(login);
            String instance = REST + "/process-instance/" + run;

            assertThat(person.put(instance + "/variables/plan", "{\"value\":\"forged\"}")
                            .statusCode())
                    .isEqualTo(status);
            assertThat(person.put(instance + "/suspended", "{\"suspended\":false}")
                            .statusCode())
                    .isEqualTo(status);
            assertThat(person.post(
                                    instance + "/modification",
                                    "{\"instructions\":[{\"type\":\"startBeforeActivity\","
                                            + "\"activityId\":\"Task_GoOn\"}]}")
                            .statusCode())
                    .isEqualTo(status);
            assertThat(person.post(
                                    REST + "/message",
                                    "{\"messageName\":\"GoOn\",\"all\":true,\"processInstanceId\":\"" + run + "\"}")
                            .statusCode())
                    .isEqualTo(status);
            String other = startedRun();
            assertThat(person.delete(REST + "/process-instance/" + other).statusCode())
                    .isEqualTo(status);
        }

        @ParameterizedTest
        @ValueSource(strings = {"operator", "approver", "auditor", "editor"})
        void givesNobodyRights(String login) {
            Browser person = as(login);

            assertThat(person.put(REST + "/group/administrator/members/" + login, "{}")
                            .statusCode())
                    .isEqualTo(403);
            assertThat(person.post(
                                    REST + "/authorization/create",
                                    "{\"type\":1,\"permissions\":[\"ALL\"],\"userId\":\"" + login
                                            + "\",\"resourceType\":8,\"resourceId\":\"*\"}")
                            .statusCode())
                    .isEqualTo(403);
            assertThat(person.post(
                                    REST + "/user/create",
                                    "{\"profile\":{\"id\":\"x\"},\"credentials\":{\"password\":\"x\"}}")
                            .statusCode())
                    .isEqualTo(403);
        }

        @ParameterizedTest
        @ValueSource(strings = {"operator", "approver", "auditor", "editor", "admin"})
        void findsTheListOfAllTasks(String login) {
            String filters = as(login).get(REST + "/filter?itemCount=true").body();

            assertThat(filters).contains("\"name\":\"All tasks\"").contains("\"refresh\":true");
        }

        @Test
        void anIdentityDoesNotOutliveItsRequest() {
            as("admin").get(REST + "/task");

            for (int i = 0; i < 20; i++) {
                assertThat(Browser.anonymous(port).get(REST + "/task").statusCode())
                        .isEqualTo(401);
            }
        }
    }

    @Nested
    class InCamundasPages {

        /** Camunda's web applications insert the message into the page as HTML. */
        @Test
        void aRefusalIsText() {
            startedRun();
            Browser browser = Browser.anonymous(port);
            browser.logIn("tasklist", "operator");
            browser.get("/camunda/app/tasklist/default/"); // the session is new, and so is its token

            HttpResponse<String> answer = browser.post(
                    "/camunda/api/engine/engine/default/task/" + openTask() + "/submit-form",
                    "{\"variables\": {\"<img src=x>\": {\"value\": 1}}}",
                    "X-XSRF-TOKEN",
                    browser.cookie("XSRF-TOKEN"));

            assertThat(answer.statusCode()).isEqualTo(400);
            assertThat(answer.body()).contains("does not ask for '&lt;img src=x>'");
        }

        @ParameterizedTest
        @CsvSource({
            "tasklist, operator, 200",
            "tasklist, approver, 200",
            "tasklist, auditor, 403",
            "tasklist, editor, 403",
            "tasklist, admin, 200",
            "cockpit, operator, 403",
            "cockpit, approver, 403",
            "cockpit, auditor, 200",
            "cockpit, editor, 200",
            "cockpit, admin, 200",
            "admin, operator, 403",
            "admin, admin, 200"
        })
        void logsIn(String application, String login, int status) {
            Browser browser = Browser.anonymous(port);

            assertThat(browser.logIn(application, login).statusCode()).isEqualTo(status);
        }

        @Test
        void needsItsToken() {
            Browser browser = Browser.anonymous(port);
            browser.get("/camunda/app/tasklist/default/");

            HttpResponse<String> answer = browser.form(
                    "/camunda/api/admin/auth/user/default/login/tasklist",
                    Map.of("username", "operator", "password", "lab"));

            assertThat(answer.statusCode()).isEqualTo(403);
        }

        @Test
        void aChangeWithoutItsTokenLogsNobodyOut() {
            Browser browser = Browser.anonymous(port);
            browser.logIn("tasklist", "operator");

            assertThat(browser.post("/camunda/api/engine/engine/default/task", "{}")
                            .statusCode())
                    .isEqualTo(403);
            assertThat(browser.post("/camunda/api/engine/engine/default/task", "{}", "X-XSRF-TOKEN", "old")
                            .statusCode())
                    .isEqualTo(403);

            assertThat(browser.get("/runs").statusCode()).isEqualTo(200);
            browser.get("/camunda/app/tasklist/default/");
            assertThat(browser.post(
                                    "/camunda/api/engine/engine/default/task",
                                    "{}",
                                    "X-XSRF-TOKEN",
                                    browser.cookie("XSRF-TOKEN"))
                            .statusCode())
                    .isEqualTo(200);
        }

        @Test
        void aNewPasswordEndsTheOtherSessionsOfThePerson() {
            newcomer("changer", "old-password");
            identities.createMembership("changer", "operator");
            Browser here = loggedIn("changer", "old-password");
            Browser there = loggedIn("changer", "old-password");
            here.get("/camunda/app/tasklist/default/");

            HttpResponse<String> changed = here.put(
                    "/camunda/api/engine/engine/default/user/changer/credentials",
                    "{\"password\":\"new-password\",\"authenticatedUserPassword\":\"old-password\"}",
                    "X-XSRF-TOKEN",
                    here.cookie("XSRF-TOKEN"));

            assertThat(changed.statusCode()).isEqualTo(204);
            assertThat(there.get("/runs").statusCode()).isEqualTo(401);
            assertThat(there.get("/camunda/api/admin/auth/user/default").statusCode())
                    .isEqualTo(404);
            assertThat(here.get("/runs").statusCode()).isEqualTo(200);

            identities.deleteUser("changer");
        }

        @Test
        void aRightThatWasTakenAwayIsGoneWithinSeconds() {
            newcomer("mover", "a-password");
            identities.createMembership("mover", "operator");
            Browser browser = loggedIn("mover", "a-password");
            assertThat(browser.get("/camunda/api/admin/auth/user/default").body())
                    .contains("tasklist");

            identities.deleteMembership("mover", "operator");

            await().atMost(Duration.ofSeconds(5)).until(() -> !browser.get("/camunda/api/admin/auth/user/default")
                    .body()
                    .contains("tasklist"));
            identities.deleteUser("mover");
        }

        /** The event stream of a run page stays open for five minutes. */
        @Test
        void anAnswerThatGoesOnEndsWithTheRight() {
            newcomer("watcher", "a-password");
            identities.createMembership("watcher", "auditor");
            Browser browser = loggedIn("watcher", "a-password");
            String run = startedRun();
            CompletableFuture<HttpResponse<String>> events =
                    CompletableFuture.supplyAsync(() -> browser.get("/runs/" + run + "/events"));
            await().pollDelay(Duration.ofSeconds(3)).until(() -> !events.isDone());

            identities.deleteMembership("watcher", "auditor");

            assertThat(events).succeedsWithin(Duration.ofSeconds(10));
            identities.deleteUser("watcher");
        }

        @Test
        void offersNobodyToMakeTheFirstAdministrator() {
            Browser browser = Browser.anonymous(port);
            browser.get("/camunda/app/admin/default/");

            assertThat(browser.get("/camunda/app/admin/default/setup/").statusCode())
                    .isEqualTo(404);
            assertThat(browser.post(
                                    "/camunda/api/admin/setup/default/user/create",
                                    "{\"profile\":{\"id\":\"x\"},\"credentials\":{\"password\":\"x\"}}",
                                    "X-XSRF-TOKEN",
                                    browser.cookie("XSRF-TOKEN"))
                            .statusCode())
                    .isEqualTo(404);
        }

        @Test
        void servesWhatThePageNeedsWithoutBasic() {
            for (String path : new String[] {
                "/camunda/app/tasklist/default/", "/camunda/api/engine/engine/default/task", "/camunda/api/no-such"
            }) {
                HttpResponse<String> answer = Browser.anonymous(port).get(path);

                assertThat(answer.headers().firstValue("WWW-Authenticate"))
                        .as(path)
                        .isEmpty();
            }
        }
    }

    @Nested
    class OnOurOwnPages {

        @ParameterizedTest
        @CsvSource({
            "operator, 200, 200",
            "approver, 200, 200",
            "auditor, 200, 200",
            "editor, 200, 403",
            "admin, 200, 200"
        })
        void opensTheFrontPageAndTheRuns(String login, int front, int runs) {
            assertThat(as(login).get("/").statusCode()).isEqualTo(front);
            assertThat(as(login).get("/runs").statusCode()).isEqualTo(runs);
        }

        @Test
        void aPageLeadsToTheLoginAndBack() {
            HttpResponse<String> answer =
                    Browser.anonymous(port).get("/runs/x?step=1", "Accept", "text/html,application/xhtml+xml");

            assertThat(answer.statusCode()).isEqualTo(302);
            assertThat(answer.headers().firstValue("Location"))
                    .hasValueSatisfying(it -> assertThat(it).endsWith("/login?to=%2Fruns%2Fx%3Fstep%3D1"));
        }

        @Test
        void aProgramIsTold401WithoutChallenge() {
            HttpResponse<String> answer = Browser.anonymous(port).get("/runs/x", "Accept", "application/json");

            assertThat(answer.statusCode()).isEqualTo(401);
            assertThat(answer.headers().firstValue("WWW-Authenticate")).isEmpty();
            assertThat(answer.body()).contains("Unauthorized");
        }

        @Test
        void aProgramLogsInWithBasic() {
            assertThat(Browser.basic(port, "operator", "lab").get("/runs/x").statusCode())
                    .isEqualTo(404);
            assertThat(Browser.basic(port, "nobody", "lab").get("/runs/x").statusCode())
                    .isEqualTo(401);
        }

        @Test
        void whoIsLoggedInToTasklistIsLoggedInHere() {
            Browser browser = Browser.anonymous(port);
            browser.logIn("tasklist", "operator");

            assertThat(browser.get("/runs/x").statusCode()).isEqualTo(404);
        }

        @Test
        void whoLogsInHereIsLoggedInToTasklist() {
            Browser browser = Browser.anonymous(port);
            browser.get("/camunda/app/tasklist/default/");
            String before = browser.cookie("JSESSIONID");

            HttpResponse<String> answer = browser.form(
                    "/login", Map.of("user", "operator", "password", "lab", "to", "/runs/x"), "Origin", browser.root());

            assertThat(answer.statusCode()).isEqualTo(302);
            assertThat(answer.headers().firstValue("Location"))
                    .hasValueSatisfying(it -> assertThat(it).endsWith("/runs/x"));
            assertThat(browser.cookie("JSESSIONID")).isNotEmpty().isNotEqualTo(before);
            assertThat(browser.get("/runs/x").statusCode()).isEqualTo(404);
            assertThat(browser.get("/camunda/api/admin/auth/user/default").body())
                    .contains("\"userId\":\"operator\"");
        }

        /** Spring treats braces as a URI variable. */
        @Test
        void theLoginLeadsBackToAnySearch() {
            Browser browser = Browser.anonymous(port);

            HttpResponse<String> answer = browser.form(
                    "/login",
                    Map.of("user", "operator", "password", "lab", "to", "/runs?text={a}"),
                    "Origin",
                    browser.root());

            assertThat(answer.statusCode()).isEqualTo(302);
            assertThat(answer.headers().firstValue("Location")).hasValue("/runs?text=%7Ba%7D");
            assertThat(browser.get("/runs?text=%7Ba%7D").statusCode()).isEqualTo(200);
        }

        @Test
        void aSessionKeepsItsIdSoThatRequestsBesideEachOtherDoNotLogOut() {
            Browser browser = Browser.anonymous(port);
            browser.logIn("tasklist", "operator");
            String session = browser.cookie("JSESSIONID");

            browser.get("/runs");

            assertThat(browser.cookie("JSESSIONID")).isEqualTo(session);
        }

        @Test
        void aLoginEnds() {
            Browser browser = Browser.anonymous(port);
            browser.logIn("tasklist", "operator");

            browser.post("/logout", "", "Origin", browser.root());

            assertThat(browser.get("/runs/x").statusCode()).isEqualTo(401);
        }

        @Test
        void whoIsDeletedIsLoggedOut() {
            newcomer("leaver", "a-password");
            identities.createMembership("leaver", "operator");
            Browser browser = Browser.anonymous(port);
            browser.form("/login", Map.of("user", "leaver", "password", "a-password"));
            assertThat(browser.get("/runs/x").statusCode()).isEqualTo(404);

            identities.deleteUser("leaver");

            assertThat(browser.get("/runs/x").statusCode()).isEqualTo(401);
        }

        /** Camunda's pages would be blank now and then, whenever two people load one at the same moment. */
        @Test
        void aPageOfCamundaNamesItsOwnNonceHoweverManyAreLoaded() {
            List<String> pages = IntStream.range(0, 300)
                    .parallel()
                    .mapToObj(any -> Browser.anonymous(port).get("/camunda/app/tasklist/default/"))
                    .map(page -> nonce("nonce=\"([^\"]+)\"", page.body()) + " "
                            + nonce(
                                    "'nonce-([^']+)'",
                                    page.headers()
                                            .firstValue("Content-Security-Policy")
                                            .orElse("")))
                    .toList();

            assertThat(pages).hasSize(300).allSatisfy(nonces -> {
                assertThat(nonces).matches("\\S+ \\S+");
                assertThat(nonces.split(" ")[0]).isEqualTo(nonces.split(" ")[1]);
            });
        }

        private static String nonce(String pattern, String text) {
            Matcher matcher = Pattern.compile(pattern).matcher(text);
            return matcher.find() ? matcher.group(1) : "";
        }

        @Test
        void theLoginPageSaysThatThisIsALabAndBringsNoScript() {
            HttpResponse<String> page = Browser.anonymous(port).get("/login?to=//evil.example/");

            assertThat(page.statusCode()).isEqualTo(200);
            assertThat(page.body())
                    .contains("This is a lab")
                    .contains("name=\"to\" value=\"/\"")
                    .doesNotContain("<script")
                    .doesNotContain("style=");
            assertThat(page.headers().firstValue("Content-Security-Policy"))
                    .hasValueSatisfying(
                            it -> assertThat(it).contains("default-src 'none'").doesNotContain("unsafe"));
            assertThat(page.headers().firstValue("Referrer-Policy"))
                    .as("with no-referrer a browser sends Origin: null from our own form")
                    .hasValue("same-origin");
            assertThat(Browser.anonymous(port).get("/assets/login.css").statusCode())
                    .isEqualTo(200);
        }

        @Test
        void aWrongPasswordIsRefusedOnThePage() {
            HttpResponse<String> page =
                    Browser.anonymous(port).form("/login", Map.of("user", "nobody", "password", "x"));

            assertThat(page.statusCode()).isEqualTo(401);
            assertThat(page.body()).contains("This login was refused");
        }

        @Test
        void anotherSiteChangesNothingInAPersonsName() {
            Browser browser = Browser.anonymous(port);
            browser.logIn("tasklist", "operator");

            assertThat(change(browser)).isEqualTo(403);
            assertThat(change(browser, "Origin", "https://evil.example")).isEqualTo(403);
            assertThat(change(browser, "Origin", "null")).isEqualTo(403);
            assertThat(change(browser, "Sec-Fetch-Site", "cross-site")).isEqualTo(403);
            assertThat(change(browser, "Sec-Fetch-Site", "same-site", "Origin", browser.root()))
                    .isEqualTo(403);
            assertThat(browser.form("/login", Map.of("user", "x"), "Origin", "https://evil.example")
                            .statusCode())
                    .isEqualTo(403);
        }

        @Test
        void ourPagesAndProgramsDo() {
            // 400 means that the request reached the handler, which requires a body
            Browser browser = Browser.anonymous(port);
            browser.logIn("tasklist", "operator");

            assertThat(change(browser, "Origin", browser.root())).isEqualTo(400);
            assertThat(change(browser, "Sec-Fetch-Site", "same-origin")).isEqualTo(400);
            assertThat(change(browser, "X-Requested-With", "quiesce")).isEqualTo(400);
            assertThat(change(Browser.basic(port, "operator", "lab"))).isEqualTo(400);
        }

        @Test
        void nothingElseIsThere() {
            for (String path : new String[] {"/h2-console", "/actuator/env", "/runsx", "/WEB-INF/x", "/whatever"}) {
                HttpResponse<String> answer =
                        Browser.basic(port, "admin", "lab").get(path);

                assertThat(answer.statusCode()).as(path).isEqualTo(404);
                assertThat(answer.headers().firstValue("WWW-Authenticate"))
                        .as(path)
                        .isEmpty();
            }
        }

        private int change(Browser browser, String... headers) {
            return browser.post("/runs/x/abort", "{}", headers).statusCode();
        }
    }

    @Nested
    class ByMonitoring {

        @ParameterizedTest
        @ValueSource(strings = {"/actuator/health/liveness", "/actuator/health/readiness"})
        void everybodyLearnsWhetherItIsUpAndNothingElse(String path) {
            HttpResponse<String> answer = Browser.anonymous(port).get(path);

            assertThat(answer.statusCode()).isEqualTo(200);
            assertThat(answer.body()).isEqualTo("{\"status\":\"UP\"}");
        }

        @ParameterizedTest
        @ValueSource(strings = {"/actuator/health", "/actuator/health/db", "/actuator/prometheus"})
        void whoMayLookAtRunsReadsTheRest(String path) {
            HttpResponse<String> stranger = Browser.anonymous(port).get(path);
            assertThat(stranger.statusCode()).isEqualTo(401);
            assertThat(stranger.headers().firstValue("WWW-Authenticate"))
                    .hasValueSatisfying(it -> assertThat(it).startsWith("Basic"));
            assertThat(as("editor").get(path).statusCode()).isEqualTo(403);
            assertThat(as("auditor").get(path).statusCode()).isNotIn(401, 403, 404);
        }

        @Test
        void anAuditorSeesWhatIsDown() {
            assertThat(as("auditor").get("/actuator/health/readiness").body())
                    .contains("\"engine\":{\"status\":\"UP\"}");
        }

        @ParameterizedTest
        @ValueSource(
                strings = {"", "/env", "/beans", "/heapdump", "/loggers", "/metrics", "/shutdown", "/prometheus/x"})
        void nothingElseOfTheActuatorIsThere(String endpoint) {
            assertThat(as("admin").get("/actuator" + endpoint).statusCode()).isEqualTo(404);
        }
    }

    /** Counts its instances. */
    static final class Built {

        static final AtomicInteger TIMES = new AtomicInteger();

        public Built(long number) {
            TIMES.incrementAndGet();
        }
    }

    private Browser as(String login) {
        return Browser.basic(port, login, "lab");
    }

    private Browser loggedIn(String person, String password) {
        Browser browser = Browser.anonymous(port);
        browser.form("/login", Map.of("user", person, "password", password));
        assertThat(browser.get("/runs").statusCode()).isEqualTo(200);
        return browser;
    }

    private static int start(Browser person) {
        return person.post(REST + "/process-definition/key/decide/start", "{}").statusCode();
    }

    private List<String> handovers(String run) {
        return notes(run).stream()
                .filter(note -> note.contains("took the task"))
                .toList();
    }

    private List<String> notes(String run) {
        return jdbc.sql("select text from note where root_id = ?")
                .param(run)
                .query(String.class)
                .list();
    }

    private String startedRun() {
        return runtime.startProcessInstanceByKey("decide").getId();
    }

    private String openTask() {
        return tasks.createTaskQuery().singleResult().getId();
    }

    private void newcomer(String id, String password) {
        User user = identities.newUser(id);
        user.setPassword(password);
        identities.saveUser(user);
    }

    private static String diagram() throws IOException {
        try (var file = AccessIT.class.getResourceAsStream("/access/decide.bpmn20.xml")) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
