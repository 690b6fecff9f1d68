package io.quiesce.core.command;

import static java.util.Map.entry;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Knows the programs that run something else, and which of their arguments they run: shells, interpreters, and wrappers
 * such as {@code timeout}. The options are those of the programs' manual pages.
 */
final class Launchers {

    /** Is told what a program does with its arguments. */
    interface Listener {

        /** The program starts this command. */
        void command(List<ShellArgument> command);

        /** The program has a shell read this text, with these positional parameters. */
        void script(ShellArgument script, List<ShellArgument> parameters);

        /** The program runs these arguments as code, or runs the files that they name. */
        void code(List<ShellArgument> arguments);

        /** The program would take these arguments as options if they began with a hyphen, and has options that run code. */
        void options(List<ShellArgument> arguments);

        /** The program runs what it reads from standard input. */
        void runsInput();
    }

    private static final int NEVER = Integer.MAX_VALUE;
    private static final Pattern SHELL = Pattern.compile("(ba|da|a|k|mk|z|c|tc|fi|rba)?sh|\\$SHELL");
    private static final Pattern VERSION = Pattern.compile("[0-9.]{1,8}$");
    private static final Set<String> SCRIPTING = Set.of("python", "perl", "ruby");
    private static final Set<String> JOINING = Set.of("eval", "alias", "parallel", "tmux", "screen", "sg");
    private static final Set<String> RUNNING_INPUT = Set.of("at", "batch", "crontab");
    private static final Set<String> PRINTING = Set.of("echo", "printf", "grep", "pgrep", "logger", "case");

    /** @param operands how many operands precede the command */
    private record Wrapper(String withValue, int operands) {}

    private static final Wrapper PLAIN = new Wrapper("", 0);
    private static final Wrapper CONTAINER = new Wrapper(
            "-e -u -w -v -p -h --env --env-file --user --workdir --volume --name --network --entrypoint", 1);
    private static final Map<String, Wrapper> WRAPPERS = Map.ofEntries(
            entry("nohup", PLAIN),
            entry("setsid", PLAIN),
            entry("builtin", PLAIN),
            entry("busybox", PLAIN),
            entry("command", PLAIN),
            entry("unshare", PLAIN),
            entry("exec", new Wrapper("-a", 0)),
            entry("time", new Wrapper("-f -o --format --output", 0)),
            entry("env", new Wrapper("-u -C -S --unset --chdir --split-string", 0)),
            entry("sudo", new Wrapper("-u -g -h -p -C -D -R -T -U -r -t --user --group --host --prompt --chdir", 0)),
            entry("doas", new Wrapper("-u -C", 0)),
            entry("pkexec", new Wrapper("--user", 0)),
            entry("setpriv", new Wrapper("--reuid --regid --groups", 0)),
            entry("nice", new Wrapper("-n --adjustment", 0)),
            entry("ionice", new Wrapper("-c -n --class --classdata", 0)),
            entry("stdbuf", new Wrapper("-i -o -e", 0)),
            entry("strace", new Wrapper("-e -o -p -s -u", 0)),
            entry("sshpass", new Wrapper("-p -f -d -P", 0)),
            entry("nsenter", new Wrapper("-t -S -G --target", 0)),
            entry("systemd-run", new Wrapper("-u -p -E -M -H --unit --property --setenv --uid --gid --slice", 0)),
            entry("cephadm shell", new Wrapper("-n -c -k -m -e --name --fsid --config --keyring --mount --env", 0)),
            entry("timeout", new Wrapper("-s -k --signal --kill-after", 1)),
            entry("flock", new Wrapper("-w -E -c --timeout --wait --conflict-exit-code --command", 1)),
            entry("chroot", new Wrapper("--userspec --groups", 1)),
            entry("chrt", new Wrapper("", 1)),
            entry("taskset", new Wrapper("", 1)),
            entry("gosu", new Wrapper("", 1)),
            entry("ip netns exec", new Wrapper("", 1)),
            entry("lxc exec", new Wrapper("--env --user --cwd", 1)),
            entry("kubectl exec", new Wrapper("-c -n --container --namespace", 1)),
            entry("docker exec", CONTAINER),
            entry("docker run", CONTAINER),
            entry("podman exec", CONTAINER),
            entry("podman run", CONTAINER));

