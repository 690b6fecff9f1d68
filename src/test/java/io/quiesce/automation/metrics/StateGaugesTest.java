package io.quiesce.automation.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.quiesce.core.facts.CheckResult;
import io.quiesce.core.facts.CheckStatus;
import io.quiesce.core.facts.ClusterState;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.Stack;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StateGaugesTest {

    private static Cluster cluster(String name) {
        return new Cluster(name, Stack.called("hosts"), List.of(), List.of());
    }

    @Test
    void eachClusterHasOneStateAndAnUncheckedOneIsUnknown() {
        ClusterState down = new ClusterState(
                "a",
                "run",
                Instant.ofEpochSecond(60),
                List.of(CheckResult.of("Hosts", "a", CheckStatus.CRITICAL, "Off.")));
        StateGauges gauges =
                new StateGauges(() -> Map.of("a", down), new Inventory(List.of(cluster("a"), cluster("b"))));

        List<String> raised = gauges.collect().stream()
                .flatMap(gauge -> ((GaugeSnapshot) gauge).getDataPoints().stream())
                .filter(point -> point.getValue() > 0)
                .map(point -> "%s %s %d"
                        .formatted(
                                point.getLabels().get("cluster"),
                                point.getLabels().get("state"),
                                (long) point.getValue()))
                .toList();

        assertThat(raised).containsExactlyInAnyOrder("a serves-no-data 1", "b unknown 1", "a null 60");
    }
}
