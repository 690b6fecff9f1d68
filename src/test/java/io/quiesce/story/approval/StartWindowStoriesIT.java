package io.quiesce.story.approval;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.run.lock.Holds;
import io.quiesce.run.row.RunRow;
import io.quiesce.run.series.TurnState;
import io.quiesce.scenario.Run;
import io.quiesce.steps.children.SeriesFailureReason;
import io.quiesce.story.SeriesStory;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.ScriptedCeph;
import io.quiesce.support.Part;
import java.time.Duration;
import java.time.LocalDate;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/** A run or a turn waits for a passing condition until it may no longer begin. */
@Tag(Part.STORIES)
class StartWindowStoriesIT extends SeriesStory<ScriptedCeph> {

    private static final String SERIES = "ceph-rolling-reboot";

    @Autowired
    private Holds holds;

    StartWindowStoriesIT() {
        super(ScriptedCeph::new);
    }

    private String inMinutes(int minutes) {
        return hosts.timeOn("ce-1").plus(Duration.ofMinutes(minutes)).toString();
    }

    private void becomeBusy() {
        hosts.answer("may-stop", 2, "1 PG is peering or merging.\nobject: peering PGs\nwait: yes");
    }

    private void calmDownAfter(int minutes) {
        IntStream.range(0, minutes).forEach(any -> time.pass(Duration.ofMinutes(1)));
        hosts.fix("may-stop");
    }

    /** Returns a series whose first turn waits. */
    private StoryRun busySeries(Map<String, Object> options) {
        StoryRun run = start(SERIES, Run.with(options, "onlyNodes", "ce-1, ce-2"));
        run.asks("Task_ApprovePlan");
        becomeBusy();
        child(run.approve(), "ce-1");
        return run;
    }

    @Test
    void noTurnBeginsAfterTheLatestStart() {
        StoryRun run = busySeries(Map.of("notAfter", inMinutes(5)));

        calmDownAfter(6);

        run.endsAt(LEFT);
        assertThat(hosts.changes()).isEmpty();
        assertThat(states(run)).containsExactly(TurnState.WAITING, TurnState.WAITING);
        assertThat(run.decisions()).containsExactly("operator approve");
    }

    @Test
    void noTurnBeginsOnceTheSeriesIsPaused() {
        StoryRun run = busySeries(Map.of());

        assertThat(control.pause(run.id(), "olga")).isEmpty();
        calmDownAfter(1);

        StoryRun.Question resume = run.asks("Task_ResumeSeries");
        assertThat(hosts.changes()).isEmpty();
        resume.answer("resume");
        run.endsAt(DONE);
        assertThat(hosts.changes("reboot")).containsExactly("ce-1", "ce-2");
    }

    @Test
    void noTurnBeginsOnAClusterThatIsPutOnHold() {
        StoryRun run = busySeries(Map.of());

        holds.place("ceph", LocalDate.of(2100, 1, 1), "year end", "admin");
        try {
            calmDownAfter(1);

            run.asks("Task_ResolveFailure").because(SeriesFailureReason.CHILD_NOT_STARTED);
            assertThat(hosts.changes()).isEmpty();
        } finally {
            holds.lift("ceph", "over", "admin");
        }
    }

    @Test
    void aTurnThatHasBegunFinishes() {
        hosts.duringPatch(this::becomeBusy);
        StoryRun run = start(SERIES, Map.of("onlyNodes", "ce-1, ce-2", "patch", true, "notAfter", inMinutes(5)))
                .approve();
        run.until("the patch", () -> !hosts.changes("patch").isEmpty());

        calmDownAfter(6);

        run.endsAt(LEFT);
        assertThat(hosts.changes("reboot")).containsExactly("ce-1");
    }

    @Test
    void aSingleRunMakesNoFirstChangeAfterItsLatestStart() {
        StoryRun run = start(
                        "ceph-reboot-host", Map.of("node", "ce-3", "notBefore", inMinutes(1), "notAfter", inMinutes(5)))
                .approve();
        // the checks at its time pass, and the cluster is busy at the drain
        time.runWhatIsDue();
        time.before("Task_AskIfRebootIsDue", this::becomeBusy);

        calmDownAfter(6);

        run.endsAt(RunRow.MISSED);
        assertThat(hosts.changes()).isEmpty();
        assertThat(run.openChanges()).isEmpty();
    }
}
