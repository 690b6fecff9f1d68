package io.quiesce.automation.metrics;

import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.quiesce.inventory.Inventory;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Provides Prometheus with gauges of the current state. Thread-safe.
 *
 * <p>Only a scrape queries the database. The counts are then cached for {@link #CACHE_DURATION}.
 */
final class Gauges implements MultiCollector {

    static final Duration CACHE_DURATION = Duration.ofSeconds(10);

    /** The label for every cluster that is not in the inventory. The number of such names is unbounded. */
    private static final String OTHER = "other";

    /** The group label for questions without a candidate group. */
    private static final String NONE = "none";

    private final Supplier<Counts> counting;
    private final Inventory inventory;
    private final IntSupplier refused;
    private final BooleanSupplier maySendChanges;
    private final Clock clock;
    private @Nullable Counts last;

    /**
     * @param refused how many runbooks are not deployed
     * @param maySendChanges whether this engine may change something on hosts
     */
    Gauges(
            Supplier<Counts> counting,
            Inventory inventory,
            IntSupplier refused,
            BooleanSupplier maySendChanges,
            Clock clock) {
        this.counting = counting;
        this.inventory = inventory;
        this.refused = refused;
        this.maySendChanges = maySendChanges;
        this.clock = clock;
    }

    /** Throws while the database is unavailable. A failed scrape is better than stale metrics. */
    @Override
    public MetricSnapshots collect() {
        Counts counts = counts();
        return new MetricSnapshots(
                runs(counts.runs()),
                gauge("quiesce_steps", "Steps that an engine works on, and steps that are stuck.")
                        .dataPoint(point(counts.workingSteps(), Labels.of("state", "working")))
                        .dataPoint(point(counts.stuckSteps(), Labels.of("state", "stuck")))
                        .build(),
                questions(counts.questions()),
                oldestQuestions(counts.questions()),
                drains(counts.drains()),
                gauge("quiesce_refused_runbooks", "Runbooks and files in folders that are not deployed.")
                        .dataPoint(point(refused.getAsInt(), Labels.EMPTY))
                        .build(),
                gauge("quiesce_engine_may_act", "1 if this engine may change something on hosts, otherwise 0.")
                        .dataPoint(point(maySendChanges.getAsBoolean() ? 1 : 0, Labels.EMPTY))
                        .build());
    }

    private synchronized Counts counts() {
        Instant now = clock.instant();
        Counts counts = last;
        if (counts == null || Duration.between(counts.at(), now).abs().compareTo(CACHE_DURATION) > 0) {
            counts = counting.get();
            last = counts;
        }
        return counts;
    }

    private GaugeSnapshot runs(List<RunCount> runs) {
        Map<Labels, Long> numbers = runs.stream()
                .collect(Collectors.groupingBy(
                        run -> Labels.of("runbook", run.runbook(), "cluster", clusterLabel(run.cluster())),
                        Collectors.summingLong(RunCount::number)));
        return gauges("quiesce_runs", "Runs in progress.", numbers);
    }

    private static GaugeSnapshot questions(List<QuestionCount> questions) {
        return gauges(
                "quiesce_questions",
                "Open questions for this group.",
                questions.stream().collect(Collectors.toMap(Gauges::group, QuestionCount::number)));
    }

    private GaugeSnapshot oldestQuestions(List<QuestionCount> questions) {
        Instant now = clock.instant();
        Map<Labels, Long> seconds = questions.stream()
                .collect(Collectors.toMap(
                        Gauges::group, asked -> Math.max(0, asked.oldest().until(now, ChronoUnit.SECONDS))));
        return gauges(
                "quiesce_oldest_question_seconds", "How long the oldest question of this group has waited.", seconds);
    }

    private GaugeSnapshot drains(List<DrainCount> drains) {
        Map<Labels, Long> numbers = drains.stream()
                .collect(Collectors.groupingBy(
                        drain -> Labels.of("cluster", clusterLabel(drain.cluster()), "unit", drain.unit()),
                        Collectors.summingLong(DrainCount::number)));
        return gauges("quiesce_drain_left", "What is left of the drains in progress.", numbers);
    }

    private static Labels group(QuestionCount questions) {
        return Labels.of("group", questions.group().isEmpty() ? NONE : questions.group());
    }

    private String clusterLabel(String cluster) {
        return inventory.clusterOrSite(cluster).isPresent() ? cluster : OTHER;
    }

    private static GaugeSnapshot gauges(String name, String help, Map<Labels, Long> numbers) {
        GaugeSnapshot.Builder gauge = gauge(name, help);
        numbers.forEach((labels, number) -> gauge.dataPoint(point(number, labels)));
        return gauge.build();
    }

    static GaugeSnapshot.Builder gauge(String name, String help) {
        return GaugeSnapshot.builder().name(name).help(help);
    }

    static GaugeDataPointSnapshot point(double number, Labels labels) {
        return GaugeDataPointSnapshot.builder().value(number).labels(labels).build();
    }
}
