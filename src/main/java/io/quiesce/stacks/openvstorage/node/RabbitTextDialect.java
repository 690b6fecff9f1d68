package io.quiesce.stacks.openvstorage.node;

import static io.quiesce.stacks.openvstorage.node.RabbitMq.WHAT;

import io.quiesce.core.command.UnreadableOutputException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the sections that {@code rabbitmqctl cluster_status} prints since 3.8. */
final class RabbitTextDialect {

    private static final Pattern PARTITION = Pattern.compile("Node (\\S+) cannot communicate with (.+)");
    private static final Set<String> HEADINGS = Set.of(
            "Basics",
            "Cluster name",
            "Cluster Tags",
            "Disk Nodes",
            "RAM Nodes",
            "Running Nodes",
            "Versions",
            "CPU Cores",
            "Maintenance status",
            "Alarms",
            "Network Partitions",
            "Listeners",
            "Feature flags");

    private RabbitTextDialect() {}

    static RabbitState parse(String out) {
        Map<String, List<String>> sections = sections(out);
        if (!sections.containsKey("Network Partitions") || out.endsWith("Network Partitions")) {
            throw new UnreadableOutputException(WHAT, out, "a section 'Network Partitions'");
        }
        Set<String> nodes = new TreeSet<>(sections.getOrDefault("Disk Nodes", List.of()));
        nodes.addAll(sections.getOrDefault("RAM Nodes", List.of()));
        Set<String> running = new TreeSet<>(sections.getOrDefault("Running Nodes", List.of()));
        Map<String, Set<String>> partitions = new TreeMap<>();
        for (String line : sections.getOrDefault("Network Partitions", List.of())) {
            Matcher matcher = PARTITION.matcher(line);
            if (!matcher.matches()) {
                throw new UnreadableOutputException(WHAT, line, "'Node … cannot communicate with …'");
            }
            partitions.put(
                    matcher.group(1), new TreeSet<>(List.of(matcher.group(2).split(",\\s*", -1))));
        }
        List<String> listeners = sections.get("Listeners");
        Set<String> silent = new TreeSet<>(running);
        silent.removeIf(node ->
                listeners == null || listeners.stream().anyMatch(line -> line.startsWith("Node: " + node + ",")));
        return RabbitMq.checkedView(nodes, running, silent, partitions, sections.getOrDefault("Alarms", List.of()));
    }

    private static Map<String, List<String>> sections(String out) {
        Map<String, List<String>> sections = new TreeMap<>();
        List<String> current = new ArrayList<>();
        for (String line : out.lines().map(String::strip).toList()) {
            if (HEADINGS.contains(line)) {
                current = new ArrayList<>();
                sections.put(line, current);
            } else if (!line.isEmpty() && !line.equals("(none)")) {
                current.add(line);
            }
        }
        return sections;
    }
}
