package io.quiesce.app.cli;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.Constructor;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.IFactory;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * Parses the arguments and runs one command.
 *
 * <p>A command is a {@code Callable<Integer>} with picocli's annotations, which returns an {@link Exit} code or throws
 * {@link CliException}. Its constructor may take the {@link Console}. Each gets {@code --help} and {@code --json}.
 */
public final class Cli {

    private static final String[] SERVER_HELP = {
        "",
        "Without a command, Quiesce starts the server:",
        "  --inventory=FILE   The clusters. Default: inventory.yml, or else the lab.",
        "  --NAME=VALUE       A setting, such as --server.port=8080.",
        "",
        "Exit codes: 0 success, 1 a problem was found or a run failed, 2 usage error."
    };

    private final Console console;
    private final CommandLine root;

    public Cli(Console console, List<Class<?>> commands) {
        this.console = console;
        CommandSpec spec = CommandSpec.create().name("quiesce");
        spec.usageMessage()
                .description("Runbooks that safely shut down, restart and reboot clusters.")
                .footer(SERVER_HELP);
        spec.addOption(OptionSpec.builder("-V", "--version")
                .versionHelp(true)
                .description("Print the version.")
                .build());
        IFactory factory = new WithConsole(console);
        root = new CommandLine(spec, factory);
        commands.forEach(command -> root.addSubcommand(new CommandLine(command, factory)));
        addSharedOptions(root);
        // a value that begins with @ is a value, and never the name of a file with more arguments
        root.setExpandAtFiles(false).setCaseInsensitiveEnumValuesAllowed(true);
    }

    private static void addSharedOptions(CommandLine command) {
        command.getCommandSpec()
                .addOption(OptionSpec.builder("--json")
                        .arity("0")
                        .description("Print the result as JSON, and ask nothing.")
                        .build())
                .addOption(OptionSpec.builder("-h", "--help")
                        .usageHelp(true)
                        .description("Print this help.")
                        .build());
        command.getSubcommands().values().forEach(Cli::addSharedOptions);
    }

    /** The commands and their options, with which the shell's completion is compared. */
    public CommandLine model() {
        return root;
    }

    /** Returns the exit code. */
    public int run(String... args) {
        // known before parsing, so that wrong usage is reported as JSON too
        console.useJson(List.of(args).contains("--json"));
        try {
            return execute(root.parseArgs(args));
        } catch (ParameterException wrong) {
            return report(console, CliException.usage(explained(wrong)));
        } catch (CommandLine.ExecutionException e) {
            Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
            if (cause instanceof Exit.Reason reason) {
                return report(console, String.valueOf(cause.getMessage()), reason.exitCode());
            }
            StringWriter trace = new StringWriter();
            cause.printStackTrace(new PrintWriter(trace));
            console.note(trace.toString().stripTrailing());
            return report(console, "The command failed unexpectedly: " + cause, Exit.FAULT);
        } finally {
            console.clearProgress();
        }
    }

    private int execute(ParseResult parsed) {
        for (CommandLine command : parsed.asCommandLineList()) {
            if (command.isUsageHelpRequested()) {
                console.useJson(false);
                console.lines(command.getUsageMessage(Ansi.OFF).stripTrailing());
                return Exit.OK;
            }
        }
        if (root.isVersionHelpRequested()) {
            String version = Objects.requireNonNullElse(Cli.class.getPackage().getImplementationVersion(), "unknown");
            console.line("Quiesce ", version);
            console.document(Map.of("version", version));
            return Exit.OK;
        }
        List<CommandLine> path = parsed.asCommandLineList();
        CommandLine last = path.getLast();
        if (path.size() == 1 || !last.getSubcommands().isEmpty()) {
            throw new ParameterException(
                    last,
                    "A command is missing: "
                            + String.join(", ", last.getSubcommands().keySet()) + ".");
        }
        return new CommandLine.RunLast().execute(parsed);
    }

    private static String explained(ParameterException wrong) {
        CommandSpec command = wrong.getCommandLine().getCommandSpec();
        String message = String.valueOf(wrong.getMessage());
        List<String> unmatched = wrong instanceof UnmatchedArgumentException unknown
                ? unknown.getUnmatched()
                : wrong.getCommandLine().getUnmatchedArguments();
        if (!unmatched.isEmpty()) {
            // only the name is repeated, since the value may be a secret
            String typed = unmatched.get(0).split("=", 2)[0];
            message = typed.startsWith("-")
                    ? "Unknown option " + typed + "."
                            + Spelling.hint(typed, command.optionsMap().keySet())
                    : "Unexpected argument " + typed + "."
                            + Spelling.hint(typed, command.subcommands().keySet());
        }
        return message + "\nSee '" + command.qualifiedName() + " --help'.";
    }

    /** Prints the failure, and returns its exit code. */
    public static int report(Console console, CliException failure) {
        return report(console, String.valueOf(failure.getMessage()), failure.exitCode());
    }

    private static int report(Console console, String message, int exitCode) {
        console.note(message);
        console.document(Map.of("error", message));
        return exitCode;
    }

    private record WithConsole(Console console) implements IFactory {
        @Override
        public <K> K create(Class<K> type) throws Exception {
            for (Constructor<?> constructor : type.getDeclaredConstructors()) {
                if (List.of(constructor.getParameterTypes()).equals(List.of(Console.class))) {
                    constructor.setAccessible(true);
                    return type.cast(constructor.newInstance(console));
                }
            }
            return CommandLine.defaultFactory().create(type);
        }
    }
}
