package io.quiesce.story.vxvm;

import static io.quiesce.core.facts.ClusterState.Service.DEGRADED;
import static io.quiesce.core.facts.ClusterState.Service.SERVES_DATA;
import static io.quiesce.core.facts.ClusterState.Service.SERVES_NO_DATA;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.facts.Caution;
import io.quiesce.core.facts.CheckResult;
import io.quiesce.core.facts.ClusterState;
import io.quiesce.core.facts.Remedy;
import io.quiesce.stacks.vxvm.plan.LeaveCode;
import io.quiesce.story.StatusStory;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedVxvm;
import io.quiesce.support.Part;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The state of a CVM cluster, and the warning about GAB ports. */
@Tag(Part.STORIES)
class VxvmStatusStoriesIT extends StatusStory<ScriptedVxvm> {

    VxvmStatusStoriesIT() {
        super(ScriptedVxvm::new);
    }

    @Test
    void theGabWarningLastsFromThePlanUntilThePortsAreClosed() {
        hosts.fault("vb-2", Fault.GAB_PORTS_OPEN);
        StoryRun leave = start("vxvm-clean-leave", Map.of("node", "vb-2"));
        leave.findings().assertHas(LeaveCode.GAB_PORTS_STAY_OPEN, "f");
        leave.approve().endsAt("End_NodeHasLeftCleanly");

        ClusterState state = after(leave);
        assertThat(state.service()).isEqualTo(DEGRADED);
        assertThat(cells(state))
                .containsExactly("vb-2: left the cluster", "vb-2: GAB ports open", "vb-2: batch stopped");
        assertThat(state.remedies()).startsWith(new Remedy("vxvm-rejoin", "vb-2"));
        assertThat(cautions.findOpen()).extracting(Caution::node).containsExactly("vb-2");

        hosts.fix("vb-2", Fault.GAB_PORTS_OPEN);
        assertThat(cells(checkNow())).containsExactly("vb-2: left the cluster", "vb-2: batch stopped");
        assertThat(cautions.findByRun(leave.id())).singleElement().matches(caution -> !caution.stillHolds());

        StoryRun rejoin = start("vxvm-rejoin", Map.of("node", "vb-2")).approve();
        rejoin.endsAt("End_NodeIsBack");
        assertThat(after(rejoin).service()).isEqualTo(SERVES_DATA);
    }

    @Test
    void aPulledPlugDegradesTheClusterAndOffersTheRejoin() {
        hosts.cutPower("vb-1");

        ClusterState state = checkNow();

        assertThat(state.service()).isEqualTo(DEGRADED);
        assertThat(cells(state)).containsExactly("vb-1: off");
        assertThat(state.remedies()).containsExactly(new Remedy("vxvm-rejoin", "vb-1"));

        hosts.cutPower("vb-2");
        assertThat(checkNow().service()).isEqualTo(SERVES_NO_DATA);
    }

    @Test
    void aNodeHasNotLeftSinceTheTimeWhenItWasOnlyDrained() {
        hosts.fault("vb-2", Fault.KERNEL_OPENER);
        StoryRun leave = start("vxvm-clean-leave", Map.of("node", "vb-2", "drainLimit", "PT1M"))
                .approve();
        leave.asks("Task_DecideLongDrain");
        assertThat(cells(checkNow())).contains("vb-2: being drained");
        time.pass(Duration.ofMinutes(2));

        hosts.fix("vb-2", Fault.KERNEL_OPENER);
        leave.endsAt("End_NodeHasLeftCleanly");

        ClusterState state = after(leave);
        CheckResult left = state.problems().get(0);
        assertThat(state.since(left)).isEqualTo(state.checkedAt());
        assertThat(left.sentence()).isEqualTo("vb-2 has left the cluster.");
    }

    @Test
    void aDeadMirrorDegradesTheCluster() {
        hosts.disks().fail("vb-1");
        assertThat(checkNow().service()).isEqualTo(DEGRADED);

        hosts.disks().repair("vb-1");
        assertThat(checkNow().service()).isEqualTo(SERVES_DATA);
    }
}
