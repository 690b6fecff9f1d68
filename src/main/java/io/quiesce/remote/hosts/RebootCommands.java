package io.quiesce.remote.hosts;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.ShellLine;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Recognises command lines that reboot or power off a node, by the programs that they name. A reboot inside a script is
 * not recognised, so the run asks the operator about it. Pure.
 */
public final class RebootCommands {

    private static final Set<String> PROGRAMS = Set.of("reboot", "poweroff", "halt", "shutdown", "kexec");

    private RebootCommands() {}

    public static boolean takesNodeDown(Command command) {
        return command.kind() == Command.Kind.LAST_ACT || takesNodeDown(command.line());
    }

    public static boolean takesNodeDown(String line) {
        try {
            return ShellLine.of(line).commands().stream().anyMatch(RebootCommands::takesNodeDown);
        } catch (IllegalArgumentException tooDeep) {
            return false;
        }
    }

    private static boolean takesNodeDown(List<String> words) {
        String program = words.get(0);
        Stream<String> verb =
                words.stream().skip(1).filter(word -> !word.startsWith("-")).limit(1);
        return program.equals("systemctl") ? verb.anyMatch(PROGRAMS::contains) : PROGRAMS.contains(program);
    }

    /**
     * Whether a reboot or shutdown was refused or never sent. A command that a signal ended does not count as refused,
     * because the shutdown may have killed it.
     */
    public static boolean hadNoEffect(CommandResult result) {
        return result instanceof NotStarted || (result instanceof Exited exited && !exited.ok() && exited.isAnswer());
    }
}
