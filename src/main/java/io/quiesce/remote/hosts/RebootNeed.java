package io.quiesce.remote.hosts;

import io.quiesce.core.basics.SecretMask;
import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Sends;
import io.quiesce.core.command.Target;
import io.quiesce.inventory.RebootSettings;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Whether a node needs a reboot, according to the inventory's {@code needed} command line.
 *
 * @param output what the line printed, shortened to one line
 */
@Sends(value = "command -v", source = "POSIX")
public record RebootNeed(boolean isNeeded, String output) {

    private static final Duration DEADLINE = Duration.ofMinutes(2);
    private static final int MAX_OUTPUT = 300;

    /**
     * Matches the errors of dash, bash, zsh, env and sudo for a missing program, but not a program's error for a
     * missing file.
     */
    private static final Pattern NOT_FOUND = Pattern.compile(
            "(?m)^.*(: not found|command not found.*)$|^(\\S*sh|env): .*: (No such file or directory|Permission denied)$");

    /**
     * Shell syntax with which a line may skip a program or find it elsewhere. The programs of such a line are not
     * looked up.
     */
    private static final Pattern INDIRECT =
            Pattern.compile("&&|\\|\\||[(){}`\\\\#]|<<|PATH|\\b(if|case|for|while|cd|source)\\b|(^|\\s)\\. ");

    private static final Pattern PROGRAM = Pattern.compile("(?:^|[|;\n])[\\s!]*([\\w/][\\w./+-]*)(?=[\\s|;]|$)");

    /** Only the exit codes 0 and 1 are an answer, and only if no program of the line is missing. */
    public static Reading<RebootNeed> ask(Target target, String line, CommandRunner runner) {
        Command command = line.equals(RebootSettings.AUTO)
                ? Command.readOnly("reboot-needed", PackageManager.needsRebootScript(), DEADLINE)
                : Command.readOnly("reboot-needed", line, DEADLINE).inHostLocale();
        return Reading.of(
                runner.runProbe(target, command.describedAs("Check whether a reboot is needed")),
                exited -> whyUnknown(exited)
                        .or(() -> missingProgram(target, line, runner))
                        .<Reading<RebootNeed>>map(why -> new Reading.NotRead<>(why, exited))
                        .orElseGet(() -> new Reading.Read<>(new RebootNeed(exited.ok(), outputOf(exited)))));
    }

    /** Whether the line ends with the exit code of needs-restarting, which is 1 if a reboot is needed. */
    public static boolean isInverted(String line) {
        return Pattern.compile("(^|[;\n]|&&)[^!|;&\n]*\\bneeds-restarting\\b([^|;&\n]|>&|&>)*;?\\s*$")
                .matcher(line)
                .find();
    }

    private static Optional<String> whyUnknown(Exited exited) {
        if (exited.code() != 0 && exited.code() != 1) {
            return Optional.of("expected exit code 0 or 1, got " + Reading.endingText(exited));
        }
        return NOT_FOUND.matcher(exited.err().text()).results().findFirst().map(MatchResult::group);
    }

    /**
     * Checks that the line's programs exist. A negation or a pipe hides the exit code 127, and the shell's error
     * message may be discarded or translated.
     */
    private static Optional<String> missingProgram(Target target, String line, CommandRunner runner) {
        String bare = line.replaceAll("'[^']*'|\"[^\"]*\"", "''").strip();
        if (!bare.matches("(?s).*[!|;\n].*") || INDIRECT.matcher(bare).find()) {
            return Optional.empty();
        }
        String script =
                "for name in %s; do command -v $name >/dev/null || { echo \"$name: not found\"; exit 127; }; done"
                        .formatted(PROGRAM.matcher(bare)
                                .results()
                                .map(word -> word.group(1))
                                .collect(Collectors.joining(" ")));
        CommandResult result = runner.runProbe(
                target,
                Command.readOnly("needed-programs", script, DEADLINE)
                        .describedAs("Look for the programs of the reboot check")
                        .inHostLocale());
        return result instanceof Exited exited && exited.ok()
                ? Optional.empty()
                : Optional.of(Reading.endingText(result));
    }

    private static String outputOf(Exited exited) {
        String text = SecretMask.KNOWN
                .hide(exited.out().text() + " " + exited.err().text())
                .replaceAll("\\s+", " ")
                .strip();
        return text.length() <= MAX_OUTPUT ? text : text.substring(0, MAX_OUTPUT - 1) + "…";
    }
}
