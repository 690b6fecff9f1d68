package io.quiesce.automation.notifications;

import static io.quiesce.record.transcript.TestRows.notes;
import static io.quiesce.record.transcript.TestRows.number;
import static io.quiesce.record.transcript.TestRows.texts;
import static io.quiesce.support.Runs.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.automation.notifications.MailServer.Mail;
import io.quiesce.core.basics.Json;
import io.quiesce.run.execution.Diagrams;
import io.quiesce.run.execution.Work;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.ToldSteps;
import io.quiesce.support.InEngine;
import io.quiesce.support.OutputCapture;
import io.quiesce.support.Part;
import io.quiesce.support.Runs;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.camunda.bpm.engine.IdentityService;
import org.camunda.bpm.engine.RepositoryService;
import org.camunda.bpm.engine.RuntimeService;
import org.camunda.bpm.engine.TaskService;
import org.camunda.bpm.engine.identity.User;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.camunda.bpm.model.bpmn.instance.UserTask;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaProperties;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaProperty;
import org.camunda.spin.plugin.variable.SpinValues;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.context.TestPropertySource;

/**
 * Who is told what, and when. Operators have a mail address and Alertmanager, approvers a webhook that never answers, and managers stand in
 * for the operators.
 */
@InEngine
@TestPropertySource(
        properties = {
            "spring.datasource.url=jdbc:h2:mem:notices;DB_CLOSE_DELAY=-1",
            "spring.mail.host=127.0.0.1",
            "quiesce.address=https://quiesce.example.org/",
            "quiesce.notices.from=quiesce@example.org",
            "quiesce.notices.remind-after=3s",
            "quiesce.notices.answer-within=1s",
            "quiesce.notices.back-off=200ms",
            "quiesce.notices.groups.operator.mail=olga@example.org,omar@example.org",
            "quiesce.notices.groups.operator.webhook-form=alertmanager",
            "quiesce.notices.groups.operator.deputy=managers",
            "quiesce.notices.groups.managers.mail=mary@example.org"
        })
@ExtendWith(OutputCapture.class)
// no other class uses this application, which would go on polling
@DirtiesContext
@Tag(Part.STORIES)
class NotificationsIT {

    private static final String SECRET = "T0PS3CRET";

    /** Both servers live as long as the JVM, like the cached applications that use them. */
    private static final MailServer MAIL = new MailServer();

    private static final WebhookReceiver HOOKS = new WebhookReceiver();

    @Autowired
    Runs runs;

    @Autowired
    ToldSteps steps;

    @Autowired
    Work work;

    @Autowired
    TaskService tasks;

    @Autowired
    RuntimeService runtime;

    @Autowired
    RepositoryService repository;

    @Autowired
    IdentityService identity;

    @Autowired
    ClusterLocks locks;

    @Autowired
    MissingAddresses missing;

    @Autowired
    Receivers receivers;

    @Autowired
    JdbcClient jdbc;

    @LocalServerPort
    int port;

    @DynamicPropertySource
    static void servers(DynamicPropertyRegistry properties) {
        properties.add("spring.mail.port", MAIL::port);
        properties.add("quiesce.notices.groups.operator.webhook", () -> HOOKS.address("/api/v2/alerts"));
        properties.add("quiesce.notices.groups.approver.webhook", () -> HOOKS.address("/silent/" + SECRET));
    }

    @AfterEach
    void endRuns() {
        steps.letAllGo();
        runtime.createProcessInstanceQuery()
                .rootProcessInstances()
                .list()
                .forEach(run -> runtime.deleteProcessInstance(run.getId(), "the test is over"));
    }

