package io.quiesce.inventory.yaml;

import io.quiesce.inventory.Node;
import io.quiesce.inventory.Schedule;
import io.quiesce.inventory.Schedule.PlanOnly;
import io.quiesce.inventory.Stack;
import io.quiesce.inventory.Timing;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Reads the schedule of one cluster. Whether a runbook is deployed and takes its variables shows only at its start. */
final class ScheduleReader {

    private static final int MAX_RUNBOOK = 255;
    private static final Set<String> RESERVED = Set.of("cluster", "reason", "planOnly", "node");

    private final Optional<Stack> stack;
    private final List<String> nodes;
    private final Map<List<String>, String> pathsByEntry = new HashMap<>();

    ScheduleReader(Optional<Stack> stack, List<Node> nodes) {
        this.stack = stack;
        this.nodes = nodes.stream().map(Node::name).toList();
    }

    Schedule read(Fields cluster) {
        Fields fields = cluster.under("schedule", "state", "readiness");
        List<YamlValue> entries = fields.get("readiness")
                .map(at -> at.items("a list of runbooks, each with cron or every"))
                .orElse(List.of());
        return new Schedule(
                timing(fields, "state", Timing.Every.EXPECTED, Timing.Every::parse),
                entries.stream().flatMap(at -> entry(at).stream()).toList());
    }

    private Optional<PlanOnly> entry(YamlValue at) {
        Fields fields = at.fields("runbook", "node", "variables", "cron", "every");
        String ofStack = "the id of a runbook with a plan"
                + stack.map(it -> ", which begins with " + it.id() + "-").orElse("");
        Optional<String> runbook = fields.require("runbook", ofStack).flatMap(id -> id.text(ofStack, this::isRunbook));
        String ofCluster = "the name of a node of this cluster";
        String node = fields.requireIfPresent("node", ofCluster)
                .flatMap(name -> name.text(ofCluster, nodes::contains))
                .orElse("");
        Map<String, String> variables = variables(fields);
        Optional<Timing> timing = timing(fields);
        String other = runbook.map(id -> pathsByEntry.putIfAbsent(List.of(id, node), at.path()))
                .orElse(null);
        if (other != null) {
            at.reportFault("the same runbook and node as " + other, "each of them once");
        }
        return runbook.flatMap(id -> timing.map(when -> new PlanOnly(id, node, variables, when)));
    }

    private boolean isRunbook(String id) {
        return id.length() <= MAX_RUNBOOK
                && stack.map(it -> it.ownsRunbook(id) && !id.equals(it.statusRunbook()))
                        .orElse(true);
    }

    private static Map<String, String> variables(Fields fields) {
        Map<String, String> variables = new HashMap<>();
        fields.get("variables")
                .map(at -> at.entries("a map of start variables, such as leaveOut: node3"))
                .orElse(Map.of())
                .forEach((name, value) -> {
                    if (RESERVED.contains(name)) {
                        value.reportFault(
                                "the name " + YamlValue.quoted(name),
                                "none of cluster, reason, planOnly and node, which the schedule sets");
                    } else {
                        value.text("a single value").ifPresent(text -> variables.put(name, text));
                    }
                });
        return variables;
    }

    private static Optional<Timing> timing(Fields fields) {
        if (!fields.has("cron")) {
            return fields.require("every", Timing.Every.EXPECTED + ", or the key cron")
                    .flatMap(at -> at.read(Timing.Every.EXPECTED, Timing.Every::parse));
        }
        fields.reportFault("every", "set together with cron", "one of the two");
        return timing(fields, "cron", Timing.Cron.EXPECTED, Timing.Cron::parse);
    }

    private static <T extends Timing> Optional<Timing> timing(
            Fields fields, String key, String expected, Function<String, Optional<T>> grammar) {
        return fields.requireIfPresent(key, expected).flatMap(at -> at.read(expected, grammar));
    }
}
