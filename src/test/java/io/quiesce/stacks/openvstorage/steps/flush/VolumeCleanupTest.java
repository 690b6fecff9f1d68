package io.quiesce.stacks.openvstorage.steps.flush;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.ScriptedCommandRunner;
import io.quiesce.inventory.Cluster;
import io.quiesce.record.transcript.Origin;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.RunsInMemory;
import io.quiesce.stacks.openvstorage.node.OpenVStorage;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class VolumeCleanupTest {

    /** Quiesce was started with another inventory while the run waited for a person. */
    @Test
    void probeFilesMayBeLeftOnAVPoolThatLeftTheInventory() {
        Cluster withoutVPools = new Cluster("ovs", OpenVStorage.STACK, List.of(), List.of());
        Run cleanUp = new Run(
                new Origin("root", "work", "step", "operator"),
                Map.of(),
                0,
                Instant.EPOCH,
                new ScriptedCommandRunner(),
                RunsInMemory.BARE);

        assertThat(VolumeCleanup.removeProbeFilesAt("e1/vpool1", withoutVPools, cleanUp))
                .contains("e1/vpool1: test files may be left: the inventory has no vPool vpool1");
    }
}