    @Test
    void remindsTheGroupThenItsDeputiesUntilSomebodyAnswers() {
        String run = start(asking("nobodyAnswers", "Approve plan", "operator"));
        String task = runs.awaitTask(run, "Task_Ask").getId();

        awaitMail("mary@example.org", task);

        List<Mail> olga = mails("olga@example.org", task);
        assertThat(olga)
                .extracting(Mail::subject)
                // on a busy machine, a further reminder may follow
                .startsWith(
                        "test-ovs: Approve plan: approve or reject?",
                        "test-ovs: Approve plan: approve or reject? Nobody has answered yet",
                        "test-ovs: Approve plan: approve or reject? Nobody has answered yet");
        assertThat(olga.get(0).text())
                .contains("Cluster: test-ovs", "Runbook: nobodyAnswers", "Who may answer: operator")
                .contains("https://quiesce.example.org/runs/" + run + "#question-" + task);

        answer(task, "approve");
        await().atMost(PATIENCE).until(() -> alerts(task).stream().anyMatch(NotificationsIT::isOver));
        await().atMost(PATIENCE)
                .until(() -> notes(jdbc, run).stream()
                        .anyMatch(note -> note.contains("by mail") && note.contains("has ended")));

        assertThat(alerts(task))
                .hasSizeGreaterThanOrEqualTo(4)
                .last()
                .satisfies(over ->
                        assertThat(over.at("/annotations/description").asText()).contains("jane answered: approve"));
        assertThat(alerts(task))
                .extracting(alert -> alert.get("labels"))
                .containsOnly(alerts(task).get(0).get("labels"));
        assertThat(notes(jdbc, run))
                .filteredOn(note -> note.contains("by mail"))
                .containsSequence(
                        "Notified operator by mail (olga@example.org, omar@example.org): Approve plan: approve or reject?",
                        "Notified operator by mail (olga@example.org, omar@example.org): Approve plan: approve or reject?"
                                + " Nobody has answered yet.",
                        "Notified managers, operator by mail (mary@example.org, olga@example.org, omar@example.org):"
                                + " Approve plan: approve or reject? Nobody has answered yet.")
                .endsWith("Notified managers, operator by mail (mary@example.org, olga@example.org, omar@example.org):"
                        + " \"nobodyAnswers\" has ended: All is done.");
        await().atMost(PATIENCE)
                .until(
                        () -> notes(jdbc, run)
                                .contains(
                                        "Notified operator by webhook: Approve plan: approve or reject? No answer is needed any more."));
    }

    @Test
    void tellsOfAQuestionWhenTheMailServerIsBack() {
        MAIL.goAway();
        String run = start(asking("mailServerAway", "Decide without mail", "operator"));
        awaitNote(run, "Attempt 2 failed");

        MAIL.comeBack();

        awaitMail("olga@example.org", task(run));
        assertThat(notes(jdbc, run))
                .anySatisfy(
                        note -> assertThat(note)
                                .startsWith(
                                        "Could not notify operator by mail: Decide without mail: approve or reject? Attempt 1 failed: "));
    }

    @Test
    void aRunbookTellsPeopleAndGoesOnThoughTheMailServerIsAway() {
        steps.tellDelegate(
                "takes the cluster",
                execution -> locks.take(new ClusterLock(
                        "test-ovs",
                        execution.getProcessInstanceId(),
                        "tells-people",
                        "anna",
                        "new batteries",
                        Map.of("ticket", "T-7"),
                        Instant.now())));
        MAIL.goAway();

        String run = runs.start(
                Bpmn.createExecutableProcess("tells-people")
                        .startEvent()
                        .serviceTask("Task_Hold")
                        .camundaDelegateExpression("${delegateAsTold}")
                        .serviceTask("Task_NotifyPeople")
                        .camundaAsyncBefore()
                        .camundaDelegateExpression("${notifyPeople}")
                        .camundaInputParameter("groups", "operator, caretakers")
                        .camundaInputParameter("text", "The backup of {{ticket}} begins\nIt takes {{hours}}.")
                        .endEvent("End_Told")
                        .done(),
                "takes the cluster");

        runs.awaitOver(run);
        assertThat(notes(jdbc, run))
                .contains("Did not notify caretakers: The backup of T-7 begins."
                        + " No email address or webhook is configured.");
        awaitNote(run, "The backup of T-7 begins. Attempt 2 failed");
        MAIL.comeBack();
        String title = "test-ovs: The backup of T-7 begins";
        awaitMail("olga@example.org", title);
        assertThat(mails("olga@example.org", title))
                .singleElement()
                .satisfies(mail -> assertThat(mail.text())
                        .contains("Started by: anna", "Reason: new batteries", "Details: It takes {{hours}}.")
                        .contains("Open in Quiesce", "https://quiesce.example.org/runs/" + run));
        assertThat(HOOKS.at("/api/v2/alerts"))
                .filteredOn(alerts -> alerts.at("/0/labels/alertname").asText().equals("QuiesceMessage"))
                .isNotEmpty()
                .allSatisfy(alerts ->
                        assertThat(alerts.at("/0/labels/severity").asText()).isEqualTo("info"));
    }

