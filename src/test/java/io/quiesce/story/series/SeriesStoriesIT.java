package io.quiesce.story.series;

import static io.quiesce.run.series.TurnState.FAILED;
import static io.quiesce.run.series.TurnState.NOT_NEEDED;
import static io.quiesce.run.series.TurnState.SKIPPED;
import static io.quiesce.run.series.TurnState.WAITING;
import static io.quiesce.steps.children.SeriesFailureReason.CHILD_NOT_DONE;
import static io.quiesce.steps.children.SeriesFailureReason.CHILD_NOT_STARTED;
import static io.quiesce.steps.support.StepFailureReason.RENAMED;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.Output;
import io.quiesce.core.facts.CheckCode;
import io.quiesce.run.lock.ChildRun;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.run.series.SeriesStore;
import io.quiesce.run.series.TurnState;
import io.quiesce.runbooks.ReadOnlyEnds;
import io.quiesce.scenario.MovableClock;
import io.quiesce.steps.children.SeriesCode;
import io.quiesce.steps.machines.HostCode;
import io.quiesce.story.EditedRunbook;
import io.quiesce.story.SeriesStory;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedCluster;
import io.quiesce.story.scripted.ScriptedHosts;
import io.quiesce.support.Part;
import java.io.IOException;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/** A rolling reboot of two plain hosts. */
@Tag(Part.STORIES)
class SeriesStoriesIT extends SeriesStory<ScriptedHosts> {

    private static final String RUNBOOK = "hosts-rolling-reboot";
    private static final String CHILD = "hosts-reboot-host";
    private static final String APPROVE = "Task_ApprovePlan";
    private static final String RESUME = "Task_ResumeSeries";
    private static final String RUN_SERIES = "Task_RunSeries";
    private static final Map<String, Object> CANARY = Map.of("pauseAfterFirst", true);

    @Autowired
    private SeriesStore store;

    @Autowired
    private ClusterLocks locks;

    @Autowired
    private MovableClock clock;

    @Autowired
    private ReadOnlyEnds readOnlyEnds;

    SeriesStoriesIT() {
        super(ScriptedHosts::new);
    }

    /** Deploys a rolling runbook of an editor, for this runbook of one node. */
    private String rolling(String child, String nodes) throws IOException {
        return new EditedRunbook(RUNBOOK)
                .replace("\"%s\"".formatted(CHILD), "\"%s\"".formatted(child))
                .replace("sourceExpression=\"all\"", "sourceExpression=\"%s\"".formatted(nodes))
                .deploy(engine());
    }

    private static EditedRunbook childWithCheck(String command) {
        return new EditedRunbook(CHILD)
                .step("Task_SurveyHosts", "Guests", "runCheck", "nodes", "node", "command", command);
    }

    /** Runs the ended steps of this bean again, as an engine does that was killed before it stored their outcome. */
    private void repeat(StoryRun run, String bean) {
        int repeated = jdbc.sql("""
                        update work set state = 'QUEUED', owner = null, due_at = ?
                        where root_id = ? and bean = ? and state = 'CLOSED'""")
                .params(OffsetDateTime.now(clock).minusSeconds(1), run.id(), bean)
                .update();
        assertThat(repeated).isOne();
        time.runWhatIsDue();
    }

    @Test
    void fieldsOfBothStartFormsReachEachChild() throws IOException {
        hosts.on(".*notify .*", (node, line) -> {
            hosts.changed(
                    "notify",
                    line.substring(line.indexOf("notify ") + 7).replace("'", "").strip());
            return ScriptedCluster.prints("OK");
        });
        String ticket = "{\"type\": \"textfield\", \"id\": \"%1$s\", \"key\": \"%1$s\", \"label\": \"%1$s\","
                + " \"validate\": {\"required\": true, \"maxLength\": 20}}";
        String teams = "{\"type\": \"checklist\", \"id\": \"teams\", \"key\": \"teams\", \"label\": \"Teams\","
                + " \"validate\": {\"required\": true},"
                + " \"values\": [{\"label\": \"a\", \"value\": \"a\"}, {\"label\": \"b\", \"value\": \"b\"}]}";
        String child = childWithCheck("notify {{ticket}} {{teams}}")
                .field(ticket.formatted("ticket"))
                .field(teams)
                .deploy(engine());
        String series = new EditedRunbook(RUNBOOK)
                .replace("\"%s\"".formatted(CHILD), "\"%s\"".formatted(child))
                .field(ticket.formatted("ticket"))
                .field(ticket.formatted("onlyOfSeries"))
                .field(teams)
                .deploy(engine());

        start(series, Map.of("ticket", "CHG-7", "onlyOfSeries", "x", "teams", List.of("a", "b")))
                .approve()
                .endsAt(DONE);

        assertThat(hosts.changes("notify")).hasSize(4).containsOnly("CHG-7 a b");
    }

