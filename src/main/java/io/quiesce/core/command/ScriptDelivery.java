package io.quiesce.core.command;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * Turns a command with a script into a plain command, for a runner with a shell behind it. Pure.
 *
 * <p>Files and environment travel on standard input, which sudo passes on and which has no size limit. The node writes
 * the files to a folder in {@code .quiesce}. The interpreter reads them there, so they need no right to execute. Root's
 * read-only scripts go to {@link #IN_MEMORY} instead, so that a check needs no disk and leaves nothing on one.
 *
 * <p>The shell removes the folder when it exits. If the shell is killed, the runner that kills it removes it. After a power
 * cut, the next script on that node does.
 */
public final class ScriptDelivery {

    /** Follows the command's id in the name of the folder. */
    public static final String FOLDER_MARK = ".script-";

    public static final String IN_MEMORY = "/run/quiesce-scripts/";

    private static final String ON_DISK = "quiesce_folder=$PWD/" + Command.JOB_FOLDER + "\n";

    private static final String IN_MEMORY_FOR_ROOT =
            "if [ \"$HOME\" = /root ] && [ -O /run ] && [ -w /run ]; then quiesce_folder=" + IN_MEMORY + "; fi\n";

    // Exit code 126 means that the script did not run. The variable is set only if the whole input has arrived.
    private static final String RECEIVE = "quiesce_script=; eval \"$(cat)\"; [ -n \"$quiesce_script\" ] || exit 126; ";

    // A folder's name ends with the pid of its shell. Nodes may share a home, so it names the node too.
    private static final String PREPARE = """
            for quiesce_script in "$quiesce_folder"*%1$s.*; do
            [ ! -d "$quiesce_script" ] || kill -0 "${quiesce_script##*.}" 2>/dev/null || rm -rf "$quiesce_script"; done
            quiesce_script="$quiesce_folder"%2$s%1$s.$$
            trap 'rm -rf "$quiesce_script"' EXIT; trap 'exit 129' HUP; trap 'exit 141' PIPE; trap 'exit 143' TERM
            """;

    private ScriptDelivery() {}

    /** Returns a command without a script as it is. */
    public static Command plain(Target target, Command command) {
        return command.script()
                .map(call -> new Command(
                        command.id(),
                        line(call.script(), command.line()),
                        input(call, target, command),
                        command.kind(),
                        command.deadline(),
                        command.hostLocale(),
                        Optional.empty(),
                        command.byUser(),
                        command.secrets(),
                        command.purpose(),
                        command.job()))
                .orElse(command);
    }

    private static String line(Script script, String written) {
        List<String> words = script.interpreter();
        String interpreter = CommandLine.build(words.get(0), words.subList(1, words.size()));
        return RECEIVE
                + "exec </dev/null; %s %s %s"
                        .formatted(interpreter, path(script.name()), ScriptNames.arguments(written));
    }

    /** Wraps the input in braces, so that the shell runs none of it if it arrives truncated. */
    private static String input(ScriptCall call, Target target, Command command) {
        String ofNode = FOLDER_MARK + DigestUtils.sha256Hex(target.toString()).substring(0, 8);
        String name = call.script().name();
        StringBuilder input = new StringBuilder("{\n" + ON_DISK)
                .append(command.kind() == Command.Kind.READ ? IN_MEMORY_FOR_ROOT : "")
                .append(PREPARE.formatted(ofNode, command.id()));
        input.append("(umask 077; mkdir -p ").append(path(name.substring(0, name.lastIndexOf('/'))));
        call.script()
                .files()
                .forEach((file, text) ->
                        input.append(" &&\nprintf %%s %s > %s".formatted(CommandLine.quote(text), path(file))));
        input.append(") || exit 126\n");
        new TreeMap<>(call.environment())
                .forEach((variable, value) ->
                        input.append("export %s=%s\n".formatted(variable, CommandLine.quote(value))));
        return input.append("}\n").toString();
    }

    private static String path(String name) {
        return "\"$quiesce_script\"/" + CommandLine.quote(name);
    }
}
