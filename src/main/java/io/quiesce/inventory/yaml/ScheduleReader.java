package io.quiesce.inventory.yaml;

import io.quiesce.inventory.MaintenanceWindow;
import io.quiesce.inventory.Node;
import io.quiesce.inventory.Schedule;
import io.quiesce.inventory.Schedule.PlanOnly;
import io.quiesce.inventory.Stack;
import io.quiesce.inventory.Timing;
import io.quiesce.inventory.WrittenDuration;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Reads the schedule of one cluster. Whether a runbook is deployed and takes its variables shows only at its start. */
final class ScheduleReader {

    private static final int MAX_RUNBOOK = 255;
    private static final int MAX_REASON = 2000;
    private static final Duration ASK_BEFORE = Duration.ofHours(12);
    private static final Duration MAX_TIME = Duration.ofDays(30);
    private static final String EXPECTED_TIME = "a time such as 4h, from 1 minute to 30 days";
    private static final List<String> RESERVED = List.of("cluster", "reason", "planOnly", "node");
    private static final List<String> RESERVED_IN_WINDOW =
            List.of("cluster", "reason", "planOnly", "node", "notBefore", "notAfter");

    private final Optional<Stack> stack;
    private final List<String> nodes;
    private final Map<List<String>, String> pathsByEntry = new HashMap<>();

    ScheduleReader(Optional<Stack> stack, List<Node> nodes) {
        this.stack = stack;
        this.nodes = nodes.stream().map(Node::name).toList();
    }

    Schedule read(Fields cluster) {
        Fields fields = cluster.under("schedule", "state", "readiness", "windows");
        return new Schedule(
                timing(fields, "state", Timing.Every.EXPECTED, Timing.Every::parse),
                fields.get("readiness").stream()
                        .flatMap(list -> list.items("a list of runbooks, each with cron or every").stream())
                        .flatMap(at -> planOnly(at).stream())
                        .toList(),
                fields.get("windows").stream()
                        .flatMap(list -> list.items("a list of runbooks, each with cron and lasts").stream())
                        .flatMap(at -> window(at).stream())
                        .toList());
    }

    private Optional<PlanOnly> planOnly(YamlValue at) {
        Fields fields = at.fields("runbook", "node", "variables", "cron", "every");
        Optional<String> runbook = runbook(fields);
        String node = node(fields);
        Map<String, String> variables = variables(fields, RESERVED);
        Optional<Timing> timing = timing(fields);
        runbook.ifPresent(id -> requireUnique(at, List.of(id, node), "runbook and node"));
        return runbook.flatMap(id -> timing.map(when -> new PlanOnly(id, node, variables, when)));
    }

    private Optional<MaintenanceWindow> window(YamlValue at) {
        Fields fields = at.fields("runbook", "node", "variables", "cron", "lasts", "ask-before", "reason");
        Optional<String> runbook = runbook(fields);
        String node = node(fields);
        Map<String, String> variables = variables(fields, RESERVED_IN_WINDOW);
        Optional<Timing.Cron> cron = fields.readRequired("cron", Timing.Cron.EXPECTED, Timing.Cron::parse);
        Optional<Duration> lasts = fields.readRequired("lasts", EXPECTED_TIME, ScheduleReader::time);
        Duration askBefore = fields.readOptional("ask-before", EXPECTED_TIME, ScheduleReader::time)
                .orElse(ASK_BEFORE);
        String reason = fields.get("reason")
                .flatMap(text -> text.text("a reason of up to 2,000 characters", its -> its.length() <= MAX_REASON))
                .orElse("Maintenance window");
        Optional<MaintenanceWindow> window = runbook.flatMap(id -> cron.flatMap(
                when -> lasts.map(time -> new MaintenanceWindow(id, node, variables, reason, when, time, askBefore))));
        window.ifPresent(its -> requireUnique(at, List.of(its.digest("")), "window"));
        return window;
    }

    private static Optional<Duration> time(String text) {
        return WrittenDuration.parse(text).filter(time -> time.toMinutes() >= 1 && time.compareTo(MAX_TIME) <= 0);
    }

    private void requireUnique(YamlValue at, List<String> entry, String what) {
        String other = pathsByEntry.putIfAbsent(entry, at.path());
        if (other != null) {
            at.reportFault("the same %s as %s".formatted(what, other), "each of them once");
        }
    }

    private Optional<String> runbook(Fields fields) {
        String ofStack = "the id of a runbook with a plan"
                + stack.map(it -> ", which begins with " + it.id() + "-").orElse("");
        return fields.require("runbook", ofStack).flatMap(id -> id.text(ofStack, this::isRunbook));
    }

    private String node(Fields fields) {
        String ofCluster = "the name of a node of this cluster";
        return fields.requireIfPresent("node", ofCluster)
                .flatMap(name -> name.text(ofCluster, nodes::contains))
                .orElse("");
    }

    private boolean isRunbook(String id) {
        return id.length() <= MAX_RUNBOOK
                && stack.map(it -> it.ownsRunbook(id) && !id.equals(it.statusRunbook()))
                        .orElse(true);
    }

    private static Map<String, String> variables(Fields fields, List<String> reserved) {
        Map<String, String> variables = new HashMap<>();
        fields.get("variables")
                .map(at -> at.entries("a map of start variables, such as leaveOut: node3"))
                .orElse(Map.of())
                .forEach((name, value) -> {
                    if (reserved.contains(name)) {
                        value.reportFault(
                                "the name " + YamlValue.quoted(name),
                                "none of %s, which the schedule sets".formatted(String.join(", ", reserved)));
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