    @Test
    void oneApprovalPatchesAndRebootsEachHostInTurn() {
        hosts.fault("db-1", Fault.CLOCK_SKEW);
        StoryRun run = start(RUNBOOK, Map.of("patch", true));

        JsonNode plan = run.asks(APPROVE).shows("planView");
        run.findings().assertHas(HostCode.CLOCK_SKEW);
        assertThat(plan.path("others").asText()).startsWith("Order: db-1, db-2.");
        assertThat(plan.path("steps"))
                .filteredOn(step -> step.path("what").asText().contains("install-updates"))
                .extracting(step -> step.path("node").asText())
                .containsExactly("each node");
        assertThat(plan.path("checks").findValuesAsText("subject")).containsOnlyOnce("db-1, db-2");
        assertThat(hosts.changes()).isEmpty();
        run.approve().endsAt(DONE);

        assertThat(hosts.changes())
                .containsExactly(
                        "halt ledger", "patch db-1", "reboot db-1", "start ledger", "patch db-2", "reboot db-2");
        assertThat(run.column("""
                        select t.id_ from act_hi_taskinst t join child_run c on c.child_id = t.root_proc_inst_id_
                        where c.parent_id = ?""")).isEmpty();
    }

    @Test
    void aChildWithANewWarningAsks() {
        StoryRun run = start(RUNBOOK);
        run.asks(APPROVE);
        hosts.fault("db-2", Fault.CLOCK_SKEW);

        StoryRun second = child(run.approve(), "db-2");

        second.findings().assertHas(HostCode.CLOCK_SKEW);
        assertThat(hosts.changes("reboot")).containsExactly("db-1");
        second.approve();
        run.endsAt(DONE);
    }

    @Test
    void aChildWithANewGuestAsksAndOneWithTheAcceptedGuestDoesNot() throws IOException {
        AtomicReference<String> onSecond = new AtomicReference<>("object: vm-1\n");
        hosts.on(
                "list-guests",
                (node, line) -> new Exited(
                        1,
                        Output.of("Guests run.\n" + (node.equals("db-2") ? onSecond.get() : "object: vm-1\n")),
                        Output.EMPTY));
        StoryRun run = start(rolling(childWithCheck("list-guests").deploy(engine()), "all"));
        assertThat(run.asks(APPROVE).shows("planView").path("findings"))
                .filteredOn(finding -> finding.path("text").asText().contains("Guests run."))
                .extracting(finding -> finding.path("subject").asText())
                .containsExactly("db-1, db-2");
        onSecond.set("object: vm-1\nobject: vm-2\n");

        child(run.approve(), "db-2")
                .findings()
                .assertHas(CheckCode.WARNING, "Guests", "Guests run.", List.of("vm-1", "vm-2"), "");

        assertThat(hosts.changes("reboot")).containsExactly("db-1");
    }