    /** Where a program takes its code from if no option supplies it. */
    private enum Source {
        OPERAND,
        OPERAND_OR_INPUT,
        INPUT,
        NONE
    }

    /**
     * @param code the options whose value is code, or names a file of code
     * @param data the other options that take a value
     */
    private record Interpreter(String code, String data, Source source, int optionsEndAt) {}

    private static final Interpreter AWK = new Interpreter("-f -e --file --source", "-F -v", Source.OPERAND, 1);
    private static final Interpreter MYSQL = new Interpreter("-e --execute", "-h -P -u -D -S", Source.INPUT, NEVER);
    private static final Map<String, Interpreter> INTERPRETERS = Map.ofEntries(
            entry("python", new Interpreter("-c -m", "-W -X", Source.OPERAND_OR_INPUT, 1)),
            entry("perl", new Interpreter("-e -E -M", "-I", Source.OPERAND_OR_INPUT, 1)),
            entry("ruby", new Interpreter("-e -r", "-I", Source.OPERAND_OR_INPUT, 1)),
            entry("node", new Interpreter("-e -p -r --eval --print", "", Source.OPERAND_OR_INPUT, 1)),
            entry("php", new Interpreter("-r -f", "-d", Source.OPERAND_OR_INPUT, 1)),
            entry("lua", new Interpreter("-e", "", Source.OPERAND_OR_INPUT, 1)),
            entry("tclsh", new Interpreter("", "", Source.OPERAND_OR_INPUT, 1)),
            entry("expect", new Interpreter("-c -f", "", Source.OPERAND_OR_INPUT, 1)),
            entry("awk", AWK),
            entry("gawk", AWK),
            entry("mawk", AWK),
            entry("sed", new Interpreter("-e -f --expression --file", "", Source.OPERAND, NEVER)),
            entry("psql", new Interpreter("-c -f --command --file", "-d -h -p -U -v -F", Source.INPUT, NEVER)),
            entry("mysql", MYSQL),
            entry("mariadb", MYSQL),
            entry("script", new Interpreter("-c --command", "", Source.INPUT, NEVER)),
            entry("rsync", new Interpreter("-e --rsh --rsync-path", "", Source.NONE, NEVER)),
            entry("scp", new Interpreter("-o -S -F", "-i -P -l", Source.NONE, NEVER)),
            entry("tar", new Interpreter("-I --to-command --checkpoint-action", "-f -C", Source.NONE, NEVER)));

    private Launchers() {}

    /**
     * Tells the listener what a command runs.
     *
     * @param input the names of the values that its standard input may carry
     */
    static void follow(List<ShellArgument> command, Set<String> input, Listener listener) {
        String program = command.get(0).program();
        List<ShellArgument> arguments = command.subList(1, command.size());
        if (SHELL.matcher(program).matches()) {
            shell(arguments, listener);
        } else if (JOINING.contains(program)) {
            listener.script(ShellArgument.joined(arguments), List.of());
        } else if (RUNNING_INPUT.contains(program)) {
            listener.runsInput();
        } else if (INTERPRETERS.containsKey(unversioned(program))) {
            interpreter(unversioned(program), arguments, listener);
        } else {
            switch (program) {
                case ".", "source" -> runFile(ProgramOptions.of(arguments, "", 1), listener);
                case "trap" -> listener.code(arguments);
                case "su", "runuser" -> su(arguments, listener);
                case "ssh", "rsh" -> ssh(arguments, listener);
                case "watch" ->
                    runJoined(ProgramOptions.of(arguments, "-n --interval", 1).operands(), listener);
                case "pdsh", "clush" ->
                    runJoined(ProgramOptions.of(arguments, "-w -x -g -l", 1).operands(), listener);
                case "xargs" -> xargs(arguments, input, listener);
                case "find" -> find(arguments, listener);
                default -> other(command, listener);
            }
        }
    }

