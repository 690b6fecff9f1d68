package io.quiesce.hosts;

import io.quiesce.command.Command;
import io.quiesce.command.Programs;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Recognises the commands with which a run takes a node down, as far as their words show it. A reboot that is hidden in
 * a script is not recognised, and costs one question. Pure.
 */
public final class RebootCommands {

    private static final Pattern PROGRAM = Pattern.compile("((/usr)?/s?bin/)?(reboot|poweroff|halt|shutdown|kexec)");
    private static final Pattern SYSTEMCTL =
            Pattern.compile("\\bsystemctl(?: +-\\S+){0,5} +(?:reboot|poweroff|halt|kexec)(?![\\w.-])");
    private static final Pattern INNER_SHELL = Pattern.compile("(?<=sh -c ')[^']*|(?<=sh -c \")[^\"]*");

    private RebootCommands() {}

    public static boolean takesNodeDown(Command command) {
        String line = command.line();
        Stream<String> innerLines = INNER_SHELL.matcher(line).results().map(MatchResult::group);
        return command.kind() == Command.Kind.LAST_ACT
                || SYSTEMCTL.matcher(line).find()
                || Stream.concat(Stream.of(line), innerLines)
                        .flatMap(each -> Programs.of(each).stream())
                        .anyMatch(PROGRAM.asMatchPredicate());
    }
}