    @Test
    void aChildWithAnotherScriptAsks() throws IOException {
        String script = "scripts/guests.sh";
        hosts.on(script, (node, line) -> ScriptedCluster.prints("OK"));
        String child = childWithCheck(script)
                .script(script, "#!/bin/sh\n# Lists guests.\necho OK\n")
                .deploy(engine());
        StoryRun run = start(rolling(child, "standby, primary"), CANARY);
        run.asks(APPROVE);
        assertThat(run.page("plan.json").path("scripts").path(script).asText()).contains("echo OK");
        StoryRun.Question paused = run.approve().asks(RESUME);

        childWithCheck(script)
                .script(script, "#!/bin/sh\n# Lists guests.\necho fine\n")
                .deploy(engine());
        paused.answer("resume");

        child(run, "db-1").asks(APPROVE);
        assertThat(hosts.changes()).containsExactly("reboot db-2");
    }

    @Test
    void aSeriesApprovesNoChildThatItsApproverMayNotApprove() throws IOException {
        String child = new EditedRunbook(CHILD)
                .replace("candidateGroups=\"operator,approver\"", "candidateGroups=\"approver\"")
                .deploy(engine());
        String series = rolling(child, "standby");

        StoryRun byOperator = start(series).approve();
        StoryRun.Question asked = child(byOperator, "db-2").asks(APPROVE);
        assertThat(hosts.changes()).isEmpty();
        asked.answerAs("approver", "approve");
        byOperator.endsAt(DONE);

        StoryRun byApprover = start(series);
        byApprover.asks(APPROVE).answerAs("approver", "approve");
        byApprover.endsAt(DONE);
        assertThat(hosts.changes("reboot")).containsExactly("db-2", "db-2");
    }

    @Test
    void theFirstFailureStopsAndOnlyARetryStartsASecondChild() {
        hosts.fault("db-1", Fault.REFUSES_REBOOT);
        StoryRun run = start(RUNBOOK).approve();
        abandon(run, "db-1");

        StoryRun.Question failure = run.failsAt(RUN_SERIES, "db-1").because(CHILD_NOT_DONE);
        assertThat(run.page("questions").at("/0/choices/0/cost").asText())
                .contains("new run")
                .doesNotContain("phase");
        repeat(run, "runSeries");
        assertThat(states(run)).containsExactly(FAILED, WAITING);
        assertThat(children(run, false)).hasSize(1);
        failure.answer("retry");

        run.endsAt(DONE);
        assertThat(hosts.changes("reboot")).containsExactly("db-1", "db-2");
        assertThat(children(run, false)).hasSize(3);
    }

    @Test
    void aRepeatedStepStartsNoSecondChildAndPassesNoPause() {
        StoryRun rejected = start(RUNBOOK);
        StoryRun.Question approval = rejected.asks(APPROVE);
        repeat(rejected, "planSeries");
        assertThat(children(rejected, true)).hasSize(2);
        approval.answer("reject");
        rejected.endsAt("End_PlanWasRejected");

        StoryRun run = start(RUNBOOK, CANARY).approve();
        StoryRun.Question paused = run.asks(RESUME);
        repeat(run, "runSeries");
        assertThat(children(run, false)).hasSize(1);

        // as if the engine was killed between two nodes, just before it started the child
        assertThat(store.begin(run.id(), "db-2")).isTrue();
        paused.answer("resume");
        run.endsAt(DONE);
        assertThat(hosts.changes("reboot")).containsExactly("db-1", "db-2");
        assertThat(children(run, false)).hasSize(2);
    }

    @Test
    void aLaterSeriesTakesOnlyTheHostThatWasSkipped() {
        StoryRun first = start(RUNBOOK, Map.of("onlyRemaining", true));
        first.findings().assertBlocks(SeriesCode.NO_EARLIER_SERIES);
        first.abort();
        first.endsAt("End_RebootAborted");

        hosts.fault("db-1", Fault.REFUSES_REBOOT);
        StoryRun run = start(RUNBOOK).approve();
        abandon(run, "db-1");
        hosts.startWorkload("ledger");
        run.failsAt(RUN_SERIES, "db-1").answer("skip");
        run.endsAt(LEFT);
        assertThat(states(run)).containsExactly(SKIPPED, TurnState.DONE);

        start(RUNBOOK, Map.of("onlyRemaining", true)).approve().endsAt(DONE);
        assertThat(hosts.changes("reboot")).containsExactly("db-2", "db-1");
        assertThat(run.column("""
                        select a.node from audit_event a join child_run c on c.child_id = a.run_id
                        where c.parent_id = ? and a.kind = 'plan-approved' and a.details like '%"standing":"true"%'""")).containsExactlyInAnyOrder("db-1", "db-2");
    }