    private static String unversioned(String program) {
        return VERSION.matcher(program).replaceFirst("");
    }

    private static void shell(List<ShellArgument> arguments, Listener listener) {
        ProgramOptions shell = ProgramOptions.of(arguments, "-o -O --rcfile --init-file", 1);
        listener.code(shell.options().stream().map(ProgramOptions.Option::value).toList());
        if (shell.hasAny("-c")) {
            listener.script(ShellArgument.joined(shell.firstOperand()), shell.operandsFrom(1));
        } else if (shell.hasAny("-s")) {
            listener.runsInput();
        } else {
            runFile(shell, listener);
        }
    }

    private static void runFile(ProgramOptions call, Listener listener) {
        listener.code(call.firstOperand());
        if (call.operands().isEmpty() || call.hasAny("-") || namesInput(call.firstOperand())) {
            listener.runsInput();
        }
    }

    private static boolean namesInput(List<ShellArgument> files) {
        return files.stream().anyMatch(file -> file.text().matches("-|/dev/stdin|/(dev|proc/self)/fd/0"));
    }

    private static void interpreter(String name, List<ShellArgument> arguments, Listener listener) {
        Interpreter interpreter = INTERPRETERS.getOrDefault(name, AWK);
        ProgramOptions call =
                ProgramOptions.of(arguments, interpreter.code() + " " + interpreter.data(), interpreter.optionsEndAt());
        List<ShellArgument> code = call.valuesOf(interpreter.code());
        listener.code(code);
        // python is the only one that stops reading options after its code
        listener.options(name.equals("python") ? List.of() : call.exposed());
        if (namesInput(code) || (code.isEmpty() && interpreter.source() == Source.INPUT)) {
            listener.runsInput();
        } else if (code.isEmpty() && interpreter.source() == Source.OPERAND) {
            listener.code(call.firstOperand());
        } else if (code.isEmpty() && interpreter.source() == Source.OPERAND_OR_INPUT) {
            if (call.hasAny("-")) {
                listener.runsInput();
            } else {
                runFile(call, listener);
            }
        }
    }

    private static void su(List<ShellArgument> arguments, Listener listener) {
        String script = "-c --command --session-command";
        String withValue = script + " -s --shell -u --user -g --group -G -w";
        ProgramOptions wrapper = ProgramOptions.of(arguments, withValue, 1);
        ProgramOptions su = ProgramOptions.of(arguments, withValue, NEVER);
        if (wrapper.hasAny("-u --user")) {
            listener.command(wrapper.operands());
            return;
        }
        listener.code(su.valuesOf("-s --shell"));
        listener.options(su.exposed());
        if (su.hasAny(script)) {
            listener.script(ShellArgument.joined(su.valuesOf(script)), su.operandsFrom(1));
        } else {
            shell(su.operandsFrom(1), listener);
        }
    }

    private static void ssh(List<ShellArgument> arguments, Listener listener) {
        ProgramOptions ssh =
                ProgramOptions.of(arguments, "-B -b -c -D -E -e -F -I -i -J -L -l -m -O -o -p -Q -R -S -W -w", 2);
        listener.code(ssh.valuesOf("-o -F -J -I").stream()
                .filter(option -> !option.text().matches("(?i)(ConnectTimeout|Port)[= ].*"))
                .toList());
        listener.options(ssh.exposed());
        runJoined(ssh.operandsFrom(1), listener);
    }

