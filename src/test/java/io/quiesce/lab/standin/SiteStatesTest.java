package io.quiesce.lab.standin;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.Target;
import io.quiesce.inventory.VPool;
import io.quiesce.stacks.openvstorage.node.ExpectedServices;
import io.quiesce.stacks.openvstorage.node.FrameworkConfiguration;
import io.quiesce.stacks.openvstorage.node.NodeFacts;
import io.quiesce.stacks.openvstorage.node.NodeProbe;
import io.quiesce.stacks.openvstorage.vms.VirtualMachine;
import io.quiesce.stacks.openvstorage.vms.VirtualMachines;
import io.quiesce.stacks.openvstorage.volumes.EdgeClient;
import io.quiesce.stacks.openvstorage.volumes.VPoolAccess;
import io.quiesce.stacks.openvstorage.volumes.VolumeReport;
import io.quiesce.stacks.openvstorage.volumes.Volumes;
import io.quiesce.support.Part;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** States of real Open vStorage sites, as the lab prints them and the probes read them. */
@Tag(Part.LAB)
class SiteStatesTest {

    private static final Target E1 = new Target("ovs-lab-systemd", "os-e1");

    @TempDir
    static Path directory;

    private final SimulatedCluster lab = SimulatedCluster.ovsLabSystemd(directory.resolve("lab"));

    @Test
    void aNodeWithoutAlbaAndWithADeadScrubProxyRunsAllThatItNeeds() {
        lab.faults("os-e1", "{\"vpool-without-alba\": {}, \"scrub-proxy-left\": {}}");

        NodeFacts facts =
                new NodeProbe(lab.runner(), Clock.systemUTC()).read(E1).orElseThrow();

        assertThat(lab.output("os-e1", "systemctl list-unit-files"))
                .contains("_scrub.service")
                .doesNotContain("albaproxy_vpool1");
        assertThat(ExpectedServices.listFor(facts, List.of("vpool1"), Set.of(), FrameworkConfiguration.UNKNOWN))
                .contains("ovs-volumedriver_vpool1")
                .allMatch(facts::runs);
    }

    @Test
    void libvirtForgetsATransientGuestWhenItStops() {
        lab.faults("os-e1", "{\"transient-vm\": {\"vm\": \"wiki01\"}}");
        VirtualMachines machines = new VirtualMachines(lab.runner());
        assertThat(lab.output("os-e1", "virsh dominfo wiki01")).contains("Persistent:     no");

        lab.on("os-e1", "virsh destroy wiki01");

        assertThat(machines.list(E1).orElseThrow().machines())
                .map(VirtualMachine::name)
                .containsExactly("test01");
    }

    @Test
    void aRecentVolumedriverListsItsClients() {
        lab.faults("os-e1", "{\"edge-client\": {}}");
        String config = "arakoon://config/ovs/vpools/d1f0b7a2-5c3e-4d7a-9b0e-6a7c1f2e3d40/hosts/{storagedriver}/config"
                + "?ini=%2Fopt%2FOpenvStorage%2Fconfig%2Farakoon_cacc.ini";
        VPoolAccess access = VPoolAccess.of(new VPool("vpool1", "/mnt/vpool1", config), "Sf5mOj7UwPr2eZaD");

        VolumeReport report =
                new Volumes(lab.runner()).list(E1, List.of(access)).orElseThrow();

        assertThat(report.tooOld()).isEmpty();
        assertThat(report.clients()).map(EdgeClient::address).containsExactly("192.0.2.80", "192.0.2.80");
    }
}
