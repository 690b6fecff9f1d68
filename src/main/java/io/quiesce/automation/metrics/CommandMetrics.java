package io.quiesce.automation.metrics;

import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.quiesce.record.transcript.ChangeEnded;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/** Counts and times the commands of this engine by outcome. The outcomes are named as in the transcript. */
@Component
public final class CommandMetrics {

    static final String EXITED = "exited";
    static final String NOT_STARTED = "not started";
    static final String TIMED_OUT = "timed out";
    static final String CONNECTION_LOST = "connection lost";

    private final Histogram commands;

    CommandMetrics(PrometheusRegistry registry) {
        this.commands = Histogram.builder()
                .name("quiesce_command_seconds")
                .help("How long commands on hosts took, by their outcomes.")
                .labelNames("outcome")
                .withoutExemplars()
                .classicOnly()
                .classicUpperBounds(0.1, 1, 10, 60, 600)
                .register(registry);
        // start each series at zero, because Prometheus needs an earlier value to compute a rate
        List.of(EXITED, NOT_STARTED, TIMED_OUT, CONNECTION_LOST).forEach(commands::initLabelValues);
    }

    @EventListener
    void changeEnded(ChangeEnded change) {
        count(change.outcome(), change.took());
    }

    void count(String outcome, Duration took) {
        commands.labelValues(outcome).observe((double) took.toNanos() / TimeUnit.SECONDS.toNanos(1));
    }
}
