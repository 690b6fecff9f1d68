package io.quiesce.remote.hosts;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;

/**
 * A node's answer to a change. Only a later probe shows whether the change took effect.
 *
 * @param accepted whether the program exited with 0
 * @param lastLine the last line of stderr, or else of stdout, for the operator; empty if the program printed nothing
 */
public record ChangeReceipt(boolean accepted, String lastLine) {

    private static final int KILLED = 128;

    /** Sends a change, and returns a receipt whatever its exit code. */
    public static Reading<ChangeReceipt> send(CommandRunner runner, Target target, Command change) {
        return from(runner.run(target, change));
    }

    /** Returns a receipt if the command has exited, with any exit code. */
    public static Reading<ChangeReceipt> from(CommandResult result) {
        return Reading.of(result, exited -> new Reading.Read<>(of(exited)));
    }

    /**
     * Like {@link #send}, but returns {@code NotRead} if the program was killed (exit code above 128). The operation that
     * the program requested may continue without it.
     */
    public static Reading<ChangeReceipt> sendUnlessKilled(CommandRunner runner, Target target, Command change) {
        return Reading.of(
                runner.run(target, change),
                exited -> exited.code() > KILLED
                        ? new Reading.NotRead<>("the program was killed, " + Reading.endingText(exited), exited)
                        : new Reading.Read<>(of(exited)));
    }

    private static ChangeReceipt of(Exited exited) {
        return new ChangeReceipt(exited.ok(), Reading.lastLine(exited));
    }
}
