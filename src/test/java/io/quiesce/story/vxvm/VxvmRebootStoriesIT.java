package io.quiesce.story.vxvm;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.story.SeriesStory;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedVxvm;
import io.quiesce.support.Part;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Nodes without a cluster monitor are rebooted. */
@Tag(Part.STORIES)
class VxvmRebootStoriesIT extends SeriesStory<ScriptedVxvm> {

    VxvmRebootStoriesIT() {
        super(ScriptedVxvm::new);
    }

    @Test
    void aSeriesPatchesEachNodeAndPutsEverythingBack() {
        start("vxvm-rolling-reboot", Map.of("patch", true)).approve().endsAt(DONE);

        assertThat(hosts.changes())
                .containsExactly(
                        "halt batch",
                        "unmount vb-2",
                        "leave vb-2",
                        "stop-cfs vb-2",
                        "patch vb-2",
                        "reboot vb-2",
                        "join vb-2",
                        "mount vb-2",
                        "start batch",
                        "primary vb-2",
                        "unmount vb-1",
                        "master vb-2",
                        "leave vb-1",
                        "stop-cfs vb-1",
                        "patch vb-1",
                        "reboot vb-1",
                        "join vb-1",
                        "mount vb-1",
                        "primary vb-1");
    }

    @Test
    void aLeaveThatTheNodeRefusesCanBeAbandoned() {
        hosts.fault("vb-2", Fault.REFUSES_TO_LEAVE);
        hosts.fault("vb-2", Fault.JOURNAL_HELD);
        StoryRun run = start("vxvm-reboot-node", Map.of("node", "vb-2")).approve();
        run.force("Task_DecideLongDrain", "offline-anyway");

        run.failsAt("Task_LeaveCluster").refuses("operator", "skip").answer("abandon");
        run.asks("Task_DecidePutBack").answer("leave-as-is");

        run.endsAt("End_LeaveWasAbandoned");
        assertThat(hosts.changes()).containsExactly("halt batch", "unmount vb-2");
    }
}
