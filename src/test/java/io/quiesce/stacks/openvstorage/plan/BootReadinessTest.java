package io.quiesce.stacks.openvstorage.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.stacks.openvstorage.health.NodeBasics;
import io.quiesce.stacks.openvstorage.node.Fixtures;
import io.quiesce.stacks.openvstorage.node.MountStatus;
import io.quiesce.stacks.openvstorage.node.OpenVStorage;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class BootReadinessTest {

    private final Fixtures.NodeBuilder node = Fixtures.node("id");

    private NodeBasics basics(Map<String, MountStatus> disks) {
        return new NodeBasics(node.build(), Map.of(), disks);
    }

    @Test
    void aBackendNodeIsReadyOnceItsDisksAreMounted() {
        node.role(OpenVStorage.BACKEND);
        node.service("asd-watcher", "activating");
        node.service("alba-asd-1", "inactive");

        assertThat(BootReadiness.obstacleOfBackend("b1", basics(Map.of("d1", MountStatus.MOUNTED)), Set.of()))
                .isEmpty();
        assertThat(BootReadiness.stoppedAlbaServices(node.build())).containsExactly("alba-asd-1", "asd-watcher");
    }

    @Test
    void aBackendNodeWithADiskThatIsNotMountedIsNot() {
        NodeBasics basics =
                basics(Map.of("d1", MountStatus.MOUNTED, "d2", MountStatus.NOT_MOUNTED, "d3", MountStatus.STALE));

        assertThat(BootReadiness.obstacleOfBackend("b1", basics, Set.of()))
                .hasValueSatisfying(
                        missing -> assertThat(missing).contains("d2, d3").doesNotContain("d1"));
        assertThat(BootReadiness.obstacleOfBackend("b1", basics, Set.of("b1/disk d2", "b1/disk d3")))
                .as("disks that were dead before the shutdown")
                .isEmpty();
    }

    @Test
    void aMasterIsReadyWithOneArakoonProcess() {
        node.service("ovs-arakoon-config", "active");
        node.service("ovs-arakoon-ovsdb", "activating");
        node.service("ovs-watcher-framework", "activating");

        assertThat(BootReadiness.obstacleOfMaster(basics(Map.of()))).isEmpty();
    }

    @Test
    void aMasterWhoseArakoonIsDownIsNotAndSaysWhy() {
        node.service("ovs-arakoon-ovsdb", "stop/waiting");

        assertThat(BootReadiness.obstacleOfMaster(basics(Map.of()))).contains("ovs-arakoon-ovsdb is stop/waiting");
    }
}
