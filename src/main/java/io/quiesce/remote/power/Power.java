package io.quiesce.remote.power;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.ConnectionLost;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.TimedOut;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Output;
import io.quiesce.core.command.Target;
import io.quiesce.remote.power.PowerState.PowerUnknown;
import java.time.Duration;
import java.util.Optional;

/**
 * Switches nodes on and off through their BMCs, and reads their power state. As thread-safe as its runner.
 *
 * <p>Every request is a command with a line in the transcript. Read the state before switching: a request for the
 * current state changes nothing, and some BMCs refuse it. Read the state afterwards too, because
 * {@link SwitchResult.SwitchAccepted} does not prove that the node was switched.
 */
public final class Power {

    // ipmitool gives up on a BMC that is not there after 20 s
    private static final Duration READ_DEADLINE = Duration.ofSeconds(30);
    private static final Duration SWITCH_DEADLINE = Duration.ofSeconds(60);

    private final CommandRunner runner;

    public Power(CommandRunner runner) {
        this.runner = runner;
    }

    /** Whether the command asks a BMC to change the power state. An unknown request counts as a change. */
    public static boolean isChange(Command command) {
        return command.kind() == Command.Kind.POWER
                && PowerRequest.parse(command.line())
                        .filter(PowerRequest::isReadOnly)
                        .isEmpty();
    }

    /** Reads a node's power state. Returns {@link PowerUnknown} on any failure, or without a readable BMC. */
    public PowerState read(Target target) {
        return state(run(target, PowerRequest.STATE));
    }

    /**
     * Reads the UUID of the machine that a node's BMC belongs to. Returns empty on any failure, and if the BMC reports
     * no UUID or a placeholder.
     */
    public Optional<SystemUuid> uuid(Target target) {
        CommandResult result = run(target, PowerRequest.UUID);
        return result instanceof Exited exited && exited.ok()
                ? SystemUuid.findIn(exited.out().text())
                : Optional.empty();
    }

    public SwitchResult switchOn(Target target) {
        return switched(run(target, PowerRequest.ON));
    }

    /** Cuts a node's power, so unwritten data is lost. Needs a person's decision; never use it as a fallback. */
    public SwitchResult forceOff(Target target) {
        return switched(run(target, PowerRequest.FORCE_OFF));
    }

    private CommandResult run(Target target, PowerRequest request) {
        Duration limit = request.isReadOnly() ? READ_DEADLINE : SWITCH_DEADLINE;
        return runner.run(
                target, Command.power(request.id(), request.line(), limit).describedAs(request.label()));
    }

    static PowerState state(CommandResult result) {
        if (result instanceof Exited exited && exited.ok()) {
            Optional<PowerState> state = PowerWord.parse(exited.out()).flatMap(PowerWord::state);
            return state.orElseGet(() -> new PowerUnknown(unexpectedAnswer(
                    exited, PowerWord.ON, PowerWord.OFF, PowerWord.POWERING_ON, PowerWord.POWERING_OFF)));
        }
        return new PowerUnknown(reason(result), PowerRequestException.isLoginRefused(result));
    }

    static SwitchResult switched(CommandResult result) {
        if (result instanceof Exited exited && exited.ok()) {
            boolean taken = PowerWord.parse(exited.out())
                    .filter(word -> word == PowerWord.ACCEPTED || word == PowerWord.SENT)
                    .isPresent();
            return taken
                    ? new SwitchResult.SwitchAccepted()
                    : new SwitchResult.Unclear(unexpectedAnswer(exited, PowerWord.ACCEPTED, PowerWord.SENT));
        }
        if (result instanceof Exited) {
            return new SwitchResult.SwitchRefused(reason(result));
        }
        return result instanceof NotStarted
                ? new SwitchResult.NotSent(reason(result))
                : new SwitchResult.Unclear(reason(result));
    }

    private static String unexpectedAnswer(Exited exited, PowerWord... expected) {
        return "the BMC said '%s', expected %s"
                .formatted(BmcExcerpt.shorten(exited.out().text()), PowerWord.listed(expected));
    }

    private static String reason(CommandResult result) {
        if (result instanceof NotStarted notStarted) {
            return notStarted.why();
        }
        if (result instanceof ConnectionLost lost) {
            return lost.why();
        }
        if (result instanceof TimedOut timedOut) {
            return textOr(timedOut.err(), "no answer within " + timedOut.after().toSeconds() + " s");
        }
        Exited exited = (Exited) result;
        return textOr(exited.err(), "exit code " + exited.code());
    }

    private static String textOr(Output err, String otherwise) {
        return err.text().isBlank() ? otherwise : err.text().strip();
    }
}
