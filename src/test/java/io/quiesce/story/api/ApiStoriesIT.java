package io.quiesce.story.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.automation.status.StatusRuns;
import io.quiesce.core.api.AbortRequest;
import io.quiesce.core.api.AnswerRequest;
import io.quiesce.core.api.ClusterEntry;
import io.quiesce.core.api.Field;
import io.quiesce.core.api.Plan;
import io.quiesce.core.api.Question;
import io.quiesce.core.api.Receipt;
import io.quiesce.core.api.Refusal;
import io.quiesce.core.api.Routes;
import io.quiesce.core.api.RunDetail;
import io.quiesce.core.api.RunDetail.Turn;
import io.quiesce.core.api.RunEntry;
import io.quiesce.core.api.RunPage;
import io.quiesce.core.api.RunStatus;
import io.quiesce.core.api.RunbookEntry;
import io.quiesce.core.api.StartRequest;
import io.quiesce.core.basics.Json;
import io.quiesce.scenario.Desk;
import io.quiesce.story.SeriesStory;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedHosts;
import io.quiesce.support.Part;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/** A program works whole runs by the described API alone. */
@Tag(Part.STORIES)
class ApiStoriesIT extends SeriesStory<ScriptedHosts> {

    private static final String SHUTDOWN = "hosts-shutdown";
    private static final Map<String, Object> REASON = Map.of("reason", "power work");

    private Desk operator;

    @Autowired
    private StatusRuns statusRuns;

    ApiStoriesIT() {
        super(ScriptedHosts::new);
    }

    @BeforeEach
    void logIn() {
        operator = new Desk(port, "operator");
    }

    private static <T> T body(Desk.Answer answer, int status, Class<T> type) {
        assertThat(answer.status()).as(answer.message()).isEqualTo(status);
        return Json.read("an answer", answer.body(), type);
    }

    private static void assertRefused(Desk.Answer answer, int status, String named) {
        assertThat(body(answer, status, Refusal.class).message()).contains(named);
    }

    private Desk.Answer tryToStart(String runbook, Map<String, Object> variables, Boolean planOnly) {
        return operator.post(Routes.RUNS, new StartRequest(runbook, "hosts", variables, planOnly));
    }

    private String started(String runbook, Map<String, Object> variables, Boolean planOnly) {
        return Routes.RUNS + "/"
                + body(tryToStart(runbook, variables, planOnly), 201, RunEntry.class)
                        .id();
    }

    private RunDetail detail(String run) {
        return body(operator.get(run), 200, RunDetail.class);
    }

    private RunDetail until(String run, Predicate<RunDetail> condition) {
        assertThat(time.runUntil(() -> {
                    // a run is not settled while a check of its cluster is due, which only a real timer would start
                    statusRuns.startWhatIsDue();
                    time.runWhatIsDue();
                    return condition.test(detail(run));
                }))
                .as("%s", detail(run))
                .isTrue();
        return detail(run);
    }

    private Question question(String run) {
        until(run, now -> now.run().status() == RunStatus.waiting);
        return body(operator.get(run + "/questions"), 200, Question[].class)[0];
    }

    private Desk.Answer answer(String run, Question question, String decision, String planHash) {
        return operator.post(
                run + "/questions/" + question.task(), new AnswerRequest(decision, "seen", planHash, null));
    }

    private void approve(String run) {
        Question approval = question(run);
        body(answer(run, approval, "approve", approval.planHash()), 200, Receipt.class);
    }

