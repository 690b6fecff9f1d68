package io.quiesce.story.vxvm;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedVcs;
import io.quiesce.support.Part;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The stop of one node, and the rejoin of a node that is off. */
@Tag(Part.STORIES)
class StopNodeStoriesIT extends ThreeNodeStory {

    private static final String OFF = "End_NodeIsOff";

    @Test
    void closesThePortsBeforeThePowerOffAndTheRejoinSwitchesTheNodeOn() {
        StoryRun stop = plan("vxvm-stop-node", "vb-2").approve();
        stop.endsWithoutLossAt(OFF);

        assertThat(hosts.changes()).endsWith("leave vb-2", "stop-vcs vb-2", "stop-cfs vb-2", "shutdown vb-2");
        assertThat(hosts.nodesOf(ScriptedVcs.DATABASE)).containsExactly("vb-1");

        StoryRun rejoin = stop.next("vxvm-rejoin").approve();
        rejoin.endsWithoutLossAt(BACK);

        assertThat(hosts.changes()).containsSubsequence("power-on vb-2", "join vb-2", "mount vb-2", "start batch");
        assertThat(hosts.nodesOf(ScriptedVcs.DATABASE)).containsExactly("vb-2");
        assertThat(rejoin.openChanges()).isEmpty();
    }

    @Test
    void thePageOfALeaveOffersTheStopWhichOnlyDoesTheRest() {
        StoryRun leave = plan("vxvm-clean-leave", "vb-2").approve();
        leave.endsAt(LEFT);
        int before = hosts.changes().size();
        assertThat(leave.page("live").path("cluster").findValuesAsText("label"))
                .contains("Bring vb-2 back", "Stop vb-2");

        StoryRun stop = plan("vxvm-stop-node", "vb-2");
        stop.asks("Task_ApprovePlan");
        assertThat(stop.page("questions").toString())
                .doesNotContain("While vb-2 leaves")
                .contains("nobody aborts the run before the leave; the leave is clean");
        stop.approve().endsAt(OFF);

        assertThat(stop.page("live").path("cluster").findValuesAsText("label"))
                .contains("Bring vb-2 back")
                .doesNotContain("Stop vb-2");
        assertThat(hosts.changes().stream().skip(before))
                .containsExactly("stop-vcs vb-2", "stop-cfs vb-2", "shutdown vb-2");
        assertThat(bringBack("vb-2").openChanges()).isEmpty();
        assertThat(hosts.nodesOf(ScriptedVcs.DATABASE)).containsExactly("vb-2");
        assertThat(hosts.runs("batch")).isTrue();
    }

    @Test
    void aNodeWithAnOpenPortStaysOn() {
        hosts.fault("vb-2", Fault.CFS_DOES_NOT_STOP);
        StoryRun run = plan("vxvm-stop-node", "vb-2").approve();

        run.failsAt("Task_CloseGabPorts").refuses("operator", "skip").answer("abandon");
        run.endsAt("End_StopAbandoned");

        assertThat(hosts.off()).isEmpty();
    }

    @Test
    void theRejoinAsksForThePowerButtonIfTheBmcIsDead() {
        plan("vxvm-stop-node", "vb-3").approve().endsAt(OFF);

        hosts.fault("vb-3", Fault.BMC_DEAD);
        StoryRun run = plan("vxvm-rejoin", "vb-3").approve();
        run.failsAt("Task_SwitchOnHosts", "vb-3");

        hosts.switchOnByHand("vb-3");

        run.endsWithoutLossAt(BACK);
    }
}
