package io.quiesce.automation.metrics;

import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.quiesce.automation.status.Readinesses;
import io.quiesce.core.facts.Readiness;
import io.quiesce.run.lock.ReadOnlyRun;
import io.quiesce.run.lock.ReadOnlyRuns;
import java.time.Clock;
import java.time.Duration;
import java.util.Locale;

/** Provides Prometheus with the readiness of the clusters, and counts the plan-only runs. Thread-safe. */
final class ReadinessGauges implements MultiCollector {

    private final Readinesses readinesses;
    private final ReadOnlyRuns runs;
    private final Clock clock;

    ReadinessGauges(Readinesses readinesses, ReadOnlyRuns runs, Clock clock) {
        this.readinesses = readinesses;
        this.runs = runs;
        this.clock = clock;
    }

    @Override
    public MetricSnapshots collect() {
        GaugeSnapshot.Builder answers =
                Gauges.gauge("quiesce_readiness", "1 for the answer of the last scheduled plan, 0 for the others.");
        GaugeSnapshot.Builder ages = Gauges.gauge("quiesce_readiness_age_seconds", "The age of that answer.");
        for (Readiness each : readinesses.findAll()) {
            Labels labels = Labels.of("cluster", each.cluster(), "runbook", each.runbook(), "node", each.node());
            for (Readiness.Answer answer : Readiness.Answer.values()) {
                answers.dataPoint(Gauges.point(
                        answer == each.answer() ? 1 : 0,
                        labels.add("answer", answer.name().toLowerCase(Locale.ROOT))));
            }
            ages.dataPoint(Gauges.point(
                    Duration.between(each.checkedAt(), clock.instant()).toSeconds(), labels));
        }
        long planning = runs.findActive().stream()
                .filter(run -> run.kind() == ReadOnlyRun.Kind.PLAN_ONLY)
                .count();
        return new MetricSnapshots(
                answers.build(),
                ages.build(),
                Gauges.gauge("quiesce_plan_only_runs", "Plan-only runs in progress.")
                        .dataPoint(Gauges.point(planning, Labels.EMPTY))
                        .build());
    }
}
