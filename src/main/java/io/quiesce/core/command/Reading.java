package io.quiesce.core.command;

import io.quiesce.core.basics.SecretMask;
import io.quiesce.core.command.CommandResult.ConnectionLost;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.TimedOut;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A node's parsed answer, or the reason why there is none. "Not read" never means "nothing there".
 *
 * <p>For an answer in an unknown format, parsers throw {@link io.quiesce.core.command.UnreadableOutputException} instead.
 */
public sealed interface Reading<T> {

    /** The node answered. */
    record Read<T>(T value) implements Reading<T> {}

    /**
     * The node, or the program on it, did not answer.
     *
     * @param why one sentence for an operator
     * @param result how the command ended; this decides whether a change may be sent again
     */
    record NotRead<T>(String why, CommandResult result) implements Reading<T> {

        /** The reason often quotes standard output, which reaches a parser unmasked. */
        public NotRead {
            why = SecretMask.KNOWN.hide(why);
        }

        /** Whether the command could not be sent to the node, for a reason that may be temporary. */
        public boolean isSilence() {
            return result instanceof NotStarted notStarted
                    && notStarted.reason().isTransient();
        }
    }

    /** The value, if the node answered. */
    default Optional<T> asOptional() {
        return this instanceof Read<T> read ? Optional.of(read.value()) : Optional.empty();
    }

    /** Returns the value, for a caller that has ruled out {@link NotRead}. */
    default T orElseThrow() {
        return asOptional().orElseThrow();
    }

    /** Transforms the value. A failed reading keeps its reason and result. */
    default <U> Reading<U> map(Function<T, U> part) {
        if (this instanceof NotRead<T> failed) {
            return new NotRead<>(failed.why(), failed.result());
        }
        return new Read<>(part.apply(((Read<T>) this).value()));
    }

    /**
     * Parses the result with {@code reader} if the command exited, and returns {@link NotRead} otherwise. Truncated
     * standard output also counts as not read, because the decisive part may be missing.
     */
    static <T> Reading<T> of(CommandResult result, Function<Exited, Reading<T>> reader) {
        if (result instanceof Exited exited) {
            return exited.out().truncated()
                    ? new NotRead<>(
                            "the output exceeds the size limit: %d bytes"
                                    .formatted(exited.out().bytes()),
                            exited)
                    : reader.apply(exited);
        }
        return new NotRead<>(endingText(result), result);
    }

    /** Runs the probe and turns {@link UnreadableOutputException} into {@link NotRead}. The reason quotes the unknown line. */
    static <T> Reading<T> readable(Supplier<Reading<T>> probe) {
        try {
            return probe.get();
        } catch (UnreadableOutputException unreadable) {
            return new NotRead<>(String.valueOf(unreadable.getMessage()), new Exited(0, Output.EMPTY, Output.EMPTY));
        }
    }

    /** How a command ended, as a sentence. */
    static String endingText(CommandResult result) {
        if (result instanceof NotStarted notStarted) {
            return (notStarted.reason() == CommandResult.Reason.NOT_HERE
                            ? "the script cannot work there, "
                            : "nothing was sent: ")
                    + notStarted.why();
        }
        if (result instanceof TimedOut timedOut) {
            String hint = timedOut.setting().isEmpty() ? "" : ProbeTimeouts.hint(timedOut.setting());
            return "no answer within " + timedOut.after().toSeconds() + " s" + hint;
        }
        if (result instanceof ConnectionLost lost) {
            return "the connection broke before the answer: " + lost.why();
        }
        Exited exited = (Exited) result;
        String lastLine = lastLine(exited);
        return "exit code " + exited.code() + (lastLine.isEmpty() ? "" : ": " + lastLine);
    }

    /** The last line with text on it, of standard error or else of standard output; empty when there is none. */
    static String lastLine(Exited exited) {
        String err = exited.err().text().strip();
        String text = err.isEmpty() ? exited.out().text().strip() : err;
        return text.substring(text.lastIndexOf('\n') + 1).strip();
    }
}
