package io.quiesce.app.cli.inventory;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The result of an import, and its text. SSH settings that all nodes share are written once. Pure. */
record ImportedInventory(List<ImportedCluster> clusters, List<Omission> omissions) {

    private static final Pattern PLAIN = Pattern.compile("(?!(?i:null)$)(~/|[\\w./])[\\w./@-]*");
    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cc}\\u2028\\u2029\\uFFFE\\uFFFF]");

    record ImportedCluster(String name, String stack, List<ImportedNode> nodes) {}

    record ImportedNode(
            String name, String address, List<String> roles, Map<String, Object> ssh, Map<String, Object> facts) {}

    List<ImportedNode> nodes() {
        return clusters.stream().flatMap(cluster -> cluster.nodes().stream()).toList();
    }

    String yaml() {
        StringBuilder yaml = new StringBuilder("# Imported from Ansible.\n");
        omissions.forEach(omission -> yaml.append("# ")
                .append(UNPRINTABLE.matcher(omission.sentence()).replaceAll("?"))
                .append('\n'));
        Map<String, Object> everywhere = shared(nodes());
        yaml.append("quiesce:\n").append(block("  ", everywhere)).append("  clusters:\n");
        for (ImportedCluster cluster : clusters) {
            Map<String, Object> inCluster = shared(cluster.nodes());
            yaml.append("    - name: %s\n      stack: %s\n".formatted(flow(cluster.name()), flow(cluster.stack())))
                    .append(block("      ", without(inCluster, everywhere)))
                    .append("      nodes:\n");
            cluster.nodes()
                    .forEach(node -> yaml.append("        - ")
                            .append(flow(entry(node, inCluster)))
                            .append('\n'));
        }
        return yaml.toString();
    }

    private static Map<String, Object> entry(ImportedNode node, Map<String, Object> inherited) {
        Map<String, Object> entry = new LinkedHashMap<>();
        entry.put("name", node.name());
        entry.put("address", node.address());
        entry.put("roles", node.roles());
        entry.put("ssh", without(node.ssh(), inherited));
        entry.put("facts", node.facts());
        entry.values().removeAll(List.of(List.of(), Map.of()));
        return entry;
    }

    private static Map<String, Object> shared(List<ImportedNode> nodes) {
        Map<String, Object> shared = new LinkedHashMap<>(nodes.get(0).ssh());
        nodes.forEach(node -> shared.entrySet().retainAll(node.ssh().entrySet()));
        return shared;
    }

    private static Map<String, Object> without(Map<String, Object> settings, Map<String, Object> inherited) {
        Map<String, Object> own = new LinkedHashMap<>(settings);
        own.keySet().removeAll(inherited.keySet());
        return own;
    }

    private static String block(String indent, Map<String, Object> ssh) {
        return ssh.isEmpty()
                ? ""
                : ssh.entrySet().stream()
                        .map(setting -> indent + "  " + pair(setting) + "\n")
                        .collect(Collectors.joining("", indent + "ssh:\n", ""));
    }

    private static String pair(Map.Entry<?, ?> entry) {
        return flow(entry.getKey()) + ": " + flow(entry.getValue());
    }

    /** Writes a value on one line of YAML, in quotes if it needs them. */
    static String flow(Object value) {
        if (value instanceof Map<?, ?> map) {
            return map.entrySet().stream().map(ImportedInventory::pair).collect(Collectors.joining(", ", "{ ", " }"));
        }
        if (value instanceof Collection<?> items) {
            return items.stream().map(ImportedInventory::flow).collect(Collectors.joining(", ", "[", "]"));
        }
        String text = value.toString();
        if (PLAIN.matcher(text).matches()) {
            return text;
        }
        String escaped = UNPRINTABLE
                .matcher(text.replace("\\", "\\\\").replace("\"", "\\\""))
                .replaceAll(found -> "\\\\u%04x".formatted((int) found.group().charAt(0)));
        return '"' + escaped + '"';
    }
}
