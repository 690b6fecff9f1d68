package io.quiesce.web.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.basics.Json;
import io.quiesce.core.facts.Caution;
import io.quiesce.core.facts.CheckResult;
import io.quiesce.core.facts.CheckStatus;
import io.quiesce.core.facts.ClusterState;
import io.quiesce.core.facts.OutstandingItem;
import io.quiesce.core.facts.OutstandingKind;
import io.quiesce.run.row.RunState;
import io.quiesce.steps.drain.DrainRow;
import io.quiesce.web.control.StartButton;
import io.quiesce.web.evidence.DrainChart;
import io.quiesce.web.evidence.SpanKind;
import io.quiesce.web.evidence.TimelineSpan;
import io.quiesce.web.history.NextRunbook;
import io.quiesce.web.history.OpenTask;
import io.quiesce.web.history.RunFacts;
import io.quiesce.web.history.RunbookAction;
import io.quiesce.web.history.RunbookEnd;
import io.quiesce.web.history.RunbookEnds;
import io.quiesce.web.history.RunbookVersion;
import io.quiesce.web.history.StartableRunbook;
import io.quiesce.web.history.Tone;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunSummaryTest {

    private static final Instant THEN = Instant.parse("2026-03-14T03:00:00Z");
    private static final RunbookEnd OFF = new RunbookEnd(
            "End_Off",
            "It is off",
            Optional.of(Tone.good),
            Optional.of("x-up"),
            Optional.of("Start it again"),
            Optional.empty());
    private static final RunbookEnd OF_AN_EDITOR = new RunbookEnd(
            "End_Own", "Own end", Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
    private static final RunbookEnds ENDS = new RunbookEnds(List.of(
            new StartableRunbook("x-down", "Shut down", "", List.of(OFF, OF_AN_EDITOR), false, RunbookAction.NONE),
            new StartableRunbook("x-up", "Restart", "Brings it back.", List.of(), false, RunbookAction.NONE)));

    private static final RunFacts RUNNING = run(RunState.running, null, "", List.of());

    private static RunFacts run(RunState state, @Nullable String outcome, String ending, List<OutstandingItem> owed) {
        return new RunFacts(
                "4711",
                new RunbookVersion("x-down:1:1", "x-down", "Shut down", 1),
                "ovs",
                "",
                "olga",
                "power work",
                THEN,
                state == RunState.running ? null : THEN.plusSeconds(60),
                outcome,
                state == RunState.running ? null : ending,
                owed,
                state);
    }

    private static RunSummary over(RunState state, @Nullable String outcome, List<OutstandingItem> owed) {
        return RunSummary.of(run(state, outcome, "It is off", owed), List.of(), false, null, List.of(), ENDS, THEN);
    }

    private static DrainChart drain(String unit, String rows) {
        long begun = THEN.toEpochMilli();
        return new DrainChart(
                "flush",
                unit,
                5,
                2,
                THEN.plusSeconds(90),
                List.of(new long[] {begun, 5}, new long[] {begun + 40_000, 2}, new long[] {begun + 90_000, 2}),
                Json.readTree("the rows", rows.replace('\'', '"')),
                "");
    }

    private static TimelineSpan phase(String name, int from, @Nullable Integer to) {
        Instant ended = to == null ? null : THEN.plusSeconds(to);
        return new TimelineSpan("1", name, name, SpanKind.phase, THEN.plusSeconds(from), ended, 1, 1, false);
    }

    private static String atWork(DrainChart drain, TimelineSpan... spans) {
        return RunSummary.of(RUNNING, List.of(), false, drain, List.of(spans), ENDS, THEN.plusSeconds(98))
                .sentence();
    }

    @Test
    void namesTheActivePhaseAndTheDrainProgress() {
        String state = "on its way to the backend";
        List<DrainRow> rows = List.of(
                DrainRow.ofDisk("vpool1/5e1c", "ovs-e1", state, "root.raw of web01", OptionalLong.of(700 << 20)),
                DrainRow.ofDisk("vpool1/9b7d", "ovs-e1", state, "", OptionalLong.empty()));
        DrainChart drain = drain("volumes", Json.write(rows));

        assertThat(atWork(
                        drain,
                        new TimelineSpan("1", "a", "Look at nodes", SpanKind.step, THEN, THEN, 1, 1, false),
                        phase("Flush volumes", 0, null),
                        new TimelineSpan("2", "c", "Sample flush", SpanKind.step, THEN, null, 1, 1, false)))
                .isEqualTo(
                        "ovs: Flush volumes. 2 of 5 volumes left, root.raw of web01 and 1 more, up to 700 MiB in 1 of"
                                + " them; the last one finished 58 s ago.");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "services | [{'node': 'a'}, {'node': 'b'}] | ovs: waiting for 2 services on 2 nodes.",
                "services | [{'node': 'a'}, {'node': 'a'}] | ovs: waiting for 2 services on a.",
                "volumes | [{'node': 'a'}] | ovs: waiting for 2 volumes.",
                "nodes | [{'node': 'a'}, {'node': 'b'}] | ovs: waiting for 2 nodes.",
                "reasons | [] | ovs: Start."
            })
    void theHeadlineCountsWhatIsAwaited(String unit, String rows, String headline) {
        RunSummary summary = RunSummary.of(
                RUNNING, List.of(), false, drain(unit, rows), List.of(phase("Start", 0, null)), ENDS, THEN);

        assertThat(summary.headline()).isEqualTo(headline);
        assertThat(summary.needsAttention()).isFalse();
    }

    @Test
    void saysThatAStepWaitsForItsTurnUnlessAPersonIsNeeded() {
        List<TimelineSpan> preflight = List.of(phase("Survey", 0, null));

        assertThat(RunSummary.of(RUNNING, List.of(), false, null, preflight, ENDS, THEN)
                        .waitingForWorker()
                        .sentence())
                .isEqualTo("ovs: Survey. A step is queued, because all workers are busy.");
        RunSummary broken = RunSummary.of(RUNNING, List.of(), true, null, preflight, ENDS, THEN);
        assertThat(broken.waitingForWorker()).isEqualTo(broken);
    }

    @Test
    void readsDrainRowsStoredByAnEarlierRelease() {
        assertThat(atWork(drain("virtual machines", "[{'what': 'db7'}, {'what': 'web1'}]"), phase("Stop", 0, null)))
                .isEqualTo("ovs: Stop. 2 of 5 virtual machines left, db7 and web1; the last one finished 58 s ago.");
    }

    @Test
    void ignoresTheUnfinishedDrainOfAnEarlierPhase() {
        assertThat(atWork(drain("volumes", "[]"), phase("Flush volumes", 0, 95), phase("Power off nodes", 95, null)))
                .isEqualTo("ovs: Power off nodes.");
    }

    @Test
    void showsNoAmountForDrainsOfReasonsOrDoubts() {
        assertThat(atWork(drain("reasons", "[]"), phase("Leave", 0, null))).isEqualTo("ovs: Leave.");
        assertThat(atWork(drain("doubts", "[]"), phase("Leave", 0, null))).isEqualTo("ovs: Leave.");
    }

    @Test
    void ranksBrokenStepsOverQuestionsOverWork() {
        List<OpenTask> tasks =
                List.of(new OpenTask("t", "1", "Task_A", "Approve plan", THEN, null, List.of("operator")));

        assertThat(RunSummary.of(RUNNING, tasks, false, null, List.of(), ENDS, THEN)
                        .sentence())
                .isEqualTo("ovs: Approve plan is waiting for an answer.");
        assertThat(RunSummary.of(RUNNING, tasks, true, null, List.of(), ENDS, THEN)
                        .tone())
                .isEqualTo(Tone.bad);
    }

    @Test
    void tellsHowItEndedAndWhatMakesSenseNext() {
        StartButton button = new StartButton("Start it again", "Brings it back.", "x-up", "", "/runs/4711/next");
        ClusterView unchecked =
                new ClusterView(null, false, null, false, null, button, List.of(), List.of(), List.of());

        RunSummary answer = after(unchecked, true);

        assertThat(answer.tone()).isEqualTo(Tone.good);
        assertThat(answer.sentence()).isEqualTo("ovs: It is off.").isEqualTo(answer.headline());
        assertThat(answer.next()).isEqualTo(new NextRunbook("x-up", "Start it again", "Brings it back."));
    }

    private static RunSummary after(ClusterView cluster, boolean leavesWork) {
        return over(RunState.ended, "End_Off", List.of())
                .withClusterState(
                        run(RunState.ended, "End_Off", "It is off", List.of()), cluster, Optional.empty(), leavesWork);
    }

    private static ClusterView left(CheckStatus status, Caution... cautions) {
        CheckResult result = CheckResult.of("OSDs", "ovs", status, "5 of 5 OSDs are down");
        ShownState state = ShownState.of(new ClusterState("ovs", "status", THEN, List.of(result)));
        return new ClusterView(state, true, null, false, null, null, List.of(), List.of(cautions), List.of());
    }

    @Test
    void theStateIsTheHeadlineAndTheSentenceStillTellsTheEnd() {
        RunSummary answer = after(left(CheckStatus.CRITICAL), true);

        assertThat(answer.headline()).isEqualTo("ovs is down: 5 of 5 OSDs are down.");
        assertThat(answer.sentence()).isEqualTo("ovs: It is off.");
        assertThat(answer.tone()).isEqualTo(Tone.good);
    }

    @Test
    void aRunThatShouldHaveBroughtAllBackIsNotPlainlyDoneWhileAProblemStays() {
        assertThat(after(left(CheckStatus.WARNING), false).tone()).isEqualTo(Tone.remarks);
        assertThat(after(left(CheckStatus.OK), false).tone()).isEqualTo(Tone.good);
    }

    @Test
    void neverAdvisesNothingBesideAnOpenWarning() {
        Caution ports = Caution.warning("ovs", "n3", "gab", "Close the GAB ports of n3 before it reboots.");

        assertThat(after(left(CheckStatus.OK), true).todo().text()).isEqualTo("No action needed.");
        assertThat(after(left(CheckStatus.OK, ports), true).todo().text())
                .isEqualTo("Read the warning before you work on this cluster.");
    }

    @Test
    void aWarningAboutARebootIsNoConditionForTheRejoin() {
        Caution ports = Caution.warning("ovs", "n3", "gab", "Close the GAB ports of n3 before it reboots.");
        StartButton back = new StartButton("Bring n3 back", "", "x-up", "n3", "/runs/4711/next");
        ClusterView cluster =
                new ClusterView(null, false, null, false, null, back, List.of(), List.of(ports), List.of());

        assertThat(after(cluster, true).todo().text()).isEqualTo("When your work is done:");
    }

    @Test
    void unflushedDataNeedsNoActionOnceItsWarningIsOver() {
        List<OutstandingItem> owed = List.of(new OutstandingItem(OutstandingKind.UNFLUSHED, 1, List.of("db01.raw")));
        Caution over = new Caution("ovs", "e1", "unflushed", Caution.Kind.WARNING, "Keep its disks.", THEN);

        RunSummary answer = over(RunState.ended, "End_Off", owed)
                .withClusterState(
                        run(RunState.ended, "End_Off", "It is off", owed),
                        left(CheckStatus.OK, over),
                        Optional.empty(),
                        true);

        assertThat(answer.todo().text()).contains("no longer applies").doesNotContain("db01.raw");
    }

    @Test
    void aBlockedPlanNamesWhatCannotBeDoneAndTheNodeThatIsOff() {
        assertThat(PlanVerdict.blockedHeadline(Optional.of("Stop ce-2"), "", "ce-1"))
                .isEqualTo("Cannot stop ce-2 while ce-1 is off.");
        assertThat(PlanVerdict.blockedHeadline(Optional.empty(), "Patch on db/db-1", null))
                .isEqualTo("Patch on db/db-1 is blocked.");
    }

    @Test
    void aGoodEndThatOwesSomethingHasRemarks() {
        assertThat(over(
                                RunState.ended,
                                "End_Off",
                                List.of(new OutstandingItem(OutstandingKind.UNFLUSHED, 3, List.of())))
                        .tone())
                .isEqualTo(Tone.remarks);
    }

    @Test
    void anEndIsGoodOnlyIfTheDiagramMarksItGood() {
        assertThat(over(RunState.ended, "End_Own", List.of()).tone()).isEqualTo(Tone.over);
        assertThat(over(RunState.ended, "End_OfAnOldVersion", List.of()).tone()).isEqualTo(Tone.over);
        assertThat(over(RunState.deleted, null, List.of()).tone()).isEqualTo(Tone.bad);
    }
}
