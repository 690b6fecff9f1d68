package io.quiesce.remote.ssh;

import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.ConnectionLost;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.core.command.CommandResult.TimedOut;
import io.quiesce.core.command.Output;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A host's reply to an {@link Exec}, as far as it had arrived when the wait ended.
 *
 * @param interrupted whether an interrupt ended the wait; the command then counts as running
 */
record ExecReply(Endpoint endpoint, Exec exec, ExecEnding ending, Duration waited, boolean interrupted) {

    /** Some versions of sudo-rs begin their messages with their own name. */
    static final Pattern SUDO_PREFIX = Pattern.compile("sudo(?:-rs)?: ");

    private static final Duration TICK = Duration.ofSeconds(1);

    /** @param eachSecond is called while the command runs */
    static ExecReply await(Endpoint endpoint, Exec exec, Duration wait, Consumer<Exec> eachSecond) {
        long begin = System.nanoTime();
        ExecEnding ending = new ExecEnding.Running();
        boolean interrupted = false;
        try {
            for (Duration due = TICK; due.compareTo(wait) < 0; due = due.plus(TICK)) {
                if (!(exec.await(begin + due.toNanos()) instanceof ExecEnding.Running)) {
                    break;
                }
                eachSecond.accept(exec);
            }
            ending = exec.await(begin + wait.toNanos());
        } catch (InterruptedException e) {
            interrupted = true;
        }
        return new ExecReply(endpoint, exec, ending, Duration.ofNanos(System.nanoTime() - begin), interrupted);
    }

    boolean isRunning() {
        return ending instanceof ExecEnding.Running;
    }

    Output out() {
        return output(exec.out());
    }

    Output err() {
        return output(exec.err());
    }

    TimedOut timedOut(Duration after, int survivors) {
        return new TimedOut(after, out(), err(), survivors);
    }

    CommandResult result() {
        if (ending instanceof ExecEnding.ExitReceived answered) {
            return new Exited(answered.code(), out(), err());
        }
        String why = ending instanceof ExecEnding.ChannelBroken broken ? broken.why() : "it still runs";
        return new ConnectionLost(
                "%s: the connection was lost after the command was sent (%s)".formatted(endpoint, why), out(), err());
    }

    /** Returns a refusal if a login shell, a forced command or sudo answered in place of the command. */
    Optional<CommandResult> loginRefusal(boolean sudo) {
        StreamTally out = exec.out();
        StreamTally err = exec.err();
        if (!(ending instanceof ExecEnding.ExitReceived answered) || out == null || err == null) {
            return Optional.empty();
        }
        Optional<String> greeting = out.textWithoutMarker();
        if (greeting.isEmpty()) {
            return Optional.empty();
        }
        String complaint = err.textWithoutMarker().orElse("").strip();
        if (sudo && SUDO_PREFIX.matcher(complaint).find()) {
            return Optional.of(sudoRefusal(complaint));
        }
        String lastLine = lastLine(complaint.isEmpty() ? greeting.get().strip() : complaint);
        return Optional.of(new NotStarted(
                Reason.LOGIN_REFUSED,
                "%s: the login of '%s' ended with %d and ran no command (%s)"
                        .formatted(endpoint, endpoint.user(), answered.code(), lastLine)));
    }

    /** A shell that finds no sudo puts its own name first, and that name is our script. */
    NotStarted sudoRefusal(String complaint) {
        String ofSudo = lastLine(complaint).replaceFirst("^.*?(?=" + SUDO_PREFIX + ")", "");
        return new NotStarted(
                Reason.SUDO_REFUSED,
                "%s: '%s' cannot use sudo there (%s)".formatted(endpoint, endpoint.user(), ofSudo));
    }

    private static String lastLine(String text) {
        return text.isEmpty() ? "no output" : text.substring(text.lastIndexOf('\n') + 1);
    }

    private static Output output(@Nullable StreamTally tally) {
        return tally == null ? Output.EMPTY : tally.output();
    }

    static byte[] bytes(@Nullable StreamTally tally) {
        return tally == null ? new byte[0] : tally.keptBytes();
    }
}