    @Test
    void startsApprovesAndFollowsAShutdown() {
        RunbookEntry[] runbooks = body(operator.get(Routes.CLUSTERS + "/hosts/runbooks"), 200, RunbookEntry[].class);
        assertThat(runbooks).allMatch(runbook -> runbook.id().startsWith("hosts-"));
        assertThat(runbooks)
                .filteredOn(runbook -> runbook.id().equals(SHUTDOWN) && runbook.hasPlan())
                .flatExtracting(RunbookEntry::variables)
                .extracting(Field::key, Field::initial)
                .containsExactly(
                        tuple("reason", ""),
                        tuple("notBefore", ""),
                        tuple("drainLimit", "30 minutes"),
                        tuple("leaveOut", ""));

        String run = started(SHUTDOWN, REASON, null);
        Question approval = question(run);
        Plan plan = body(operator.get(run + "/plan"), 200, Plan.class);

        assertThat(approval.planHash()).isEqualTo(plan.hash());
        assertThat(approval.choices()).extracting(Question.Choice::value).contains("approve", "reject");
        assertThat(plan.blocked()).isFalse();
        assertThat(plan.steps())
                .anyMatch(step -> step.node().contains("db-2") && step.kind().equals("change"));
        assertThat(run)
                .endsWith(body(operator.get(Routes.CLUSTERS + "/hosts"), 200, ClusterEntry.class)
                        .heldBy());
        assertRefused(tryToStart(SHUTDOWN, REASON, null), 409, "hosts");
        assertRefused(tryToStart(SHUTDOWN, Map.of("reason", "x", "colour", "red"), null), 400, "colour");
        assertRefused(answer(run, approval, "approve", null), 400, "planHash");
        assertRefused(answer(run, approval, "approve", "0123"), 409, "0123");
        assertRefused(answer(run, approval, "maybe", plan.hash()), 400, "maybe");
        assertRefused(
                new Desk(port, "auditor")
                        .post(
                                run + "/questions/" + approval.task(),
                                new AnswerRequest("approve", null, plan.hash(), null)),
                403,
                "permission to answer");
        assertThat(hosts.changes()).isEmpty();

        body(answer(run, approval, "approve", plan.hash()), 200, Receipt.class);
        RunDetail end = until(run, RunDetail::settled);

        assertThat(end.run().status()).isEqualTo(RunStatus.done);
        assertThat(end.run().outcome()).isEqualTo("End_HostsAreOff");
        assertThat(end.advice()).isEqualTo("When your work is done: run hosts-restart.");
        assertThat(end.next()).isEqualTo("hosts-restart");
        assertThat(end.activities()).isNotEmpty().allMatch(activity -> activity.ended() != null);
        assertThat(hosts.off()).containsExactly("db-1", "db-2");
        assertRefused(answer(run, approval, "approve", plan.hash()), 409, "already closed");
        assertThat(body(operator.get(Routes.RUNS + "?cluster=hosts&runbook=" + SHUTDOWN), 200, RunPage.class)
                        .runs())
                .contains(end.run());
    }

    @Test
    void aPlanOnlyRunChangesNothing() {
        String run = started(SHUTDOWN, REASON, true);

        assertThat(until(run, RunDetail::settled).run().status()).isEqualTo(RunStatus.done);
        assertThat(body(operator.get(run + "/plan"), 200, Plan.class).steps()).isNotEmpty();
        assertThat(hosts.changes()).isEmpty();
    }

    @Test
    void aSeriesTellsItsTurnsAndPassesOnTheQuestionsOfItsChild() {
        hosts.fault("db-2", Fault.REFUSES_REBOOT);
        String run = started("hosts-rolling-reboot", Map.of("reason", "new kernel", "patch", "false"), false);
        approve(run);

        Question failure = question(run);
        assertThat(failure.node()).isEqualTo("db-2");
        assertThat(failure.planHash()).isNull();
        assertThat(failure.parts()).isNotEmpty();
        assertThat(detail(run).series().turns())
                .filteredOn(turn -> turn.state().equals("running"))
                .extracting(Turn::name, Turn::run, turn -> turn.stage().isEmpty())
                .containsExactly(tuple("db-2", failure.run(), false));

        hosts.fix("db-2", Fault.REFUSES_REBOOT);
        body(answer(run, failure, "retry", null), 200, Receipt.class);

        RunDetail end = until(run, RunDetail::settled);
        assertThat(end.run().outcome()).isEqualTo(DONE);
        assertThat(end.series().turns()).extracting(Turn::state).containsExactly("done", "done");
    }

    @Test
    void anOperatorAbortsWithAReason() {
        String run = started(SHUTDOWN, REASON, null);
        question(run);

        assertRefused(operator.post(run + "/abort", Map.of()), 400, "reason");
        assertRefused(new Desk(port, "approver").post(run + "/abort", new AbortRequest("no")), 403, "operators");
        body(operator.post(run + "/abort", new AbortRequest("wrong day")), 202, Receipt.class);

        assertThat(until(run, RunDetail::settled).run().status()).isEqualTo(RunStatus.not_done);
        assertThat(hosts.changes()).isEmpty();
    }

