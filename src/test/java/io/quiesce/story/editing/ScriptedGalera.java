package io.quiesce.story.editing;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.Output;
import io.quiesce.core.command.ScriptSyntax;
import io.quiesce.core.command.Target;
import io.quiesce.story.scripted.ScriptedCluster;
import java.time.Clock;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Three database hosts. Each knows only how far its own data has come. */
final class ScriptedGalera extends ScriptedCluster {

    static final String FOLDER = "scripts/galera/";

    final Map<String, Integer> positions = new HashMap<>(Map.of("db-1", 9, "db-2", 10, "db-3", 10));
    final Set<String> stopped = new HashSet<>();
    final Set<String> ignoringStop = new HashSet<>();

    /** What the parser of each host says about the scripts. */
    String syntaxErrors = "";

    private final Map<String, Integer> starts = new HashMap<>();
    private String first = "";
    private boolean isScriptBroken;

    ScriptedGalera(Clock clock) {
        super("galera", clock, "db-1", "db-2", "db-3");
        on(FOLDER + "(status|may-stop|healthy).sh.*", (node, line) -> prints("All is well."));
        on(FOLDER + "drain.sh .*", (node, line) -> changed("drain", node));
        on(
                FOLDER + "return.sh .*",
                (node, line) -> isScriptBroken ? exits(1, "no such option") : changed("return", node));
        on(
                FOLDER + "first.sh",
                (node, line) -> prints("It is known.", "node: %s: %s".formatted(node, positions.get(node))));
        on(FOLDER + "stop.sh .*", (node, line) -> {
            if (!ignoringStop.contains(node)) {
                stopped.add(node);
            }
            return changed("stop", node);
        });
        on(FOLDER + "start.sh .*", (node, line) -> {
            if (stopped.remove(node)) {
                starts.merge(node, 1, Integer::sum);
            }
            return changed(node.equals(first) ? "bootstrap" : "start", node);
        });
        on(
                "systemctl show .* -- mariadb.service",
                (node, line) -> prints(
                        "Id=mariadb.service",
                        "ActiveState=" + (stopped.contains(node) ? "inactive" : "active"),
                        "InvocationID=" + starts.getOrDefault(node, 0)));
        on(Pattern.quote(ScriptSyntax.LINE), (node, line) -> prints(syntaxErrors));
        on(
                "scripts/checks/version.sh",
                (node, line) -> node.equals("db-3")
                        ? new CommandResult.Exited(1, Output.of("<b>10.6</b>\n"), Output.EMPTY)
                        : prints("10.11"));
    }

    @Override
    public synchronized CommandResult run(Target target, Command command) {
        command.script().ifPresent(call -> {
            first = call.environment().getOrDefault("QUIESCE_FIRST", "");
            isScriptBroken = call.script().listing().contains("--misspelt");
        });
        return super.run(target, command);
    }
}