    @Test
    void aChildThatCannotStartStopsTheSeries() {
        StoryRun run = start(RUNBOOK, CANARY).approve();
        StoryRun.Question paused = run.asks(RESUME);
        locks.stopLending(run.id());
        paused.answer("resume");

        run.failsAt(RUN_SERIES, "db-2").because(CHILD_NOT_STARTED).answer("abandon");

        run.endsAt("End_RebootAbandoned");
        assertThat(hosts.changes("reboot")).containsExactly("db-1");
    }

    @Test
    void peoplePauseSkipAndStop() {
        StoryRun run = start(RUNBOOK);
        run.asks(APPROVE);
        assertThat(control.pause(run.id(), "olga")).as("before the approval").isPresent();
        child(run.approve(), "db-1");

        assertThat(control.skip(run.id(), "db-1", "olga", "too late")).isPresent();
        assertThat(control.skip(run.id(), "db-9", "olga", "unknown")).isPresent();
        assertThat(control.resume(run.id(), "olga")).as("no pause is requested").isPresent();
        assertThat(control.skip(run.id(), "db-2", "olga", "in use")).isEmpty();
        assertThat(run.column("select node from audit_event where run_id = ? and forced and person = 'olga'"))
                .containsExactly("db-2");
        assertThat(control.requeue(run.id(), "db-2", "olga")).isEmpty();
        assertThat(control.pause(run.id(), "olga")).isEmpty();
        assertThat(control.resume(run.id(), "olga")).isEmpty();
        assertThat(control.pause(run.id(), "olga")).isEmpty();
        run.asks(RESUME).answer("stop");

        run.endsAt(LEFT);
        assertThat(hosts.changes("reboot")).containsExactly("db-1");
        assertThat(run.decisions())
                .containsExactly(
                        "operator approve",
                        "olga skip",
                        "olga requeue",
                        "olga pause",
                        "olga resume",
                        "olga pause",
                        "operator stop");
        assertThat(control.skip(run.id(), "db-2", "olga", "over")).isPresent();
    }

    @Test
    void aSeriesGoesOnOnceAPersonHasAcceptedTheNewNameOfAHost() {
        hosts.fault("db-1", Fault.RENAMED_AT_REBOOT);
        StoryRun run = start(RUNBOOK).approve();

        child(run, "db-1").failsAt("Task_RebootHosts").because(RENAMED).answer("skip");

        run.endsAt("End_NodesAreRebooted");
        assertThat(hosts.changes()).containsExactly("halt ledger", "reboot db-1", "start ledger", "reboot db-2");
    }

    @Test
    void anAbortEndsTheChildAndStartsNoOther() {
        hosts.fault("db-1", Fault.REFUSES_REBOOT);
        StoryRun run = start(RUNBOOK).approve();
        StoryRun child = child(run, "db-1");
        child.failsAt("Task_RebootHosts");

        run.abort();

        run.endsAt("End_RebootAborted");
        child.endsAt("End_RebootAborted");
        assertThat(states(run)).containsExactly(FAILED, WAITING);
    }

    @Test
    void theSeriesWaitsBetweenHostsAndStartsNoneAfterTheGivenTime() {
        StoryRun waiting = start(RUNBOOK, Map.of("pauseBetween", "20 minutes")).approve();
        waiting.endsAt(DONE);
        List<ChildRun> runs = children(waiting, false);
        assertThat(Duration.between(runs.get(0).endedAt(), runs.get(1).startedAt()))
                .isGreaterThanOrEqualTo(Duration.ofMinutes(20));

        String soon = clock.instant().plus(Duration.ofMinutes(10)).toString();
        StoryRun late = start(RUNBOOK, Map.of("pauseBetween", "20m", "notAfter", soon));
        late.approve().endsAt(LEFT);
        assertThat(states(late)).containsExactly(TurnState.DONE, WAITING);

        start(RUNBOOK, Map.of("notAfter", "2001-01-31 05:30")).findings().assertBlocks(SeriesCode.TOO_LATE);
    }

