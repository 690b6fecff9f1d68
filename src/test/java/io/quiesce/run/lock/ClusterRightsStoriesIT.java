package io.quiesce.run.lock;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.core.api.HoldRequest;
import io.quiesce.core.api.LiftRequest;
import io.quiesce.core.api.Question;
import io.quiesce.core.api.Routes;
import io.quiesce.core.api.StartRequest;
import io.quiesce.core.basics.Json;
import io.quiesce.core.basics.Starter;
import io.quiesce.runbooks.ReadOnlyStarts;
import io.quiesce.scenario.Desk;
import io.quiesce.scenario.Run;
import io.quiesce.story.StoryRun;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.camunda.bpm.engine.AuthorizationService;
import org.camunda.bpm.engine.authorization.Authorization;
import org.camunda.bpm.engine.authorization.Permissions;
import org.camunda.bpm.engine.authorization.Resources;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.test.util.ReflectionTestUtils;

/** What groups and holds do to runs. {@link RoleTableIT} has the single requests. */
class ClusterRightsStoriesIT extends ReservedClusterStory {

    private static final String SERIES = "hosts-rolling-reboot";
    private static final String OFF = "End_HostsAreOff";
    private static final String HOSTS = Routes.CLUSTERS + "/hosts";
    private static final Map<String, Object> WORK = Map.of("cluster", "hosts", "reason", "work");

    @Autowired
    private ReadOnlyStarts starts;

    @Autowired
    private AuthorizationService authorizations;

    private String answerer() {
        return member("approver", "answer");
    }

    private String page(String login, String path) {
        return new String(new Desk(port, login).file(path), UTF_8);
    }

    private void hold(String cluster) {
        Desk.Answer answer = new Desk(port, answerer())
                .post(Routes.CLUSTERS + "/" + cluster + "/hold", new HoldRequest(today().toString(), "<b>closing"));
        assertThat(answer.status()).as(answer.message()).isEqualTo(200);
    }

    private Desk.Answer lift(String reason) {
        return new Desk(port, answerer()).post(HOSTS + "/hold/lift", new LiftRequest(reason));
    }

    private static void assertRefused(Desk.Answer answer, int status, String named) {
        assertThat(answer.status()).as(answer.message()).isEqualTo(status);
        assertThat(answer.message()).contains(named);
    }

    private Desk.Answer startSite(Desk person, String leaveOut) {
        return person.post(
                Routes.RUNS,
                new StartRequest("site-shutdown", "east", Map.of("reason", "work", "leaveOut", leaveOut), null));
    }

    private StoryRun reportPowerFailure() {
        JsonNode outcome = desk("powersupply")
                .post("/power-failure?cluster=hosts", null)
                .body()
                .path(0);
        assertThat(outcome.path("state").asText()).as(outcome.toString()).isEqualTo("started");
        return storyOf(outcome.path("run").asText(), "hosts");
    }

    @Test
    void thePagesSayWhoMayAnswerAndOfferOthersNoButton() {
        assertThat(page("operator", "/")).doesNotContain("/start/hosts-").contains("Only members of start may");
        assertThat(page("auditor", "/")).doesNotContain("Only members of");
        assertThat(page(member("operator", "start"), "/"))
                .contains("/start/hosts-shutdown?cluster=hosts")
                .doesNotContain("/start/site-");
        StoryRun run = started(SHUTDOWN);
        run.asks(PLAN).refuses("operator", "approve", "members of answer", "hosts");

        Question question = Json.read(
                "a question",
                desk("operator")
                        .get(Routes.RUNS + "/" + run.id() + "/questions")
                        .body()
                        .path(0),
                Question.class);
        assertThat(question.mayAnswer()).isFalse();
        assertThat(question.whyNot()).contains("members of answer");
        assertThat(question.who()).endsWith(" in answer may answer.");
        assertThat(page("operator", "/questions")).contains(question.who(), ">Read<");
        assertThat(page(answerer(), "/")).contains(question.who(), ">Answer<");
        assertThat(page("operator", "/runs/" + run.id())).doesNotContain("id=\"abort\"", "data-may-start");
        assertThat(page(member("operator", "abort"), "/runs/" + run.id())).contains("id=\"abort\"");
        askInAdvance();
        assertThat(page("approver", "/in-advance")).doesNotContain("/approve\"", "/withdraw\"", "value=\"hosts\"");
        assertThat(page(answerer(), "/in-advance")).contains("/approve\"", "/withdraw\"");
        assertThat(run.notes()).anyMatch(note -> note.startsWith("operator was refused"));
        assertThat(hosts.changes()).isEmpty();
    }

