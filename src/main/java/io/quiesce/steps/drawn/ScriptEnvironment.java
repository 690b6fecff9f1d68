package io.quiesce.steps.drawn;

import io.quiesce.inventory.Application;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Node;
import io.quiesce.inventory.Role;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The variables that a script gets. {@code docs/scripts.md} lists them. Pure. */
final class ScriptEnvironment {

    static final String NODE = "QUIESCE_NODE";
    static final String FIRST = "QUIESCE_FIRST";
    static final String GO_ON = "QUIESCE_GO_ON";
    static final String ON_BATTERY = "QUIESCE_ON_BATTERY";
    static final String TOLERATED = "QUIESCE_TOLERATED";
    static final String PASSING = "QUIESCE_PASSING";

    private ScriptEnvironment() {}

    /**
     * Returns the variables that are the same on all nodes.
     *
     * @param skipped the names that people skipped or left out; only those of nodes are passed on
     */
    static Map<String, String> sharedVariables(Cluster cluster, String runId, Set<String> skipped) {
        Map<String, String> variables = new TreeMap<>();
        variables.put("QUIESCE_CLUSTER", cluster.name());
        variables.put("QUIESCE_RUN", runId);
        variables.put(
                "QUIESCE_NODES",
                cluster.nodes().stream().map(ScriptEnvironment::line).collect(Collectors.joining("\n")));
        variables.put(
                "QUIESCE_SKIPPED",
                cluster.nodeNames().stream().filter(skipped::contains).collect(Collectors.joining(" ")));
        variables.put(
                "QUIESCE_APPLICATIONS",
                cluster.applications().stream().map(Application::name).collect(Collectors.joining(" ")));
        new TreeMap<>(cluster.facts())
                .forEach((name, values) ->
                        variables.put("QUIESCE_FACT_" + name.toUpperCase(Locale.ROOT), String.join("\n", values)));
        return variables;
    }

    private static String line(Node node) {
        String roles = node.roles().stream().map(Role::word).sorted().collect(Collectors.joining(","));
        return "%s %s %s".formatted(node.name(), node.address(), roles).strip();
    }
}