    @Test
    void aHostThatNeedsNoRebootGetsNoRunButOneThatCannotTellDoes() {
        hosts.fault("db-2", Fault.NEEDED_UNKNOWN);
        StoryRun run = start(RUNBOOK, Map.of("onlyIfNeeded", true));
        run.findings().assertHas(SeriesCode.NOT_NEEDED, List.of("db-1"));
        hosts.fix("db-2", Fault.NEEDED_UNKNOWN);
        hosts.patchByHand("db-2");

        run.approve().endsAt(DONE);

        assertThat(hosts.changes()).containsExactly("reboot db-2");
        assertThat(states(run)).containsExactly(TurnState.DONE, NOT_NEEDED);
    }

    @Test
    void anOldPlanIsMadeAgainAndAsksOnlyIfAChildHasChanged() {
        StoryRun run = start(RUNBOOK, Map.of("onlyNodes", "standby"));
        run.asks(APPROVE);
        time.pass(PLAN_AGES);
        hosts.fault("db-2", Fault.CLOCK_SKEW);

        JsonNode again = run.approve().asks(APPROVE).shows("planView");
        assertThat(again.path("changes").findValuesAsText("where")).containsExactly("db-2");
        assertThat(hosts.changes()).isEmpty();
        time.pass(PLAN_AGES);
        run.approve().endsAt(DONE);

        assertThat(children(run, true)).hasSize(3);
        assertThat(hosts.changes()).containsExactly("reboot db-2");
    }

    @Test
    void aPlanOnlySeriesHasTheAnswerOfItsWorstChild() {
        start(RUNBOOK, Map.of("planOnly", true, "onlyNodes", "standby")).endsAt("PlanReady");
        // db-1 has the only copy of ledger
        start(RUNBOOK, Map.of("planOnly", true)).endsAt("PlanHasWarnings");
        hosts.fault("db-2", Fault.UNHEALTHY);
        start(RUNBOOK, Map.of("planOnly", true)).endsAt("PlanBlocked");

        assertThat(hosts.changes()).isEmpty();
    }

    @Test
    void eachChildOfAPlanOnlySeriesHasTheWholeTimeout() throws IOException {
        Duration twoThirds = Duration.ofMinutes(20);
        hosts.on("slow-check", (node, line) -> {
            clock.putForward(twoThirds);
            readOnlyEnds.endStuckRuns();
            return ScriptedCluster.prints("OK");
        });
        String runbook = rolling(childWithCheck("slow-check").deploy(engine()), "standby");
        StoryRun run = start(runbook, Map.of("planOnly", true));
        clock.putForward(twoThirds);

        run.endsAt("PlanReady");
    }

    @Test
    void aRunbookThatIsMissingOrIsASeriesOrHasNoPlanBlocksThePlan() throws IOException {
        Map<String, SeriesCode> codes = Map.of(
                "hosts-none", SeriesCode.NO_RUNBOOK, RUNBOOK, SeriesCode.NESTED, "hosts-status", SeriesCode.NO_PLAN);
        for (Map.Entry<String, SeriesCode> each : codes.entrySet()) {
            StoryRun run = start(rolling(each.getKey(), "all"));
            run.findings().assertBlocks(each.getValue());
            run.asks(APPROVE).refuses("operator", "approve").answer("reject");
            run.endsAt("End_PlanWasRejected");
        }
    }

    @Test
    void aWrongOptionIsRefusedAtTheStart() {
        Map.of("onlyNodes", "db-9", "batchBy", "room", "pauseBetween", "long", "notAfter", "25:00")
                .forEach((name, value) -> assertThat(
                                tryToStart(RUNBOOK, Map.of(name, value)).message())
                        .contains("'%s'".formatted(value)));
        assertThat(tryToStart(CHILD, Map.of("node", "db-1", "batchBy", "rack")).message())
                .contains("does not know the variable 'batchBy'");
    }
}
