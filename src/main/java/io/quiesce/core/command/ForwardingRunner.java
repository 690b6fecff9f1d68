package io.quiesce.core.command;

import java.util.function.BiFunction;

/** Runs commands through a function, and delegates {@code forget} and {@code stop} to the next runner. */
record ForwardingRunner(
        CommandRunner next, BiFunction<Target, Command, CommandResult> send, ProbeTimeouts probeTimeouts)
        implements CommandRunner {

    @Override
    public CommandResult run(Target target, Command command) {
        return send.apply(target, command);
    }

    @Override
    public void forget(Target target, String id) {
        next.forget(target, id);
    }

    @Override
    public CommandResult stop(Target target, String idPrefix) {
        return next.stop(target, idPrefix);
    }
}
