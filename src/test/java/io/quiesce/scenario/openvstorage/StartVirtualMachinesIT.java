package io.quiesce.scenario.openvstorage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.core.command.Target;
import io.quiesce.scenario.LabHosts;
import io.quiesce.scenario.ScenarioIT;
import io.quiesce.stacks.openvstorage.vms.DomainState;
import io.quiesce.stacks.openvstorage.vms.MachineStart;
import io.quiesce.stacks.openvstorage.vms.VirtualMachines;
import io.quiesce.support.Part;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The script that starts a guest, in a real shell. The decisions are in {@code RestartStoriesIT}. */
@Tag(Part.LAB)
class StartVirtualMachinesIT extends ScenarioIT {

    private static final Duration PATIENCE = Duration.ofSeconds(30);

    @Test
    void libvirtOfBothErasIsUnderstood() {
        byHand("ovs-e1", "virsh destroy web01; virsh suspend files01");
        byHand("ovs-e2", "virsh destroy web02");
        VirtualMachines machines = new VirtualMachines(wire);
        Target upstart = new Target(LabHosts.CLUSTER, "ovs-e1");
        Target systemd = new Target(LabHosts.CLUSTER, "ovs-e2");
        hosts.fault("ovs-e1", "vpool-not-mounted", Map.of("vpool", "vpool1"));
        hosts.fault("ovs-e2", "vpool-not-mounted", Map.of("vpool", "vpool2"));

        for (Map.Entry<Target, String> each :
                Map.of(upstart, "web01", systemd, "web02").entrySet()) {
            assertThat(machines.start(each.getKey(), each.getValue()).asOptional())
                    .get()
                    .isInstanceOfSatisfying(MachineStart.LibvirtRefused.class, refused -> assertThat(refused.said())
                            .contains("Failed to start domain", "No such file or directory"));
            assertThat(machines.start(each.getKey(), "nosuch").asOptional()).contains(new MachineStart.MachineGone());
        }
        hosts.fix("ovs-e2", "vpool-not-mounted");
        await().atMost(PATIENCE)
                .until(() -> byHand("ovs-e2", "mountpoint /mnt/vpool2").contains("is a mountpoint"));

        assertThat(machines.start(systemd, "web02").asOptional()).contains(new MachineStart.MachineStarted());
        assertThat(byHand("ovs-e2", "virsh domstate web02")).startsWith("running");
        assertThat(machines.start(new Target(LabHosts.CLUSTER, "ovs-m1"), "db01")
                        .asOptional())
                .contains(new MachineStart.AlreadyRunning());
        assertThat(machines.start(upstart, "files01").asOptional())
                .contains(new MachineStart.NotOff(DomainState.PAUSED));
    }

    @Test
    void theDisksOfAGuestAreListedWhileTheirVPoolHangs() {
        hosts.fault("ovs-e1", "hung-fuse", Map.of("vpool", "vpool1"));
        VirtualMachines machines = new VirtualMachines(wire);
        Target node = new Target(LabHosts.CLUSTER, "ovs-e1");

        assertThat(machines.disks(node, "files01").orElseThrow())
                .containsExactly("/mnt/vpool1/files01-root.raw", "/mnt/vpool2/files01-data.raw");
        assertThat(machines.disks(node, "nosuch").asOptional()).isEmpty();
    }
}
