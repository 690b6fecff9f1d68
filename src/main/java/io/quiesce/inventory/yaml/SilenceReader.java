package io.quiesce.inventory.yaml;

import io.quiesce.inventory.Node;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;

/** Reads the {@code silence} key of one cluster and its nodes. That of a node replaces the cluster's. */
public final class SilenceReader {

    private static final String KEY = "silence";
    private static final String NONE = "none";
    private static final Pattern LABEL = Pattern.compile("[A-Za-z_]\\w*");
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{\\{\\s*(\\w+)\\s*}}");
    private static final String EXPECTED = "a regular expression that does not match an empty label";

    private final Optional<Map<String, YamlValue>> ofCluster;
    private final Map<String, List<String>> clusterFacts;

    /** A matcher of the cluster is filled in for each node, but its fault is recorded once. */
    private final Set<String> faultyPaths = new HashSet<>();

    SilenceReader(Fields cluster, Map<String, List<String>> clusterFacts) {
        this.ofCluster = matchers(cluster);
        this.clusterFacts = clusterFacts;
    }

    Map<String, String> read(Fields node, String name, String address, Map<String, List<String>> nodeFacts) {
        Optional<Map<String, YamlValue>> written = matchers(node).or(() -> ofCluster);
        if (written.isEmpty()) {
            return byDefault(name, address);
        }
        Map<String, List<String>> values = new HashMap<>(clusterFacts);
        values.putAll(nodeFacts);
        values.put("node", List.of(name));
        values.putIfAbsent("address", List.of(address));
        Map<String, String> matchers = new TreeMap<>();
        written.get().forEach((label, at) -> {
            if (!faultyPaths.contains(at.path())) {
                filled(label, at, values)
                        .ifPresentOrElse(regex -> matchers.put(label, regex), () -> faultyPaths.add(at.path()));
            }
        });
        return matchers;
    }

    /** Whether the inventory says which alerts of this node to silence, instead of leaving that to the default. */
    public static boolean isWrittenFor(Node node) {
        return !node.silence().isEmpty() && !node.silence().equals(byDefault(node.name(), node.address()));
    }

    private static Map<String, String> byDefault(String name, String address) {
        String host = address.contains(":") ? "[" + address + "]" : address;
        return Map.of("instance", anyOf(List.of(name, address, host)) + "(:[0-9]+)?");
    }

    private static Optional<Map<String, YamlValue>> matchers(Fields fields) {
        return fields.get(KEY)
                .map(at -> at.scalar().filter(NONE::equals).isPresent()
                        ? Map.of()
                        : at.entries("none, or a map of labels to regular expressions"));
    }

    private static Optional<String> filled(String label, YamlValue at, Map<String, List<String>> values) {
        if (!LABEL.matcher(label).matches()) {
            at.reportFault("the label " + YamlValue.quoted(label), "a label of letters, digits and '_'");
            return Optional.empty();
        }
        return at.text(EXPECTED).flatMap(text -> {
            Optional<String> unknown = PLACEHOLDER
                    .matcher(text)
                    .results()
                    .map(found -> found.group(1))
                    .filter(name -> !values.containsKey(name))
                    .findFirst();
            String regex = PLACEHOLDER
                    .matcher(text)
                    .replaceAll(
                            found -> Matcher.quoteReplacement(anyOf(values.getOrDefault(found.group(1), List.of()))));
            if (unknown.isEmpty() && isSelective(regex)) {
                return Optional.of(regex);
            }
            at.reportFault(
                    unknown.map("the placeholders node, address or a fact of each node, which %s is not"::formatted)
                            .orElse(EXPECTED));
            return Optional.empty();
        });
    }

    /**
     * Whether the expression is valid and does not match an empty label. Alertmanager treats a missing label as empty,
     * so a matcher that accepts it would silence the alerts of other hosts.
     */
    private static boolean isSelective(String regex) {
        try {
            return !Pattern.compile(regex).matcher("").matches();
        } catch (PatternSyntaxException invalid) {
            return false;
        }
    }

    private static String anyOf(List<String> values) {
        return values.stream()
                .distinct()
                .map(value -> value.replaceAll("[\\\\.+*?()|\\[\\]{}^$]", "\\\\$0"))
                .collect(Collectors.joining("|", "(", ")"));
    }
}
