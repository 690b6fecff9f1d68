package io.quiesce.scenario.openvstorage;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.FanOut;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.VPool;
import io.quiesce.inventory.yaml.InventoryFile;
import io.quiesce.lab.Lab;
import io.quiesce.lab.LabOptions;
import io.quiesce.remote.ssh.SshCommandRunner;
import io.quiesce.remote.ssh.SshSettings;
import io.quiesce.scenario.FarNodes;
import io.quiesce.scenario.LabHosts;
import io.quiesce.stacks.openvstorage.health.NodeAnswers;
import io.quiesce.stacks.openvstorage.health.NodeExaminer;
import io.quiesce.stacks.openvstorage.node.MountStatus;
import io.quiesce.stacks.openvstorage.volumes.VPoolProbe;
import io.quiesce.stacks.openvstorage.volumes.VPoolProbeOutcome;
import io.quiesce.support.Part;
import io.quiesce.support.Stacks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A health check sends all commands for a node over one session. {@code HealthCheckBench} measures the time. */
@Tag(Part.LAB)
class OneSessionPerNodeIT {

    @TempDir
    Path directory;

    private final ExecutorService threads = Executors.newFixedThreadPool(16);
    private Lab lab;
    private FarNodes nodes;

    @BeforeEach
    void start() throws IOException {
        lab = Lab.start(directory.resolve("lab"), new LabOptions(0.05));
        nodes = new FarNodes(lab.directory(), Files.createDirectory(directory.resolve("far")), Duration.ZERO);
    }

    @AfterEach
    void stop() throws IOException {
        threads.shutdownNow();
        nodes.close();
        lab.close();
    }

    @Test
    void aLookAndTheProbesOpenOneConnectionToEachOfSevenNodes() {
        Inventory inventory = InventoryFile.read(nodes.inventory(), Stacks.KNOWN);
        Cluster cluster = inventory.require(LabHosts.CLUSTER);
        List<Target> targets = cluster.nodes().stream()
                .map(node -> new Target(cluster.name(), node.name()))
                .toList();
        FanOut fanOut = new FanOut(threads, 16);
        try (SshCommandRunner runner = new SshCommandRunner(inventory, SshSettings.DEFAULTS)) {
            NodeExaminer look = new NodeExaminer(runner, Clock.systemUTC());
            VPoolProbe probe = new VPoolProbe(runner);

            Map<Target, NodeAnswers> looks = fanOut.runOnEach(targets, target -> look.probe(target, cluster.vpools()));
            Map<Target, List<Reading<VPoolProbeOutcome>>> probes = fanOut.runOnEach(
                    targets,
                    target -> mountedVPools(cluster, looks.get(target)).stream()
                            .map(vpool -> probe.probe(target, vpool, "it"))
                            .toList());

            assertThat(looks.values())
                    .allSatisfy(check -> assertThat(check.facts()).isPresent());
            assertThat(probes.values().stream().flatMap(List::stream))
                    .as("two vPools on five nodes")
                    .hasSize(10)
                    .containsOnly(new Reading.Read<>(new VPoolProbeOutcome.Works()));
        }
        assertThat(nodes.connections())
                .hasSize(7)
                .allSatisfy(
                        (node, connections) -> assertThat(connections).as(node).isEqualTo(1));
    }

    private static List<VPool> mountedVPools(Cluster cluster, NodeAnswers check) {
        return check.facts()
                .map(facts -> cluster.vpools().stream()
                        .filter(vpool -> facts.vpools().get(vpool.name()) == MountStatus.MOUNTED)
                        .toList())
                .orElse(List.of());
    }
}