    @Test
    void eachRefusalNamesWhatIsWrongAndStartsNothing() {
        Map<String, Object> mistyped =
                Map.of("runbook", SHUTDOWN, "cluster", "hosts", "variables", REASON, "planonly", true);

        assertRefused(operator.post(Routes.RUNS, mistyped), 400, "'planonly'");
        assertRefused(operator.post(Routes.RUNS, Map.of("variables", 1)), 400, "'variables'");
        assertRefused(operator.post(Routes.RUNS, List.of()), 400, "JSON object");
        assertRefused(operator.post(Routes.RUNS, Map.of("runbook", SHUTDOWN)), 400, "'cluster'");
        assertRefused(operator.post(Routes.RUNS, Map.of("runbook", SHUTDOWN, "cluster", "far")), 404, "'far'");
        assertRefused(tryToStart("ceph-shutdown", REASON, null), 400, SHUTDOWN);
        assertRefused(tryToStart(SHUTDOWN, null, null), 400, "'reason'");
        assertRefused(tryToStart(SHUTDOWN, Map.of("reason", "x", "colour", "red"), null), 400, "colour");
        assertRefused(tryToStart(SHUTDOWN, Map.of("reason", "x", "cluster", "ceph"), null), 400, "'cluster'");
        assertRefused(tryToStart("hosts-reboot-host", Map.of("reason", "x", "node", "db-9"), null), 400, "db-1, db-2");
        assertRefused(
                new Desk(port, "approver").post(Routes.RUNS, new StartRequest(SHUTDOWN, "hosts", REASON, null)),
                403,
                "operators");
        assertRefused(new Desk(port, "editor").get(Routes.RUNS + "/none"), 403, "operators");
        assertRefused(new Desk(port, "").get(Routes.RUNS), 401, "logged in");
        assertRefused(operator.get(Routes.RUNS + "/none"), 404, "'none'");
        assertRefused(operator.get(Routes.RUNS + "/none/plan"), 404, "'none'");
        assertRefused(operator.get(Routes.RUNS + "?state=late"), 400, "'late'");
        assertRefused(operator.get(Routes.ROOT + "/nothing"), 404, Routes.DESCRIPTION);
        assertRefused(operator.delete(Routes.RUNS), 405, "DELETE");

        assertThat(body(operator.get(Routes.RUNS + "?state=running"), 200, RunPage.class)
                        .runs())
                .isEmpty();
    }

    @Test
    void eachAnswerIsAsTheDocumentSays() {
        DescribedApi api = new DescribedApi(operator);
        String until = LocalDate.now().plusMonths(6).toString();
        Stream.of(Routes.CLUSTERS, Routes.CLUSTER, Routes.RUNBOOKS, Routes.RELEASES)
                .forEach(route -> api.send("get", route, null, "hosts"));
        api.send("get", Routes.CLUSTER, null, "nowhere");
        api.send("get", Routes.RELEASE, null, "0".repeat(64));

        assertRefused(
                api.send("post", Routes.HOLD, Map.of("reason", "audit", "until", until, "node", "db-1"), "hosts"),
                400,
                "'node'");
        api.send("post", Routes.HOLD, Map.of("reason", "audit", "until", until), "hosts");
        assertRefused(
                api.send("post", Routes.LIFT_HOLD, Map.of("reason", "done", "force", true), "hosts"), 400, "'force'");
        api.send("post", Routes.LIFT_HOLD, Map.of("reason", "done"), "hosts");

        JsonNode token = api.send("post", Routes.TOKENS, Map.of("name", "described", "until", until))
                .body();
        api.send("get", Routes.TOKENS, null);
        api.send("delete", Routes.TOKEN, null, token.at("/token/id").asText());

        StartRequest series = new StartRequest("hosts-rolling-reboot", "hosts", REASON, null);
        String run = api.send("post", Routes.RUNS, series).body().path("id").asText();
        Question approval = question(Routes.RUNS + "/" + run);
        Stream.of(Routes.RUNS, Routes.RUN, Routes.PLAN, Routes.CHANGES, Routes.QUESTIONS, Routes.SUPPORT_BUNDLE)
                .forEach(route -> api.send("get", route, null, run));
        api.send("post", Routes.RUNS, series);
        api.send(
                "post",
                Routes.QUESTION,
                new AnswerRequest("approve", "seen", approval.planHash(), null),
                run,
                approval.task());
        api.send("post", Routes.ABORT, REASON, run);
        until(Routes.RUNS + "/" + run, now -> now.run().ended() != null);
        api.send("get", Routes.RUN, null, run);
        api.send("post", Routes.CHECK, null, "hosts");
        time.runWhatIsDue();
        api.send("get", Routes.CLUSTER, null, "hosts");

        assertThat(api.untried)
                .as("they need a second person's rule")
                .containsOnly("get " + Routes.RELEASE, "post " + Routes.RELEASE);
    }
}
