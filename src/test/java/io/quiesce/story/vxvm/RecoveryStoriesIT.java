package io.quiesce.story.vxvm;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.stacks.vxvm.steps.state.VxvmFailureReason;
import io.quiesce.steps.support.StepFailureReason;
import io.quiesce.story.Story;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedVcs;
import io.quiesce.support.Part;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** After a crash of vb-2, a run watches the resynchronisation until the cluster is whole or a person ends the watch. */
@Tag(Part.STORIES)
class RecoveryStoriesIT extends Story<ScriptedVcs> {

    private static final String ASSESS = "vxvm-assess-recovery";
    private static final String LONG_RECOVERY = "Task_DecideLongRecovery";
    private static final String WHOLE = "End_ClusterIsWhole";
    private static final String ABANDONED = "End_AssessmentWasAbandoned";
    private static final String JOURNAL = "datadg/journal";

    RecoveryStoriesIT() {
        super(ScriptedVcs::new);
    }

    private StoryRun watching(Fault resync, String drainLimit) {
        hosts.fault("vb-1", resync);
        hosts.cutPower("vb-2");
        StoryRun run = start(ASSESS, Map.of("drainLimit", drainLimit));
        run.waitsFor("recovery", JOURNAL);
        return run;
    }

    @Test
    void aClusterThatIsWholeIsNotWatched() {
        StoryRun run = start(ASSESS);

        run.endsAt("End_NothingNeedsRecovery");

        assertThat(run.notes()).contains("No volume of vx needs recovery.");
        assertThat(run.lastSample("recovery")).isEmpty();
    }

    /** One large volume may take hours without being stuck. */
    @Test
    void aSlowResynchronisationIsNotCalledStuck() {
        StoryRun run = watching(Fault.SLOW_RESYNC, "PT3H");

        run.until("an hour's progress", () -> run.lastSample("recovery").matches(".*[6-9]\\.\\d % done.*"));

        assertThat(run.questions()).isEmpty();
        hosts.fix("vb-1", Fault.SLOW_RESYNC);
        run.endsAt(WHOLE);
    }

    @Test
    void aPersonDecidesWhetherToWaitOnWhenTheLimitIsOver() {
        StoryRun run = watching(Fault.SLOW_RESYNC, "PT10S");

        StoryRun.Question limit = run.asks(LONG_RECOVERY);
        assertThat(limit.shows("drain").toString()).contains(JOURNAL);
        limit.answer("wait");
        hosts.fix("vb-1", Fault.SLOW_RESYNC);

        run.endsAt(WHOLE);
    }

    @Test
    void aResynchronisationThatDoesNotMoveIsCalledStuck() {
        StoryRun run = watching(Fault.RESYNC, "PT3H");
        assertThat(run.lastSample("recovery")).as("without a task").contains("4096 blocks so far");

        StoryRun.Question stuck = run.asks(LONG_RECOVERY);
        assertThat(stuck.shows("drain").toString()).contains("\"why\":\"stuck\"");
        stuck.answer("abandon");

        run.endsAt(ABANDONED);
    }

    @Test
    void anAbortEndsTheWatchAndTouchesNothing() {
        StoryRun run = watching(Fault.RESYNC, "PT30M");

        run.abort();

        run.endsAt("End_AssessmentWasAborted");
        assertThat(run.notes()).contains("vb-1 is up").anyMatch(note -> note.startsWith("vb-2 is "));
        assertThat(hosts.changes()).isEmpty();
    }

    @Test
    void aPersonCanEndTheWatchIfTheClusterHasLeftTheInventory() {
        StoryRun run = watching(Fault.RESYNC, "PT30M");

        jdbc.sql("update lease set cluster = 'vx-old' where root_id = ?")
                .param(run.id())
                .update();

        run.failsAt("Task_SampleRecovery")
                .because(VxvmFailureReason.NOT_IN_INVENTORY)
                .answer("abandon");
        run.endsAt(ABANDONED);
    }

    @Test
    void aPersonIsAskedIfNoMemberAnswers() {
        hosts.nodes().forEach(node -> hosts.fault(node, Fault.UNREACHABLE));
        StoryRun first = start(ASSESS);
        first.failsAt("Task_SampleRecovery").answer("abandon");
        first.endsAt(ABANDONED);
        assertThat(first.notes()).noneMatch(note -> note.startsWith("No volume"));

        StoryRun second = start(ASSESS);
        StoryRun.Question failure = second.failsAt("Task_SampleRecovery").because(StepFailureReason.NO_ANSWER);
        assertThat(failure.shows("failure").toString()).contains("vb-1", "vb-2");
        hosts.nodes().forEach(node -> hosts.fix(node, Fault.UNREACHABLE));
        failure.answer("retry");

        second.endsAt(WHOLE);
    }
}
