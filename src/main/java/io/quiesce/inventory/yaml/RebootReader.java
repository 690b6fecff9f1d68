package io.quiesce.inventory.yaml;

import io.quiesce.inventory.Application;
import io.quiesce.inventory.RebootSettings;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Reads the {@code reboot} keys of one cluster and its nodes. A key of a node overrides the same key of the cluster. */
final class RebootReader {

    private static final String[] KEYS = {"patch", "patch-timeout", "needed", "timeout", "health", "before", "after"};
    private static final List<String> LINES = List.of("patch", "needed", "health", "before", "after");

    private final Map<String, List<String>> clusterFacts;
    private final Map<String, YamlValue> clusterLines;
    private final Duration patchTimeout;
    private final Duration timeout;
    /** A line of the cluster is filled in for each node, but its fault is recorded once. */
    private final Set<String> faultyPaths = new HashSet<>();

    RebootReader(Fields cluster, Map<String, List<String>> clusterFacts) {
        Fields fields = cluster.under("reboot", KEYS);
        this.clusterFacts = clusterFacts;
        this.clusterLines = lines(fields);
        this.patchTimeout = duration(fields, "patch-timeout", RebootSettings.DEFAULTS.patchTimeout());
        this.timeout = duration(fields, "timeout", RebootSettings.DEFAULTS.timeout());
    }

    RebootSettings read(Fields node, String name, Map<String, List<String>> nodeFacts) {
        Fields fields = node.under("reboot", KEYS);
        Map<String, YamlValue> lines = new HashMap<>(clusterLines);
        lines.putAll(lines(fields));
        Map<String, List<String>> facts = new HashMap<>(clusterFacts);
        facts.putAll(nodeFacts);
        facts.put("node", List.of(name));
        Function<String, Optional<String>> line =
                key -> Optional.ofNullable(lines.get(key)).flatMap(at -> filled(at, facts));
        return new RebootSettings(
                line.apply("patch"),
                duration(fields, "patch-timeout", patchTimeout),
                line.apply("needed"),
                duration(fields, "timeout", timeout),
                line.apply("health"),
                line.apply("before"),
                line.apply("after"));
    }

    private static Map<String, YamlValue> lines(Fields fields) {
        Map<String, YamlValue> lines = new HashMap<>();
        LINES.forEach(
                key -> fields.requireIfPresent(key, Application.EXPECTED_LINE).ifPresent(at -> lines.put(key, at)));
        return lines;
    }

    private Optional<String> filled(YamlValue at, Map<String, List<String>> facts) {
        if (faultyPaths.contains(at.path())) {
            return Optional.empty();
        }
        Optional<String> line = ApplicationReader.line(at, facts);
        if (line.isEmpty()) {
            faultyPaths.add(at.path());
        }
        return line;
    }

    private static Duration duration(Fields fields, String key, Duration inherited) {
        return fields.readOptional(key, Grammar.DURATION, Grammar::duration).orElse(inherited);
    }
}
