package io.quiesce.stacks.openvstorage.health;

import static io.quiesce.core.facts.ClusterState.Service.DEGRADED;
import static io.quiesce.core.facts.ClusterState.Service.SERVES_DATA;
import static io.quiesce.core.facts.ClusterState.Service.SERVES_NO_DATA;
import static io.quiesce.core.facts.ClusterState.Service.UNKNOWN;
import static io.quiesce.stacks.openvstorage.node.Fixtures.read;
import static io.quiesce.stacks.openvstorage.node.Fixtures.seen;
import static io.quiesce.stacks.openvstorage.node.Fixtures.volume;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.facts.CheckResult;
import io.quiesce.core.facts.ClusterState;
import io.quiesce.core.facts.Remedy;
import io.quiesce.stacks.openvstorage.node.ClusterAnswersFixture;
import io.quiesce.stacks.openvstorage.volumes.VolumeState;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StatusResultsTest {

    private static final Remedy REPAIR = new Remedy("health-check", null);

    private final ClusterAnswersFixture cluster = new ClusterAnswersFixture();

    private ClusterState state(boolean isAnySilent) {
        return new ClusterState(
                "ovs", "run", Instant.EPOCH, new StatusResults(cluster.build(), isAnySilent, REPAIR, Map.of()).all());
    }

    @Test
    void leavesAnAbsentNodeToTheCheckOfHosts() {
        cluster.nodes.remove("e1");

        assertThat(state(false).service()).isEqualTo(SERVES_DATA);
    }

    @Test
    void aStoppedServiceDegradesAndNamesItsNode() {
        cluster.service("e2", "ovs-workers", "stop/waiting");

        assertThat(state(false).service()).isEqualTo(DEGRADED);
        assertThat(state(false).remedies()).startsWith(REPAIR);
        assertThat(state(false).problems().get(0).nodes())
                .extracting(CheckResult.Item::name)
                .containsExactly("e2");
    }

    @Test
    void withoutAVolumedriverNoDataIsServedUnlessANodeIsSilent() {
        for (String node : List.of("m1", "m2", "m3", "e1", "e2")) {
            cluster.service(node, "ovs-volumedriver_vp1", "stop/waiting")
                    .service(node, "ovs-volumedriver_vp2", "stop/waiting");
        }

        assertThat(state(false).service()).isEqualTo(SERVES_NO_DATA);
        assertThat(state(true).service()).isEqualTo(UNKNOWN);
    }

    @Test
    void oneRunningVolumeMakesTheDifference() {
        cluster.volumes.put("m1", read(seen(volume("vp1", "a", "m1", VolumeState.HALTED))));
        assertThat(state(false).service()).isEqualTo(SERVES_NO_DATA);

        cluster.volumes.put("m2", read(seen(volume("vp1", "b", "m2", VolumeState.PRESENT))));
        assertThat(state(false).service()).isEqualTo(DEGRADED);
    }
}
