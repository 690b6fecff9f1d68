package io.quiesce.scenario.openvstorage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.core.command.CommandLine;
import io.quiesce.core.command.Target;
import io.quiesce.scenario.LabHosts;
import io.quiesce.scenario.Run;
import io.quiesce.scenario.ScenarioIT;
import io.quiesce.stacks.openvstorage.vms.DomainState;
import io.quiesce.stacks.openvstorage.vms.GuestDisk;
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
                    .isInstanceOfSatisfying(
                            MachineStart.LibvirtRefused.class,
                            refused -> assertThat(refused.said())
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

        assertThat(machines.list(node).orElseThrow().machines())
                .filteredOn(guest -> guest.name().equals("files01"))
                .flatMap(guest -> guest.disks().orElseThrow())
                .map(GuestDisk::source)
                .containsExactly("/mnt/vpool1/files01-root.raw", "/mnt/vpool2/files01-data.raw");
    }

    @Test
    void aBackingFileBehindASymbolicLinkIsListed() {
        String definition = """
                <domain><name>spare</name><devices><disk type='file' device='disk'><source file='/tmp/spare.qcow2' index='1'/>
                <backingStore type='file'><source file='/tmp/base.raw'/></backingStore></disk></devices></domain>""";
        byHand(
                "ovs-m2",
                "ln -s /mnt/vpool1/web01-root.raw /tmp/base.raw; echo %s | virsh define /dev/stdin"
                        .formatted(CommandLine.quote(definition)));

        assertThat(new VirtualMachines(wire)
                        .list(new Target(LabHosts.CLUSTER, "ovs-m2"))
                        .orElseThrow()
                        .machines())
                .filteredOn(guest -> guest.name().equals("spare"))
                .flatMap(guest -> guest.disks().orElseThrow())
                .contains(new GuestDisk("/mnt/vpool1/web01-root.raw", GuestDisk.Access.BACKING, ""));
    }

    @Test
    void aRestartHoldsAGuestThatWasDefinedAnewUntilTheOldDefinitionIsGone() {
        // with autostart, its node would not even be powered on
        byHand("ovs-e1", "virsh autostart --disable web01");
        String definition = byHand("ovs-e1", "virsh dumpxml web01").replaceFirst("<uuid>.*</uuid>", "");
        Run stop =
                start("open-vstorage-stop-server", Map.of("cluster", cluster(), "node", "ovs-e1", "reason", "repair"));
        stop.approve();
        assertThat(stop.end()).isEqualTo("End_ServerIsOff");
        byHand(
                "ovs-m1",
                "echo %s | virsh define /dev/stdin; virsh start web01".formatted(CommandLine.quote(definition)));

        Run restart = start("open-vstorage-restart", Map.of("cluster", cluster(), "reason", "repaired"));
        restart.approve();
        restart.awaitTask("Task_ResolveFailure");
        assertThat(byHand("ovs-e1", "virsh domstate web01; virsh undefine web01"))
                .startsWith("shut off");
        restart.decide("operator", "Task_ResolveFailure", "retry");

        assertThat(restart.end()).isEqualTo("End_EnvironmentIsBack");
        assertThat(hosts.effects("vm runs twice")).isEmpty();
    }
}
