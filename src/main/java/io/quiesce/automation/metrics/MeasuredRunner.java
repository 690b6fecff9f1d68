package io.quiesce.automation.metrics;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.ConnectionLost;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.TimedOut;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Target;
import io.quiesce.record.transcript.ChangeEntries;
import java.time.Duration;

/** Measures each command, except a change that may be polled. That counts once, when its entry gets an outcome. */
public final class MeasuredRunner implements CommandRunner {

    private final CommandRunner wire;
    private final CommandMetrics metrics;

    public MeasuredRunner(CommandRunner wire, CommandMetrics metrics) {
        this.wire = wire;
        this.metrics = metrics;
    }

    @Override
    public CommandResult run(Target target, Command command) {
        if (ChangeEntries.isFollowed(command)) {
            return wire.run(target, command);
        }
        long begun = System.nanoTime();
        CommandResult result = wire.run(target, command);
        metrics.count(outcome(result), Duration.ofNanos(System.nanoTime() - begun));
        return result;
    }

    private static String outcome(CommandResult result) {
        if (result instanceof NotStarted) {
            return CommandMetrics.NOT_STARTED;
        }
        if (result instanceof TimedOut) {
            return CommandMetrics.TIMED_OUT;
        }
        return result instanceof ConnectionLost ? CommandMetrics.CONNECTION_LOST : CommandMetrics.EXITED;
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
