package io.quiesce.scenario.vxvm;

import static io.quiesce.scenario.ShownFindings.ANY;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.scenario.LabHosts;
import io.quiesce.scenario.Run;
import io.quiesce.scenario.ShownFindings;
import io.quiesce.stacks.vxvm.plan.LeaveCode;
import io.quiesce.stacks.vxvm.plan.OpenVolumeCode;
import io.quiesce.stacks.vxvm.vcs.VcsCode;
import io.quiesce.support.Part;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node leaves a VxVM cluster cleanly, proved from both sides, and comes back with all that was taken from it. */
@Tag(Part.LAB)
class LeaveIT extends VxScenarioIT {

    @Test
    void aSlaveLeavesAndComesBackWithItsGroupsAndApplications() {
        hosts.fault("vx-1", "frozen-system", Map.of());
        hosts.fault("vx-3", "disabled-private-group", Map.of());
        hosts.fault("vx-3", "nodestate-without-reason", Map.of());
        Run leave = start(LEAVE, variablesFor("vx-3"));
        assertThat(leave.shown("Task_ApprovePlan", "planView").toString())
                .contains("You accept this", "(oracle, user oracle)");
        // the run stops oracle and collectord itself
        ShownFindings.of(leave)
                .assertLacks(OpenVolumeCode.USED_BY_PROGRAMS)
                .assertHas(VcsCode.SWITCHED_TO, "vx-2")
                .assertHas(LeaveCode.GAB_PORTS_STAY_OPEN, ANY);
        assertThat(hosts.effects()).isEmpty();

        leave.approve();

        assertEnd(leave, "End_NodeHasLeftCleanly");
        assertThat(happened("left cluster")).containsExactly("vx-3");
        assertThat(happened("application stopped")).contains("collector");
        assertThat(hosts.effects("forced unmount")).isEmpty();
        assertThat(hosts.effects("resync begun")).isEmpty();
        assertThat(hosts.off()).isEmpty();
        assertThat(notes(leave)).anySatisfy(note -> assertThat(note).contains("all 5 volumes of 3 shared disk groups"));

        Run rejoin = rejoining("vx-3");

        assertEnd(rejoin, "End_NodeIsBack");
        assertThat(happened("joined cluster")).containsExactly("vx-3");
        assertThat(happened("application started")).contains("collector");
        assertThat(happened("group online").toString()).contains("oradb", "ora_mnt", "web_mnt");
        assertThat(notes(rejoin))
                .anySatisfy(note ->
                        assertThat(note).contains("vx-3 has its services back", "service group oradb", "collector"));
    }

    @Test
    void theMasterLeavesDespiteALostAnswerAndComesBackWithoutVcsRunning() {
        hosts.fault("vx-1", "engine-shutdown", Map.of("value", "PromptLocal"));
        hosts.fault("vx-1", "drops-line", Map.of("match", "-offline cvm", "when", "during"));
        // keeps the group stopping long enough for a second request to be possible
        hosts.fault("vx-1", "volume-reopened", Map.of("volume", "rawdg/rawvol", "when", "leave"));
        Run leave = start(LEAVE, variablesFor("vx-1"));
        ShownFindings.of(leave).assertHas(VcsCode.ENGINE_SHUTDOWN_PROMPTS, "PromptLocal");

        leave.approve();
        awaitSample(leave, "leave", "rawdg/rawvol is open");
        hosts.fix("vx-1", "volume-reopened");

        assertEnd(leave, "End_NodeHasLeftCleanly");
        assertAskedOnce("vx-1");
        assertThat(hosts.effects("forced unmount")).isEmpty();
        assertThat(sent("hastop")).isZero();
        assertThat(happenedOn("vx-1", "primary moved")).isEmpty();

        hosts.fix("vx-1", "engine-shutdown");
        byHand("vx-1", "hastop -local");
        awaitEffect("engine stopped");
        for (String unusualOutput : List.of("wording", "nodestate-layout", "vxtask-unsupported")) {
            hosts.nodes().forEach(node -> hosts.fault(node, unusualOutput, Map.of()));
        }
        Run rejoin = start(REJOIN, variablesFor("vx-1"));
        assertThat(rejoin.shown("Task_ApprovePlan", "planView").asText())
                .contains(
                        "become CFS primary of /oradata again",
                        "bring the service group web_mnt online",
                        "start collector");

        rejoin.approve();

        assertEnd(rejoin, "End_NodeIsBack");
        assertThat(happened("engine started")).containsExactly("vx-1");
        assertThat(happened("join begun")).containsExactly("vx-1");
        assertThat(happenedOn("vx-1", "mounted")).containsExactlyInAnyOrder("/oradata", "/oraarch", "/weblogs");
        assertThat(happenedOn("vx-1", "application started")).containsExactly("collector");
        assertThat(happenedOn("vx-1", "primary moved")).containsExactlyInAnyOrder("/oradata", "/oraarch", "/weblogs");
        assertThat(happened("master moved")).as("the role stays where it is").containsExactly("vx-2");
        assertThat(hosts.effects("resync begun")).isEmpty();
    }

    private List<String> happenedOn(String node, String effect) {
        return hosts.effects(effect).stream()
                .filter(one -> one.node().equals(node))
                .map(LabHosts.Effect::object)
                .toList();
    }
}
