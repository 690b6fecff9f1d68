package io.quiesce.scenario.openvstorage;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.scenario.LabHosts;
import io.quiesce.scenario.Run;
import io.quiesce.scenario.ScenarioIT;
import io.quiesce.support.Part;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Nodes of Open vStorage are patched and rebooted in the lab, with real shells and connections. */
@Tag(Part.LAB)
class RollingRebootIT extends ScenarioIT {

    /** The extra node ovs-e2 runs systemd, and the master ovs-m2 upstart. */
    @Test
    void oneApprovalPatchesAnExtraNodeAndThenAMaster() {
        Run run = start(
                "open-vstorage-rolling-reboot",
                Map.of(
                        "cluster",
                        LabHosts.CLUSTER,
                        "reason",
                        "patch day",
                        "onlyNodes",
                        "ovs-m2, ovs-e2",
                        "patch",
                        true,
                        "onlyIfNeeded",
                        true));

        run.approve();

        assertThat(run.end()).as(String.join("\n", notes(run))).isEqualTo("End_NodesAreRebooted");
        assertThat(hosts.objectsOf("reboot requested")).containsExactly("ovs-e2", "ovs-m2");
        assertThat(hosts.objectsOf("vm stopped")).containsExactly("web02", "mail01");
        Map.of("ovs-e2", "web02", "ovs-m2", "mail01")
                .forEach((node, guest) -> assertThat(
                                byHand(node, "uname -r; virsh list --name").strip())
                        .isEqualTo("3.13.0-72-generic\n" + guest));
    }
}