    @Test
    void aQuestionIsAddressedToTheGroupsThatMayAnswerIt(ApplicationContext beans) {
        StoryRun run = started(SHUTDOWN);
        run.asks(PLAN);

        // no group has an address here, so nothing polls
        Runnable poll = () -> ReflectionTestUtils.invokeMethod(beans.getBean("notificationThreads"), "poll");
        poll.run();
        time.pass(Duration.ofSeconds(1));
        poll.run();

        assertThat(run.notes()).anyMatch(note -> note.startsWith("Did not notify answer, approver, operator:"));
    }

    @Test
    void aTightenedRuleAppliesToALockedClusterAndToAnAssignedTask() {
        StoryRun run = started(SHUTDOWN);
        StoryRun.Question approval = run.asks(PLAN);
        String task = run.page("questions").at("/0/task").asText();
        assertThat(desk("administrator")
                        .post("/engine-rest/task/" + task + "/assignee", Map.of("userId", answerer()))
                        .ok())
                .isTrue();

        setRules("{ answer: [senior] }");

        approval.refuses(answerer(), "approve", "members of senior");
        assertThat(page("operator", "/")).doesNotContain("The change of hosts waits");
        approval.answerAs(member("approver", "senior"), "approve");
        run.endsAt(OFF);
    }

    @Test
    void aLockedClusterKeepsItsRulesWhenTheFileDropsIt() {
        StoryRun run = started(SHUTDOWN);

        dropTheCluster();

        run.asks(PLAN).refuses("operator", "approve", "members of answer").answerAs(answerer(), "reject");
        run.endsAt("End_PlanWasRejected");
    }

    @Test
    void theNextNodeAsksAgainOnceTheApproverOfTheSeriesHasLostTheRight() {
        StoryRun run = started(SERIES);
        run.asks(PLAN).answerAs(answerer(), "approve");
        run.until("the first reboot", () -> !hosts.changes("reboot").isEmpty());

        setRules("{ start: [senior], answer: [senior] }");

        StoryRun.Question again = child(run, "db-2").asks(PLAN);
        assertThat(hosts.changes("reboot")).containsExactly("db-1");
        again.answerAs(member("operator", "senior"), "approve");
        run.endsAt(DONE);
    }

    @Test
    void aSiteNeedsTheRightForAllItsClustersAndMayLeaveOutOneOnHold() {
        Desk both = desk("operator", "start", "web");
        assertRefused(startSite(desk("operator", "start"), ""), 403, "on web");
        assertRefused(startSite(desk("operator", "web"), ""), 403, "on hosts");
        hold("web");
        assertRefused(startSite(both, ""), 409, "web is on hold");

        StoryRun run = storyOf(startSite(both, "web").body().path("id").asText(), "east");
        run.asks(PLAN).refuses(member("approver", "web"), "approve", "on hosts").answerAs(answerer(), "approve");
        hold("hosts");

        run.endsAt("End_SiteIsOff");
        assertThat(hosts.off()).containsExactly("db-1", "db-2");
    }

    @Test
    void aTimerNeedsItsGroupAndTheScheduleDoesNot() {
        assertThatThrownBy(() -> starts.start(SHUTDOWN, WORK, Starter.TIMER)).hasMessageContaining("members of start");
        assertThatThrownBy(() -> starts.start(SHUTDOWN, WORK, "")).hasMessageContaining("members of start");
        assertRefused(desk("operator").start(SHUTDOWN, Run.with(WORK, "planOnly", true)), 403, "members of start");
        storyOf(starts.planOnly(SHUTDOWN, WORK, Starter.SCHEDULE), "hosts").endsAt("PlanReady");

        setRules("{ start: [start, timer] }");

        assertThat(storyOf(starts.start(SHUTDOWN, WORK, Starter.TIMER), "hosts").isLocked())
                .isTrue();
    }

    @Test
    void permissionsGrantedInTheEngineAreNarrowedToo() {
        String outsider = member("mechanic", "start", "answer");
        for (Resources resource : List.of(Resources.PROCESS_DEFINITION, Resources.PROCESS_INSTANCE, Resources.BATCH)) {
            Authorization grant = authorizations.createNewAuthorization(Authorization.AUTH_TYPE_GRANT);
            grant.setGroupId("mechanic");
            grant.setResource(resource);
            grant.setResourceId(Authorization.ANY);
            grant.addPermission(Permissions.ALL);
            authorizations.saveAuthorization(grant);
        }
        StoryRun run = started(SHUTDOWN);
        run.asks(PLAN);
        Desk desk = new Desk(port, outsider);
        String instance = "/engine-rest/process-instance/" + run.id();

        assertThat(List.of(
                        desk.delete(instance),
                        desk.post(
                                "/engine-rest/message", Map.of("messageName", "Abort", "processInstanceId", run.id())),
                        desk.put(instance + "/variables/planDecision", Map.of("value", "approve")),
                        desk.put(instance + "/suspended", Map.of("suspended", true)),
                        desk.post(
                                instance + "/modification",
                                Map.of(
                                        "instructions",
                                        List.of(Map.of("type", "startAfterActivity", "activityId", PLAN)))),
                        desk.post(
                                "/engine-rest/process-instance/delete",
                                Map.of("processInstanceIds", List.of(run.id()))),
                        desk.delete("/engine-rest/process-definition/key/" + SHUTDOWN + "/delete?cascade=true")))
                .allSatisfy(answer -> assertRefused(answer, 403, "Only members of"));
        assertThat(run.questions()).containsExactly(PLAN);
        assertThat(desk("mechanic", "abort").delete(instance).status()).isEqualTo(204);
    }