    @Test
    void aWebhookThatHangsKeepsNobodyWaitingAndStaysSecret(CapturedOutput output) {
        String run = start(asking("hangs", "Confirm beside a silent webhook", "operator,approver"));

        awaitMail("olga@example.org", task(run));
        awaitNote(run, "no answer within 1000 ms");

        assertThat(HOOKS.at("/silent/" + SECRET)).isNotEmpty();
        assertThat(notes(jdbc, run)).noneMatch(note -> note.contains(SECRET));
        assertThat(output.getAll())
                .contains("approver by webhook could not be notified")
                .doesNotContain(SECRET);
    }

    @Test
    void tellsOperatorsOfAStepThatIsStuckAndThatItGoesOn() {
        AtomicBoolean mended = new AtomicBoolean();
        steps.tell("is stuck", context -> {
            if (mended.get()) {
                return Outcome.done();
            }
            throw new IllegalStateException("nobody thought of <this>");
        });
        String run = runs.start(Diagrams.oneStep(), "is stuck", Map.of("cluster", "test-ovs"));
        String incident = runs.awaitIncident(run).getId();

        await().atMost(PATIENCE)
                .until(() -> mails("olga@example.org", "stuck and needs attention").stream()
                        .anyMatch(mail -> mail.text().contains("nobody thought of <this>")
                                && mail.text().contains("https://quiesce.example.org/runs/" + run)));
        mended.set(true);
        work.retryAll(run);

        await().atMost(PATIENCE).until(() -> alerts(incident).stream().anyMatch(NotificationsIT::isOver));
    }

    @Test
    void saysWhatIsAskedAndWhatWentWrongBefore() {
        BpmnModelInstance diagram = asking("wentWrong", "Resolve failure", "operator");
        UserTask task = diagram.getModelElementById("Task_Ask");
        task.builder().camundaFormRef("shows-failure").camundaFormRefBinding("deployment");
        repository
                .createDeployment()
                .addModelInstance("test.bpmn", diagram)
                .addString("forms/shows-failure.form", """
                        {"type": "default", "id": "shows-failure", "schemaVersion": 16, "components": [
                         {"type": "text", "id": "Text_Failure",
                          "text": "### {{cluster}}: {{failure.step}} failed\\n\\n**{{failure.node}}:** {{failure.text}}"}]}""")
                .deploy();
        String failure = "{\"step\": \"Power off nodes\", \"node\": \"n3\", \"text\": \"It did not go off.\"}";

        Map<String, Object> variables = Map.of(
                "cluster", "test-ovs", "failure", SpinValues.jsonValue(failure).create());
        String run = runtime.startProcessInstanceByKey("wentWrong", variables).getId();

        await().atMost(PATIENCE)
                .until(() -> mails("olga@example.org", task(run)).stream()
                        .anyMatch(mail -> mail.subject().equals("test-ovs: Power off nodes failed: approve or reject?")
                                && mail.text().contains("Details: n3: It did not go off.")));
    }

    @Test
    void tellsThatSomebodyDeletedARun() {
        String run = start(asking("deleted", "Decide in vain", "operator"));
        awaitMail("olga@example.org", task(run));

        runtime.deleteProcessInstance(run, "not today");

        await().atMost(PATIENCE)
                .until(() -> mails("olga@example.org", "/runs/" + run).stream()
                        .anyMatch(mail -> mail.subject().endsWith("\"deleted\" has ended: Deleted: not today")));
    }

