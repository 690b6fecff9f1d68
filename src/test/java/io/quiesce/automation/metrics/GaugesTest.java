package io.quiesce.automation.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.yaml.InventoryFile;
import io.quiesce.support.Stacks;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class GaugesTest {

    private static final Instant NOON = Instant.parse("2026-12-20T12:00:00Z");

    private final Later clock = new Later();
    private final List<Instant> counted = new ArrayList<>();
    private Counts there = new Counts(NOON, List.of(), 0, 0, List.of(), List.of());
    private final Gauges figures = new Gauges(this::count, inventory(), () -> 2, () -> false, clock);

    @Test
    void scrapesWithinSomeSecondsShareOneCount() {
        figures.collect();
        clock.now = NOON.plus(Gauges.CACHE_DURATION);
        figures.collect();
        assertThat(counted).hasSize(1);

        clock.now = clock.now.plusMillis(1);
        figures.collect();
        assertThat(counted).hasSize(2);
    }

    @Test
    void theOldestQuestionGrowsOlderBetweenTwoCounts() {
        there = new Counts(
                NOON, List.of(), 0, 0, List.of(new QuestionCount("approver", 3, NOON.minusSeconds(60))), List.of());

        assertThat(figure("quiesce_oldest_question_seconds")).isEqualTo(Map.of("{group=\"approver\"}", 60.0));
        clock.now = NOON.plusSeconds(5);
        assertThat(figure("quiesce_oldest_question_seconds")).isEqualTo(Map.of("{group=\"approver\"}", 65.0));
    }

    @Test
    void clustersThatTheInventoryDoesNotHaveShareOneName() {
        there = new Counts(
                NOON,
                List.of(
                        new RunCount("vxvm-clean-leave", "test-ovs", 1),
                        new RunCount("vxvm-clean-leave", "renamed", 2),
                        new RunCount("vxvm-clean-leave", "", 3)),
                0,
                0,
                List.of(),
                List.of(new DrainCount("renamed", "volumes", 7)));

        assertThat(figure("quiesce_runs"))
                .isEqualTo(Map.of(
                        "{cluster=\"test-ovs\",runbook=\"vxvm-clean-leave\"}", 1.0,
                        "{cluster=\"other\",runbook=\"vxvm-clean-leave\"}", 5.0));
        assertThat(figure("quiesce_drain_left")).isEqualTo(Map.of("{cluster=\"other\",unit=\"volumes\"}", 7.0));
    }

    @Test
    void reportsRefusedRunbooksAndWhetherTheEngineMayAct() {
        assertThat(figure("quiesce_refused_runbooks")).isEqualTo(Map.of("{}", 2.0));
        assertThat(figure("quiesce_engine_may_act")).isEqualTo(Map.of("{}", 0.0));
    }

    private Counts count() {
        counted.add(clock.now);
        return new Counts(
                clock.now, there.runs(), there.workingSteps(), there.stuckSteps(), there.questions(), there.drains());
    }

    private Map<String, Double> figure(String name) {
        return figures.collect().stream()
                .filter(snapshot -> snapshot.getMetadata().getName().equals(name))
                .map(GaugeSnapshot.class::cast)
                .flatMap(gauge -> gauge.getDataPoints().stream())
                .collect(Collectors.toMap(point -> point.getLabels().toString(), GaugeDataPointSnapshot::getValue));
    }

    private static Inventory inventory() {
        return InventoryFile.read(Path.of("src/test/resources/engine/inventory.yml"), Stacks.KNOWN);
    }

    private static final class Later extends Clock {

        private Instant now = NOON;

        @Override
        public Instant instant() {
            return now;
        }

        @Override
        public ZoneId getZone() {
            return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(ZoneId zone) {
            return this;
        }
    }
}
