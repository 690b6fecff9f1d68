package io.quiesce.story.vxvm;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.stacks.vxvm.plan.RemainingCode;
import io.quiesce.steps.support.StepFailureReason;
import io.quiesce.story.SeriesStory;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedVxvm;
import io.quiesce.support.Part;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each volume is mirrored over disks that the two nodes export (Flexible Storage Sharing). */
@Tag(Part.STORIES)
class MirrorStoriesIT extends SeriesStory<ScriptedVxvm> {

    private static final Map<String, Object> NODE = Map.of("node", "vb-2");
    private static final String MIRROR = "datadg/datavol-vb-2";

    MirrorStoriesIT() {
        super(ScriptedVxvm::new);
    }

    @BeforeEach
    void exportDisks() {
        hosts.disks().exportByNodes(Duration.ofMinutes(2));
    }

    @Test
    void aSeriesWaitsForTheMirrorsOfOneNodeBeforeTheNextLeaves() {
        StoryRun run = start("vxvm-rolling-reboot").approve();

        run.until("the second node", () -> hosts.changes("unmount").contains("vb-1"));

        assertThat(hosts.disks().current()).containsExactly("vb-1", "vb-2");
        run.endsAt(DONE);
        assertThat(hosts.disks().current()).containsExactly("vb-1", "vb-2");
    }

    @Test
    void aRejoinWaitsForTheMirrorsAndTheLastOneNeverLeaves() {
        start("vxvm-clean-leave", NODE).approve().endsAt("End_NodeHasLeftCleanly");
        hosts.disks().fail("vb-2");
        StoryRun rejoin = start("vxvm-rejoin", NODE).approve();

        rejoin.waitsFor("recovery", MIRROR);
        rejoin.asks("Task_DecideLongRecovery").answer("abandon");
        rejoin.endsAt("End_ResyncIsUnfinished");

        start("vxvm-clean-leave", Map.of("node", "vb-1")).findings().assertBlocks(RemainingCode.LAST_MIRROR, "vb-1");
    }

    @Test
    void aNodeStaysIfTheOtherMirrorFailsDuringItsDrain() {
        hosts.fault("vb-2", Fault.JOURNAL_HELD);
        StoryRun run = start("vxvm-reboot-node", NODE).approve();
        run.waitsFor("volumes", "dd");

        hosts.disks().fail("vb-1");
        hosts.fix("vb-2", Fault.JOURNAL_HELD);

        StoryRun.Question question = run.failsAt("Task_UnmountFileSystems").because(StepFailureReason.CANNOT_SPARE);
        assertThat(hosts.changes()).containsExactly("halt batch");

        hosts.disks().repair("vb-1");
        question.answer("retry");
        run.endsAt("End_NodeIsBack");
    }

    @Test
    void aSeriesStopsIfMirrorsGoWithANodeWhoseDisksLookedShared() {
        hosts.disks().hideExports();
        StoryRun run = start("vxvm-rolling-reboot").approve();

        child(run, "vb-2").failsAt("Task_CloseGabPorts").because(StepFailureReason.CANNOT_SPARE);

        assertThat(hosts.changes("leave")).containsExactly("vb-2");
        assertThat(hosts.changes("reboot")).isEmpty();
    }
}