    @Test
    void aHoldStopsNewRunsAlsoAfterItsLastDayUntilItIsLifted() {
        Desk answerer = new Desk(port, answerer());
        assertRefused(
                answerer.post(
                        HOSTS + "/hold", new HoldRequest(today().minusDays(1).toString(), "x")),
                400,
                "last day");
        assertRefused(answerer.post(HOSTS + "/hold", new HoldRequest(today().toString(), " ")), 400, "reason");
        hold("hosts");
        assertRefused(answerer.post(HOSTS + "/hold", new HoldRequest(today().toString(), "x")), 409, "already");
        assertThat(answerer.get(HOSTS).body().at("/hold/overdue").asText()).isEqualTo("false");
        time.pass(Duration.ofDays(2));

        assertRefused(
                desk("administrator")
                        .post(Routes.RUNS, new StartRequest(SHUTDOWN, "hosts", Map.of("reason", "x"), null)),
                409,
                "closing");
        assertThat(answerer.get(HOSTS).body().at("/hold/overdue").asText()).isEqualTo("true");
        for (String path : List.of("/", "/holds")) {
            assertThat(page(member("operator", "start"), path))
                    .contains("hosts is on hold", "(overdue)", "&lt;b&gt;closing")
                    .doesNotContain("/start/hosts-", "Lift the hold");
        }
        assertThat(page(member("operator", "start"), "/start/hosts-shutdown?cluster=hosts"))
                .contains("hosts is on hold");
        StoryRun plan = storyOf(starts.planOnly(SHUTDOWN, WORK, Starter.SCHEDULE), "hosts");
        plan.endsAt("PlanReady");
        assertThat(page("auditor", "/runs/" + plan.id())).contains("hosts is on hold");

        assertRefused(lift(""), 400, "reason");
        assertThat(answerer.post("/holds/lift?cluster=hosts&reason=done", null).status())
                .isEqualTo(302);
        assertRefused(lift("again"), 409, "not on hold");
        assertThat(started(SHUTDOWN).isLocked()).isTrue();
        assertThat(answerer.post("/holds?cluster=hosts&reason=audit&until=" + today(), null)
                        .status())
                .isEqualTo(302);
        assertThat(answerer.get(HOSTS).body().at("/hold/reason").asText()).isEqualTo("audit");
    }

    @Test
    void aHoldStopsASeriesBeforeItsNextNode() {
        StoryRun run = started(SERIES);
        run.asks(PLAN).answerAs(answerer(), "approve");
        run.until("the first reboot", () -> !hosts.changes("reboot").isEmpty());

        hold("hosts");

        StoryRun.Question stopped = run.asks("Task_ResolveFailure");
        assertThat(stopped.shows("failure").toString()).contains("hosts is on hold");
        assertThat(hosts.changes("reboot")).containsExactly("db-1");
        assertThat(lift("done").ok()).isTrue();
        stopped.answerAs(answerer(), "retry");
        run.endsAt(DONE);
    }

    @Test
    void neitherGroupsNorAHoldStopAPowerFailure() {
        new Desk(port, answerer()).post("/in-advance/" + askInAdvance() + "/approve", null);
        hold("hosts");

        reportPowerFailure().endsAt(OFF);

        assertThat(hosts.off()).containsExactly("db-1", "db-2");
    }

    @Test
    void anApprovalInAdvanceLapsesWithTheRightOfItsApprover() {
        new Desk(port, answerer()).post("/in-advance/" + askInAdvance() + "/approve", null);

        setRules("{ answer: [senior] }");

        assertThat(page("operator", "/in-advance")).contains("Not valid: Only members of senior");
        reportPowerFailure().asks(PLAN);
        assertThat(hosts.changes()).isEmpty();
    }

    @Test
    void aLinkPreselectsTheClusterToPutOnHold() {
        assertThat(page("admin", "/holds?cluster=hosts")).contains("value=\"hosts\" selected");
        assertThat(page("admin", "/holds")).doesNotContain(" selected");
    }

    @Test
    void anOperatorsReportCountsOnlyForTheirOwnClusters() {
        assertRefused(desk("operator", "start").post("/power-failure?cluster=web&cluster=hosts", null), 403, "on web");

        assertThat(jdbc.sql("select cluster from lease").query(String.class).list())
                .containsExactly("hosts");
    }
}
