package io.quiesce.openvstorage;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class FirstStageTest {

    private final Fixtures.NodeBuilder node = Fixtures.node("id");

    private NodeBasics quick(Map<String, MountStatus> disks) {
        return new NodeBasics(node.build(), Map.of(), disks);
    }

    private void unit(String name, String state) {
        node.services.add(new ServiceUnit(name, state, 0));
    }

    @Test
    void aBackendNodeIsReadyOnceItsDisksAreMounted() {
        node.role(OpenVStorage.BACKEND);
        unit("asd-watcher", "activating");
        unit("alba-asd-1", "inactive");

        assertThat(FirstStage.obstacleOfBackend("b1", quick(Map.of("d1", MountStatus.MOUNTED)), Set.of()))
                .isEmpty();
        assertThat(FirstStage.stoppedAlbaServices(node.build())).containsExactly("alba-asd-1", "asd-watcher");
    }

    @Test
    void aBackendNodeWithADiskThatIsNotMountedIsNot() {
        NodeBasics quick =
                quick(Map.of("d1", MountStatus.MOUNTED, "d2", MountStatus.NOT_MOUNTED, "d3", MountStatus.STALE));

        assertThat(FirstStage.obstacleOfBackend("b1", quick, Set.of()))
                .hasValueSatisfying(
                        missing -> assertThat(missing).contains("d2, d3").doesNotContain("d1"));
        assertThat(FirstStage.obstacleOfBackend("b1", quick, Set.of("b1/disk d2", "b1/disk d3")))
                .as("disks that were dead before the shutdown")
                .isEmpty();
    }

    @Test
    void aMasterIsReadyWithOneArakoonProcess() {
        unit("ovs-arakoon-config", "active");
        unit("ovs-arakoon-ovsdb", "activating");
        unit("ovs-watcher-framework", "activating");

        assertThat(FirstStage.obstacleOfMaster(quick(Map.of()))).isEmpty();
    }

    @Test
    void aMasterWhoseArakoonIsDownIsNotAndSaysWhy() {
        unit("ovs-arakoon-ovsdb", "stop/waiting");

        assertThat(FirstStage.obstacleOfMaster(quick(Map.of()))).contains("ovs-arakoon-ovsdb is stop/waiting");
    }
}