    @Test
    void aPowerFailureReachesEveryMailboxAndWebhookAtOnce() throws Exception {
        HttpResponse<String> answer = post("ups", "powersupply", "/power-failure?cluster=unknown-cluster");

        assertThat(answer.statusCode()).isEqualTo(409);
        String title = "unknown-cluster: Power failure: the shutdown cannot begin";
        for (String address : List.of("olga@example.org", "omar@example.org", "mary@example.org")) {
            awaitMail(address, title);
            assertThat(mails(address, title))
                    .singleElement()
                    .satisfies(mail -> assertThat(mail.text())
                            .contains("Details: This cluster has no shutdown runbook that Quiesce can start."));
        }
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(HOOKS.at("/api/v2/alerts"))
                        .filteredOn(alerts ->
                                alerts.at("/0/annotations/summary").asText().equals(title))
                        .singleElement()
                        .satisfies(alerts -> assertThat(
                                        alerts.at("/0/labels/severity").asText())
                                .isEqualTo("critical")));
    }

    @Test
    void aPowerFailureIsOneAlertUntilThePowerIsBackOrTheRunEnds() throws Exception {
        String report = "/power-failure?cluster=test-ovs";
        String run = runOf(post("ups", "powersupply", report));
        // only a report after a pause raises the alarm again
        jdbc.sql("update power_failure_run set reported_at = reported_at - interval '1' minute")
                .update();
        jdbc.sql("update power_failure set failed_at = failed_at - interval '2' minute")
                .update();
        assertThat(post("ups", "powersupply", report).body()).contains(run);
        await().atMost(PATIENCE).until(() -> alarms().size() >= 2);

        runtime.deleteProcessInstance(run, "the generator runs");

        await().atMost(PATIENCE).until(() -> alarms().stream().anyMatch(NotificationsIT::isOver));
        assertThat(alarms())
                .extracting(alert -> alert.get("labels"))
                .containsOnly(alarms().get(0).get("labels"));
        assertThat(post("ups", "powersupply", report).statusCode())
                .as("a repetition")
                .isEqualTo(200);
        awaitMail("mary@example.org", "test-ovs: A report of a power failure was ignored");

        send("DELETE", "ups", "powersupply", report);
        await().atMost(PATIENCE).until(() -> locks.findByCluster("test-ovs").isEmpty());
        assertThat(runOf(post("ups", "powersupply", report))).isNotEqualTo(run);
        send("DELETE", "ups", "powersupply", report);

        awaitMail("mary@example.org", "test-ovs: The power is back");
        await().atMost(PATIENCE)
                .until(() -> alarms().stream().filter(NotificationsIT::isOver).count() == 2);
        endRuns();
        await().atMost(PATIENCE).until(() -> locks.findByCluster("test-ovs").isEmpty());
    }

    private static String runOf(HttpResponse<String> answer) {
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(202);
        return Json.readTree("the answer", answer.body()).at("/0/run").asText();
    }

    private List<JsonNode> alarms() {
        return texts(jdbc, "select subject from matter where topic = 'test-ovs' order by no").stream()
                .flatMap(subject -> alerts(subject).stream())
                .toList();
    }

    @Test
    void aRequestInAdvanceSendsApproversOneNoticeAndAnAllClear() throws Exception {
        String request = "/in-advance?cluster=test-ovs&reason=batteries&until=" + LocalDate.now();
        assertThat(post("oskar", "operator", request).statusCode()).isEqualTo(302);

        // the approvers' webhook never answers, and gets one message at a time
        await().atMost(PATIENCE.multipliedBy(3))
                .until(() -> !advanceNotices("first").isEmpty());
        JsonNode asked = advanceNotices("first").get(0);
        assertThat(asked.get("title").asText()).isEqualTo("test-ovs: Approve an automatic shutdown on power failure?");
        assertThat(asked.get("detail").asText())
                .startsWith("Requested by oskar.")
                .endsWith(
                        "The backend nodes stay on. If the plan has warnings or is blocked, the shutdown waits for an answer. Reason: batteries");
        assertThat(asked.get("link").asText()).isEqualTo("https://quiesce.example.org/in-advance");
        assertThat(mails("olga@example.org", "on power failure")).isEmpty();

        String no = asked.get("subject").asText().replace("in-advance-", "");
        assertThat(post("arno", "approver", "/in-advance/" + no + "/approve").statusCode())
                .isEqualTo(302);

        await().atMost(PATIENCE.multipliedBy(3))
                .until(() -> !advanceNotices("over").isEmpty());
        assertThat(advanceNotices("over").get(0).get("detail").asText()).isEqualTo("arno approved it.");
        assertThat(number(jdbc, "select times_told from matter where subject = ?", "in-advance-" + no))
                .as("reminders")
                .isZero();
    }

    /** Returns the notifications of this stage that approvers received about requests for approval in advance. */
    private static List<JsonNode> advanceNotices(String stage) {
        return HOOKS.at("/silent/" + SECRET).stream()
                .filter(body -> body.get("subject").asText().startsWith("in-advance-"))
                .filter(body -> body.get("stage").asText().equals(stage))
                .toList();
    }

    @Test
    void anAdministratorSeesWhichWaysWork() throws Exception {
        int before = mails("mary@example.org", "Requested by adam").size();

        HttpResponse<String> refused = post("oskar", "operator", "/notices/test");
        HttpResponse<String> answer = post("adam", "administrator", "/notices/test");

        assertThat(refused.statusCode()).isEqualTo(403);
        assertThat(answer.body())
                .isEqualTo("[{\"groups\":[\"managers\",\"operator\"],\"means\":\"mail\",\"problem\":\"\"},"
                        + "{\"groups\":[\"approver\"],\"means\":\"webhook\",\"problem\":\"no answer within 1000 ms\"},"
                        + "{\"groups\":[\"operator\"],\"means\":\"webhook\",\"problem\":\"\"}]");
        assertThat(mails("mary@example.org", "Requested by adam")).hasSize(before + 1);
    }

    @Test
    void theFrontPageCanSayWhoIsToldNothing() {
        runs.deploy(asking("nightShift", "Switch it on", "operator,night-shift"));

        assertThat(receivers.groupsWithoutAddress(missing.askedGroups())).containsExactly("night-shift");
        assertThat(missing.askedGroups())
                .filteredOn(group -> !receivers.hasMail(group))
                .containsExactly("approver", "night-shift");
        assertThat(missing.sentences())
                .containsExactly(
                        "These groups have no email address or webhook, and get no notifications: night-shift.");
    }

    private HttpResponse<String> post(String person, String group, String path)
            throws IOException, InterruptedException {
        return send("POST", person, group, path);
    }

    private HttpResponse<String> send(String method, String person, String group, String path)
            throws IOException, InterruptedException {
        if (identity.createUserQuery().userId(person).count() == 0) {
            User user = identity.newUser(person);
            user.setPassword("secret");
            identity.saveUser(user);
            identity.createMembership(person, group);
        }
        String login = Base64.getEncoder().encodeToString((person + ":secret").getBytes(StandardCharsets.UTF_8));
        return HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                                .header("Authorization", "Basic " + login)
                                .method(method, BodyPublishers.noBody())
                                .build(),
                        BodyHandlers.ofString());
    }

    /** The id of the question of a run. */
    private String task(String run) {
        return runs.awaitTask(run, "Task_Ask").getId();
    }

    private String start(BpmnModelInstance diagram) {
        return runs.start(diagram, "", Map.of("cluster", "test-ovs"));
    }

    private void answer(String task, String choice) {
        identity.setAuthentication("jane", List.of("operator"));
        try {
            tasks.complete(task, Map.of("decision", choice));
        } finally {
            identity.clearAuthentication();
        }
    }

    private static BpmnModelInstance asking(String id, String question, String groups) {
        BpmnModelInstance diagram = Bpmn.createExecutableProcess(id)
                .startEvent()
                .userTask("Task_Ask")
                .name(question)
                .camundaCandidateGroups(groups)
                .endEvent("End_Done")
                .name("All is done")
                .done();
        CamundaProperty choices = diagram.newInstance(CamundaProperty.class);
        choices.setCamundaName("choices");
        choices.setCamundaValue("approve,reject");
        CamundaProperties properties = diagram.newInstance(CamundaProperties.class);
        properties.addChildElement(choices);
        ((UserTask) diagram.getModelElementById("Task_Ask")).builder().addExtensionElement(properties);
        return diagram;
    }

    /** Returns the mails to an address whose subject or body contains the text. */
    private static List<Mail> mails(String to, String about) {
        return MAIL.to(to).stream()
                .filter(mail -> (mail.subject() + mail.text()).contains(about))
                .toList();
    }

    private static List<JsonNode> alerts(String subject) {
        return HOOKS.at("/api/v2/alerts").stream()
                .map(alerts -> alerts.get(0))
                .filter(alert -> alert.at("/labels/subject").asText().equals(subject))
                .toList();
    }

    private static boolean isOver(JsonNode alert) {
        return !Instant.parse(alert.get("endsAt").asText()).isAfter(Instant.now());
    }

    private static void awaitMail(String to, String about) {
        await().atMost(PATIENCE).until(() -> !mails(to, about).isEmpty());
    }

    private void awaitNote(String run, String part) {
        await().atMost(PATIENCE).until(() -> notes(jdbc, run).stream().anyMatch(note -> note.contains(part)));
    }
}
