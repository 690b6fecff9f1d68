package io.quiesce.automation.metrics;

import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.ConnectionLost;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.TimedOut;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Target;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Counts and times the commands of this engine by outcome. The outcomes are named as in the transcript. */
public final class MeasuredRunner implements CommandRunner {

    private static final String EXITED = "exited";
    private static final String NOT_STARTED = "not started";
    private static final String TIMED_OUT = "timed out";
    private static final String CONNECTION_LOST = "connection lost";

    private final CommandRunner wire;
    private final Histogram commands;

    /** @param registry must not contain {@code quiesce_command_seconds} yet */
    public MeasuredRunner(CommandRunner wire, PrometheusRegistry registry) {
        this.wire = wire;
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

    @Override
    public CommandResult run(Target target, Command command) {
        long begun = System.nanoTime();
        CommandResult result = wire.run(target, command);
        commands.labelValues(outcome(result))
                .observe((double) (System.nanoTime() - begun) / TimeUnit.SECONDS.toNanos(1));
        return result;
    }

    private static String outcome(CommandResult result) {
        if (result instanceof NotStarted) {
            return NOT_STARTED;
        }
        if (result instanceof TimedOut) {
            return TIMED_OUT;
        }
        return result instanceof ConnectionLost ? CONNECTION_LOST : EXITED;
    }

    @Override
    public void forget(Target target, String id) {
        wire.forget(target, id);
    }

    @Override
    public CommandResult stop(Target target, String idPrefix) {
        return wire.stop(target, idPrefix);
    }
}