    /** A shell reads the words, joined by blanks. Without words it reads its input. */
    private static void runJoined(List<ShellArgument> words, Listener listener) {
        if (words.isEmpty()) {
            listener.runsInput();
        } else {
            listener.script(ShellArgument.joined(words), List.of());
        }
    }

    private static void xargs(List<ShellArgument> arguments, Set<String> input, Listener listener) {
        ProgramOptions xargs = ProgramOptions.of(arguments, "-a -d -E -I -L -n -P -s --max-args --delimiter", 1);
        List<ShellArgument> command = new ArrayList<>(xargs.operands());
        if (xargs.hasAny("-I -i --replace")) {
            String mark = xargs.hasAny("-I") ? xargs.valuesOf("-I").get(0).text() : "{}";
            command = replacing(command, mark, input);
        } else if (!command.isEmpty()) {
            command.add(new ShellArgument("$@", input));
        }
        listener.command(command);
    }

    private static void find(List<ShellArgument> arguments, Listener listener) {
        int start = -1;
        for (int i = 0; i < arguments.size(); i++) {
            String text = arguments.get(i).text();
            if (start < 0 && text.matches("-(exec|ok)(dir)?")) {
                start = i + 1;
            } else if (start >= 0 && text.matches("[;+]")) {
                Set<String> found =
                        ShellArgument.joined(arguments.subList(0, start)).values();
                listener.command(replacing(arguments.subList(start, i), "{}", found));
                start = -1;
            }
        }
    }

    private static List<ShellArgument> replacing(List<ShellArgument> command, String mark, Set<String> values) {
        return command.stream()
                .map(word -> word.text().contains(mark)
                        ? new ShellArgument(
                                word.text(),
                                ShellArgument.joined(List.of(word, new ShellArgument(mark, values)))
                                        .values())
                        : word)
                .toList();
    }

    private static void other(List<ShellArgument> command, Listener listener) {
        String name = command.get(0).program();
        for (int words = 1; words <= Math.min(3, command.size()); words++) {
            Wrapper wrapper = WRAPPERS.get(name);
            if (wrapper != null) {
                wrapper(name, wrapper, command.subList(words, command.size()), listener);
                return;
            }
            name += words < command.size() ? " " + command.get(words).text() : "";
        }
        if (!PRINTING.contains(command.get(0).program())) {
            unknownWrapper(command, listener);
        }
    }

    private static void wrapper(String name, Wrapper wrapper, List<ShellArgument> arguments, Listener listener) {
        ProgramOptions call = ProgramOptions.of(arguments, wrapper.withValue(), wrapper.operands() + 1);
        List<ShellArgument> command = call.operandsFrom(wrapper.operands());
        if ((name.equals("command") && call.hasAny("-v -V")) || (name.equals("sudo") && call.hasAny("-l --list"))) {
            return;
        }
        List<ShellArgument> script = new ArrayList<>(
                switch (name) {
                    case "env" -> call.valuesOf("-S --split-string");
                    case "flock" -> call.valuesOf("-c --command");
                    default -> call.valuesOf("--entrypoint");
                });
        if (!script.isEmpty() || (name.matches("sudo|doas") && call.hasAny("-i -s --login --shell"))) {
            script.addAll(command);
            runJoined(script, listener);
        } else if (command.isEmpty() && name.matches("chroot|nsenter|unshare|cephadm shell")) {
            listener.runsInput();
        } else {
            listener.command(command);
        }
    }

    /** Treats an unknown program as a wrapper if its arguments include a shell or interpreter followed by an option. */
    private static void unknownWrapper(List<ShellArgument> command, Listener listener) {
        for (int i = 1; i < command.size() - 1; i++) {
            String program = command.get(i).program();
            boolean runsCode = SHELL.matcher(program).matches() || SCRIPTING.contains(unversioned(program));
            if (runsCode && command.get(i + 1).text().startsWith("-")) {
                listener.command(command.subList(i, command.size()));
                return;
            }
        }
    }
}
