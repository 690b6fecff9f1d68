package io.quiesce.remote.secrets;

import io.quiesce.core.basics.SecretMask;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.ConnectionLost;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.TimedOut;
import io.quiesce.core.command.Output;

/** Masks the known secrets in the result of a command. */
public final class MaskedResults {

    private MaskedResults() {}

    public static CommandResult maskAll(CommandResult result) {
        return masked(result, true);
    }

    /** Masks the output of a command that still runs. */
    public static Output maskUnfinished(Output output) {
        return masked(output, true);
    }

    /** Masks everything but the standard output of a command that has exited, which a parser needs unchanged. */
    static CommandResult maskExceptStdout(CommandResult result) {
        return masked(result, false);
    }

    private static CommandResult masked(CommandResult result, boolean withAnswer) {
        if (result instanceof Exited exited) {
            Output out = withAnswer ? masked(exited.out(), false) : exited.out();
            return new Exited(exited.code(), out, masked(exited.err(), false));
        }
        if (result instanceof TimedOut late) {
            return new TimedOut(
                    late.after(),
                    masked(late.out(), true),
                    masked(late.err(), true),
                    late.left(),
                    late.setting(),
                    late.isUnconfirmed());
        }
        if (result instanceof ConnectionLost lost) {
            return new ConnectionLost(
                    SecretMask.KNOWN.hide(lost.why()),
                    masked(lost.out(), true),
                    masked(lost.err(), true),
                    lost.hasEnded());
        }
        NotStarted unsent = (NotStarted) result;
        return new NotStarted(unsent.reason(), SecretMask.KNOWN.hide(unsent.why()));
    }

    /** If anything is masked, drops the original's digest, which could confirm a guessed secret. */
    private static Output masked(Output output, boolean brokeOff) {
        String text = brokeOff || output.truncated()
                ? SecretMask.KNOWN.hideInTruncated(output.text())
                : SecretMask.KNOWN.hide(output.text());
        String end = SecretMask.KNOWN.hideAtStart(
                brokeOff ? SecretMask.KNOWN.hideInTruncated(output.end()) : SecretMask.KNOWN.hide(output.end()));
        if (text.equals(output.text()) && end.equals(output.end())) {
            return output;
        }
        return output.truncated() ? new Output(text, output.bytes(), "", true, end) : Output.of(text);
    }
}
