package io.quiesce.app.start;

import io.quiesce.app.cli.Cli;
import io.quiesce.app.cli.Console;
import io.quiesce.app.cli.client.AbortCommand;
import io.quiesce.app.cli.client.AnswerCommand;
import io.quiesce.app.cli.client.FollowCommand;
import io.quiesce.app.cli.client.LogsCommand;
import io.quiesce.app.cli.client.PlanCommand;
import io.quiesce.app.cli.client.RunCommand;
import io.quiesce.app.cli.client.RunsCommand;
import io.quiesce.app.cli.client.StatusCommand;
import io.quiesce.app.cli.client.SupportBundleCommand;
import io.quiesce.app.cli.database.DatabaseCommand;
import io.quiesce.app.cli.inventory.CheckCommand;
import io.quiesce.app.cli.inventory.InitCommand;
import io.quiesce.app.cli.inventory.InventoryCommand;
import io.quiesce.app.cli.lint.DiagramCommand;
import io.quiesce.app.cli.lint.LintCommand;
import io.quiesce.app.cli.verify.VerifyCommand;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The commands of the command line, in the order of the help. Only the one that is called is loaded. */
public final class Commands {

    private static final Map<String, Supplier<Class<?>>> BY_NAME = new LinkedHashMap<>();

    private static final Set<String> SHARED_OPTIONS = Set.of("--help", "-h", "--version", "-V", "--json");

    static {
        // without a server
        BY_NAME.put("init", () -> InitCommand.class);
        BY_NAME.put("check", () -> CheckCommand.class);
        BY_NAME.put("lint", () -> LintCommand.class);
        BY_NAME.put("diagram", () -> DiagramCommand.class);
        BY_NAME.put("inventory", () -> InventoryCommand.class);
        BY_NAME.put("verify", () -> VerifyCommand.class);
        BY_NAME.put("database", () -> DatabaseCommand.class);
        BY_NAME.put(LabCommand.NAME, () -> LabCommand.class);

        // with a server
        BY_NAME.put("status", () -> StatusCommand.class);
        BY_NAME.put("runs", () -> RunsCommand.class);
        BY_NAME.put("plan", () -> PlanCommand.class);
        BY_NAME.put("run", () -> RunCommand.class);
        BY_NAME.put("follow", () -> FollowCommand.class);
        BY_NAME.put("logs", () -> LogsCommand.class);
        BY_NAME.put("answer", () -> AnswerCommand.class);
        BY_NAME.put("abort", () -> AbortCommand.class);
        BY_NAME.put("support-bundle", () -> SupportBundleCommand.class);
    }

    private Commands() {}

    static Set<String> names() {
        return BY_NAME.keySet();
    }

    /** Whether these arguments are for a command, and not for the server. */
    static boolean areCalledBy(String... args) {
        return args.length > 0
                && (BY_NAME.containsKey(args[0]) || Stream.of(args).anyMatch(SHARED_OPTIONS::contains));
    }

    /** Whether the command is the lab, which alone starts Spring. */
    static boolean isLab(String... args) {
        return Stream.of(args).filter(BY_NAME::containsKey).limit(1).anyMatch(LabCommand.NAME::equals);
    }

    /** Returns the exit code. */
    public static int run(Console console, String... args) {
        Supplier<Class<?>> called = args.length == 0 ? null : BY_NAME.get(args[0]);
        return (called == null ? all(console) : new Cli(console, List.of(called.get()))).run(args);
    }

    static Cli all(Console console) {
        return new Cli(
                console, BY_NAME.values().stream().<Class<?>>map(Supplier::get).toList());
    }
}
