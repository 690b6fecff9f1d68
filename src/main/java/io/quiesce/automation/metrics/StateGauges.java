package io.quiesce.automation.metrics;

import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.quiesce.core.facts.ClusterState;
import io.quiesce.core.facts.ClusterState.Service;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Provides Prometheus with the stored state of each cluster. A scrape contacts no host. Thread-safe. */
record StateGauges(Supplier<Map<String, ClusterState>> states, Inventory inventory) implements MultiCollector {

    @Override
    public MetricSnapshots collect() {
        GaugeSnapshot.Builder services =
                Gauges.gauge("quiesce_cluster_state", "1 for the last known state of the cluster, 0 for the others.");
        GaugeSnapshot.Builder times =
                Gauges.gauge("quiesce_cluster_state_timestamp_seconds", "When the state of the cluster was taken.");
        GaugeSnapshot.Builder reboots =
                Gauges.gauge("quiesce_hosts_needing_reboot", "Hosts that needed a reboot when the state was taken.");
        Map<String, ClusterState> known = states.get();
        for (Cluster cluster : inventory.clusters()) {
            ClusterState state = known.get(cluster.name());
            Service current = state == null ? Service.UNKNOWN : state.service();
            for (Service service : Service.values()) {
                services.dataPoint(Gauges.point(
                        service == current ? 1 : 0, Labels.of("cluster", cluster.name(), "state", service.word())));
            }
            Optional.ofNullable(state)
                    .map(ClusterState::reboots)
                    .ifPresent(due ->
                            reboots.dataPoint(Gauges.point(due.needed().size(), Labels.of("cluster", cluster.name()))));
            if (state != null) {
                times.dataPoint(Gauges.point(state.checkedAt().getEpochSecond(), Labels.of("cluster", cluster.name())));
            }
        }
        return new MetricSnapshots(services.build(), times.build(), reboots.build());
    }
}
