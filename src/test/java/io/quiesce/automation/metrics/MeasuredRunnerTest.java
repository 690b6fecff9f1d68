package io.quiesce.automation.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.core.command.ScriptedCommandRunner;
import io.quiesce.core.command.Target;
import io.quiesce.record.transcript.ChangeEnded;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class MeasuredRunnerTest {

    private static final Target NODE = new Target("ovs", "m1");

    private final PrometheusRegistry registry = new PrometheusRegistry();
    private final ScriptedCommandRunner nodes = new ScriptedCommandRunner()
            .when("true")
            .prints("")
            .when("false")
            .exits(1, "", "")
            .when("away")
            .isNotStarted(Reason.UNREACHABLE);

    private final CommandMetrics metrics = new CommandMetrics(registry);
    private final MeasuredRunner runner = new MeasuredRunner(nodes, metrics);

    @Test
    void everyOutcomeIsThereBeforeTheFirstCommand() {
        assertThat(counts()).isEqualTo(Map.of("exited", 0L, "not started", 0L, "timed out", 0L, "connection lost", 0L));
    }

    /** A non-zero exit code is still an answer. */
    @Test
    void aCommandCountsByItsOutcomeAndNotByItsCode() {
        runner.run(NODE, read("true"));
        runner.run(NODE, read("false"));
        runner.run(NODE, read("away"));

        assertThat(counts()).containsEntry("exited", 2L).containsEntry("not started", 1L);
    }

    @Test
    void aChangeCountsOnceWhenItsEntryEndsAndNotAtEachPoll() {
        Command patch = Command.change("patch", "true", Duration.ofSeconds(30));
        runner.run(NODE, patch);
        runner.run(NODE, patch);

        metrics.changeEnded(new ChangeEnded("exited", Duration.ofSeconds(90)));

        assertThat(counts()).containsEntry("exited", 1L).containsEntry("timed out", 0L);
    }

    private static Command read(String line) {
        return Command.readOnly(line, line, Duration.ofSeconds(1));
    }

    private Map<String, Long> counts() {
        HistogramSnapshot commands = (HistogramSnapshot) registry.scrape().get(0);
        return commands.getDataPoints().stream()
                .collect(Collectors.toMap(
                        point -> point.getLabels().get("outcome"),
                        HistogramSnapshot.HistogramDataPointSnapshot::getCount));
    }
}
