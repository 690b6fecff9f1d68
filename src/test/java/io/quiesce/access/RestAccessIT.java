package io.quiesce.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.support.Part;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.camunda.bpm.engine.authorization.Permissions;
import org.camunda.bpm.engine.authorization.Resources;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RestAccessIT extends WithDecideRunbook {

    private static final String START = REST + "/process-definition/key/decide/start";

    @Test
    void nobodyGetsInWithoutALogin() {
        HttpResponse<String> answer = Browser.anonymous(port).get(REST + "/engine");

        assertStatus(401, answer);
        assertThat(answer.body()).contains("\"type\":\"Unauthorized\"");
        assertThat(answer.headers().firstValue("WWW-Authenticate"))
                .hasValueSatisfying(it -> assertThat(it).startsWith("Basic"));
        assertThat(answer.headers().allValues("Set-Cookie")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"X-Requested-With, XMLHttpRequest", "Sec-Fetch-Mode, cors", "Origin, null", "Accept, text/html"})
    void aBrowserIsNotAskedForBasic(String header, String value) {
        HttpResponse<String> answer = Browser.anonymous(port).get(REST + "/engine", header, value);

        assertStatus(401, answer);
        assertThat(answer.headers().firstValue("WWW-Authenticate")).isEmpty();
    }

    @Test
    void nobodyGetsInWithAWrongPassword() {
        newcomer("guessed", "right-password");

        assertStatus(401, Browser.basic(port, "guessed", "wrong").get(REST + "/task"));
        assertStatus(401, Browser.basic(port, "nobody", "lab").get(REST + "/task"));
    }

    /** The engine's own lock would refuse the right password after the first wrong one. */
    @Tag(Part.DIRECTORIES)
    @Test
    void nobodyLocksAnotherPersonOut() {
        newcomer("guessed", "right-password");
        Browser stranger = Browser.basic(port, "guessed", "wrong");
        for (int i = 0; i < 3; i++) {
            assertStatus(401, stranger.get(REST + "/task"));
        }

        assertStatus(200, Browser.basic(port, "guessed", "right-password").get(REST + "/task"));
    }

    @Tag(Part.DIRECTORIES)
    @Test
    void aFullQueueIsNotReportedAsAWrongPassword() {
        newcomer("besieged", "right-password");
        Browser stranger = Browser.basic(port, "besieged", "wrong");
        Browser owner = Browser.basic(port, "besieged", "right-password");
        IntStream.range(0, 3).forEach(attempt -> stranger.get(REST + "/task"));
        ExecutorService clients = Executors.newCachedThreadPool();

        List<CompletableFuture<Integer>> answers = IntStream.range(0, 60)
                .mapToObj(client -> CompletableFuture.supplyAsync(
                        () -> owner.get(REST + "/engine").statusCode(), clients))
                .toList();

        assertThat(answers).extracting(CompletableFuture::join).contains(200).isSubsetOf(200, 429);
        clients.shutdown();
    }

    @Test
    void aShortPasswordIsRefusedWithWhatWasExpected() {
        HttpResponse<String> answer = as("admin")
                .post(REST + "/user/create", "{\"profile\":{\"id\":\"shorty\"},\"credentials\":{\"password\":\"x\"}}");

        assertStatus(400, answer);
        assertThat(answer.body()).contains("The password of 'shorty' is too short, expected 8 characters or more");
        assertThat(identities.createUserQuery().userId("shorty").count()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"jane.doe", "jane@example.org", "jane-doe"})
    void acceptsCommonFormsOfLoginNames(String login) {
        HttpResponse<String> answer = as("admin")
                .post(
                        REST + "/user/create",
                        "{\"profile\":{\"id\":\"%s\"},\"credentials\":{\"password\":\"a-password\"}}".formatted(login));

        assertStatus(204, answer);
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
    }

    @ParameterizedTest
    @CsvSource({"operator, 200", "approver, 403", "auditor, 403", "editor, 403", "admin, 200"})
    void startsARunbook(String login, int status) {
        assertThat(start(as(login))).isEqualTo(status);
    }

    @ParameterizedTest
    @CsvSource({"operator, 403", "approver, 403", "auditor, 403", "editor, 403", "admin, 200"})
    void startsARunbookBehindItsApproval(String login, int status) {
        HttpResponse<String> answer = as(login).post(START, """
                        {"startInstructions": [{"type": "startBeforeActivity", "activityId": "Task_GoOn"}]}
                        """);

        assertStatus(status, answer);
        assertThat(runtime.createProcessInstanceQuery().count()).isEqualTo(status == 200 ? 1 : 0);
    }

    @Test
    void aVariableIsBuiltAsAListButNotAsAnyClass() {
        String object = """
                {"type": "Object", "value": "%s", "valueInfo":
                    {"objectTypeName": "%s", "serializationDataFormat": "application/json"}}""";
        String list = object.formatted("[1, 2]", "java.util.ArrayList");
        String thing = object.formatted("1234567890", Built.class.getName());

        String variables = "{\"variables\": {\"list\": %s, \"thing\": %s}}".formatted(list, thing);
        assertStatus(200, as("operator").post(START, variables));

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

        assertStatus(status, person.post(REST + "/task/" + task + "/claim", "{\"userId\":\"" + login + "\"}"));
        assertStatus(status, person.post(REST + "/task/" + task + "/complete", "{}"));
    }

    @ParameterizedTest
    @CsvSource({"operator, 403", "approver, 204", "auditor, 403", "editor, 403", "admin, 204"})
    void completesATaskForApprovers(String login, int status) {
        startedRun();
        tasks.complete(openTask());

        assertStatus(status, as(login).post(REST + "/task/" + openTask() + "/complete", "{}"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"operator", "approver"})
    void worksOnATaskButDoesNotChangeIt(String login) {
        String task = taskPathOfNewRun();
        Browser person = as(login);

        assertStatus(403, person.put(task + "/variables/plan", "{\"value\":\"forged\"}"));
        assertStatus(403, person.post(task + "/assignee", "{\"userId\":\"auditor\"}"));
        assertStatus(403, person.post(task + "/delegate", "{\"userId\":\"auditor\"}"));
        assertStatus(403, person.post(task + "/identity-links", "{\"userId\":\"auditor\",\"type\":\"candidate\"}"));
        assertStatus(200, person.get(task + "/form-variables"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"operator", "approver"})
    void givesBackAClaimedTask(String login) {
        String task = taskPathOfNewRun();
        Browser person = as(login);
        person.post(task + "/claim", "{\"userId\":\"" + login + "\"}");
        assertThat(assignee()).isEqualTo(login);

        assertStatus(204, person.post(task + "/unclaim", ""));

        assertThat(assignee()).isNull();
    }

    @ParameterizedTest
    @CsvSource({"operator, 204", "approver, 204", "auditor, 403", "editor, 403", "admin, 204"})
    void takesATaskOverFromWhoeverClaimedItAndWentHome(String login, int status) {
        String run = startedRun();
        String task = REST + "/task/" + openTask();
        as("operator").post(task + "/claim", "{\"userId\":\"operator\"}");

        HttpResponse<String> taken = as(login).post(task + "/assignee", "{\"userId\":\"" + login + "\"}");

        assertStatus(status, taken);
        assertThat(assignee()).isEqualTo(status == 204 ? login : "operator");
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

        assertStatus(status, as(login).post(task + "/assignee", "{\"userId\":null}"));

        assertThat(assignee()).isEqualTo(status == 204 ? null : "operator");
        assertThat(handovers(run)).hasSize(status == 204 ? 1 : 0);
    }

    @Test
    void doesNotClaimByMistakeWhatSomebodyElseHasJustClaimed() {
        String task = taskPathOfNewRun();
        as("operator").post(task + "/claim", "{\"userId\":\"operator\"}");

        assertThat(as("approver")
                        .post(task + "/claim", "{\"userId\":\"approver\"}")
                        .body())
                .contains("operator has claimed this task. Anyone who may answer it can take it over from operator.");

        assertThat(assignee()).isEqualTo("operator");
    }

    @Test
    void givesATaskToNobodyElseButAnAdministratorMay() {
        String task = taskPathOfNewRun();

        assertStatus(403, as("operator").post(task + "/assignee", "{\"userId\":\"approver\"}"));
        assertStatus(204, as("admin").post(task + "/assignee", "{\"userId\":\"approver\"}"));

        assertThat(assignee()).isEqualTo("approver");
    }

    @Test
    void answersWithoutAClaimAndIsNamedAsWhoAnswered() {
        String run = startedRun();
        String task = openTask();
        as("operator").post(REST + "/task/" + task + "/claim", "{\"userId\":\"operator\"}");

        assertStatus(204, as("approver").post(REST + "/task/" + task + "/submit-form", "{}"));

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
        String task = taskPathOfNewRun();

        Map<String, String> bodies = Map.of(
                "/bpmnError",
                "{\"errorCode\":\"StepFailed\"}",
                "/bpmnEscalation",
                "{\"escalationCode\":\"x\"}",
                "/resolve",
                "{}");

        for (String door : bodies.keySet()) {
            HttpResponse<String> answer = as(login).post(task + door, bodies.get(door));

            assertThat(answer.statusCode()).as(door).isEqualTo(403);
            assertThat(answer.body()).contains(login + " cannot ", "Answer the task");
        }
    }

    @ParameterizedTest
    @CsvSource({"operator, 200", "approver, 200", "auditor, 403", "editor, 400", "admin, 200"})
    void commentsOnATask(String login, int status) {
        startedRun();
        String task = openTask();

        assertStatus(status, as(login).post(REST + "/task/" + task + "/comment/create", "{\"message\":\"seen\"}"));

        assertThat(tasks.getTaskComments(task)).hasSize(status == 200 ? 1 : 0);
    }

    @Test
    void isToldHowLongACommentMayBe() {
        startedRun();

        HttpResponse<String> answer = as("operator")
                .post(
                        REST + "/task/" + openTask() + "/complete",
                        "{\"variables\":{\"comment\":{\"value\":\"" + "x".repeat(5000) + "\"}}}");

        assertStatus(400, answer);
        assertThat(answer.body()).contains("'comment'", "5000 characters", "4000 at the most");
    }

    @ParameterizedTest
    @CsvSource({"operator, tasklist, true", "auditor, cockpit, true", "editor, cockpit, false"})
    void seesHowManyRunsThereAre(String login, String application, boolean told) {
        startedRun();
        Browser browser = Browser.anonymous(port);
        browser.logIn(application, login);
        String statistics = "/process-definition/statistics";

        for (HttpResponse<String> answer :
                List.of(as(login).get(REST + statistics), browser.get(PAGES_API + statistics))) {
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
                .anySatisfy(note -> assertThat(note).startsWith("operator was refused: operator cannot raise an error"))
                .anySatisfy(note ->
                        assertThat(note).startsWith("auditor was refused:").contains("TASK_WORK"))
                .anySatisfy(note -> assertThat(note).startsWith("auditor was refused: Only operators"));
        assertThat(as("auditor").get("/runs/refused").body())
                .contains("<strong>approver</strong>", "permission on resource &#39;ProcessInstance&#39;")
                .doesNotContain("operator cannot raise an error");
        HttpResponse<String> refused = as("editor").get("/runs/refused");
        assertStatus(403, refused);
    }

    @ParameterizedTest
    @ValueSource(strings = {"operator", "approver", "auditor", "editor"})
    void makesNoTaskOfItsOwn(String login) {
        assertStatus(403, as(login).post(REST + "/task/create", "{\"name\":\"mine\"}"));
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

        assertStatus(status, as(login).upload(REST + "/deployment/create", "decide.bpmn20.xml", diagram));
    }

    @ParameterizedTest
    @CsvSource({"operator, 404", "approver, 404", "auditor, 403", "editor, 403", "admin, 204"})
    void deletesADeployment(String login, int status) {
        assertStatus(status, as(login).delete(REST + "/deployment/" + deployment + "?cascade=true"));
    }

    @Test
    void anEditorDoesNotDeleteEvenTheOwnDeployment() throws IOException {
        String answer = as("editor")
                .upload(REST + "/deployment/create", "decide.bpmn20.xml", diagram())
                .body();
        String own = answer.replaceAll("(?s).*\"id\":\"([0-9a-f-]{36})\",\"name\":\"decide\".*", "$1");
        assertThat(repository.createDeploymentQuery().deploymentId(own).count()).isEqualTo(1);

        assertStatus(403, as("editor").delete(REST + "/deployment/" + own + "?cascade=true"));
    }

    @ParameterizedTest
    @CsvSource({"operator, 403", "approver, 403", "auditor, 403", "editor, 403", "admin, 204"})
    void interferesWithARun(String login, int status) {
        String run = startedRun();
        tasks.complete(openTask());
        tasks.complete(openTask());
        Browser person = as(login);
        String instance = REST + "/process-instance/" + run;

        assertStatus(status, person.put(instance + "/variables/plan", "{\"value\":\"forged\"}"));
        assertStatus(status, person.put(instance + "/suspended", "{\"suspended\":false}"));
        assertStatus(
                status,
                person.post(
                        instance + "/modification",
                        "{\"instructions\":[{\"type\":\"startBeforeActivity\"," + "\"activityId\":\"Task_GoOn\"}]}"));
        assertStatus(
                status,
                person.post(
                        REST + "/message",
                        "{\"messageName\":\"GoOn\",\"all\":true,\"processInstanceId\":\"" + run + "\"}"));
        String other = startedRun();
        assertStatus(status, person.delete(REST + "/process-instance/" + other));
    }

    @ParameterizedTest
    @ValueSource(strings = {"operator", "approver", "auditor", "editor"})
    void givesNobodyRights(String login) {
        Browser person = as(login);

        assertStatus(403, person.put(REST + "/group/administrator/members/" + login, "{}"));
        assertStatus(
                403,
                person.post(
                        REST + "/authorization/create",
                        "{\"type\":1,\"permissions\":[\"ALL\"],\"userId\":\"" + login
                                + "\",\"resourceType\":8,\"resourceId\":\"*\"}"));
        assertStatus(
                403,
                person.post(
                        REST + "/user/create", "{\"profile\":{\"id\":\"x\"},\"credentials\":{\"password\":\"x\"}}"));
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
            assertStatus(401, Browser.anonymous(port).get(REST + "/task"));
        }
    }

    /** Counts its instances. */
    static final class Built {

        static final AtomicInteger TIMES = new AtomicInteger();

        public Built(long number) {
            TIMES.incrementAndGet();
        }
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

    private static int start(Browser person) {
        return person.post(START, "{}").statusCode();
    }

    private static String diagram() throws IOException {
        try (var file = WithDecideRunbook.class.getResourceAsStream("/access/decide.bpmn20.xml")) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private String taskPathOfNewRun() {
        startedRun();
        return REST + "/task/" + openTask();
    }

    private String assignee() {
        return tasks.createTaskQuery().singleResult().getAssignee();
    }
}
