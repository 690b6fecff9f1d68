package io.quiesce.steps.lifecycle;

import static io.quiesce.runbooks.ReadOnlyStarts.PLAN_ONLY;

import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.NodeSelector;
import io.quiesce.steps.support.StartSetting;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The validated start variables of a run, without surrounding whitespace.
 *
 * @param cluster the cluster's name
 * @param reason the reason for the run
 * @param planOnly whether the run ends at its approval
 * @param settings the other variables of the runbook, with their defaults filled in
 */
record StartVariables(String cluster, String reason, boolean planOnly, Map<String, String> settings) {

    static final int MAX_REASON = 2000;
    static final int MAX_NODES = 3000;
    static final Set<String> ALWAYS = Set.of("cluster", "reason");

    private static final int MAX_BUSINESS_KEY = 255;

    /**
     * Checks the variables of a start.
     *
     * @param known the runbook's variables other than cluster and reason
     * @throws RequestRefused if a variable is missing, unknown or invalid
     */
    static StartVariables of(String runbook, Map<String, StartSetting> known, Map<String, @Nullable Object> given) {
        TreeSet<String> unknown = new TreeSet<>(given.keySet());
        unknown.removeAll(known.keySet());
        unknown.removeAll(ALWAYS);
        unknown.remove(PLAN_ONLY);
        if (!unknown.isEmpty()) {
            throw RequestRefused.wrong("The runbook '%s' does not know the variable '%s'; it takes cluster, reason, %s."
                    .formatted(runbook, unknown.first(), String.join(", ", new TreeSet<>(known.keySet()))));
        }
        String cluster = required("cluster", given);
        String reason = required("reason", given);
        if (reason.length() > MAX_REASON) {
            throw RequestRefused.wrong("The field 'reason' has %d characters, expected at most %d."
                    .formatted(reason.length(), MAX_REASON));
        }
        Map<String, String> settings = new TreeMap<>();
        known.forEach((name, setting) -> settings.put(name, checkedValue(name, setting, given)));
        // drop the optional variables that stayed empty
        settings.values().removeIf(String::isEmpty);
        boolean planOnly = checkedValue(PLAN_ONLY, StartSetting.choice(PLAN_ONLY, "true", "false", "false"), given)
                .equals("true");
        return new StartVariables(cluster, reason, planOnly, Map.copyOf(settings));
    }

    Optional<String> node() {
        return Optional.ofNullable(settings.get(NodeSelector.NODE));
    }

    /** The names in the variable {@code node}; none if the run is about the whole cluster. */
    List<String> nodes() {
        return node().map(NodeSelector::namesIn).orElse(List.of());
    }

    /** Returns why the variable {@code node} does not fit the runbook or the cluster. */
    Optional<String> nodeRefusal(String runbook, Cluster cluster, boolean takesBatches) {
        List<String> nodes = nodes();
        int length = node().orElse("").length();
        if (length > MAX_NODES) {
            return Optional.of("The field 'node' has %d characters, expected at most %d.".formatted(length, MAX_NODES));
        }
        if (nodes.size() > 1 && !takesBatches) {
            return Optional.of("The field 'node' is '%s', but the runbook '%s' takes only one node."
                    .formatted(node().orElse(""), runbook));
        }
        for (String name : nodes) {
            if (cluster.node(name).isEmpty()) {
                return Optional.of("The cluster '%s' has no node '%s'; it has %s."
                        .formatted(cluster.name(), name, String.join(", ", cluster.nodeNames())));
            }
            if (Collections.frequency(nodes, name) > 1) {
                return Optional.of("The field 'node' names '%s' more than once.".formatted(name));
            }
        }
        return Optional.empty();
    }

    /** Returns {@code cluster} or {@code cluster/nodes}, truncated with an ellipsis if it is too long. */
    String businessKey() {
        String key = node().isEmpty() ? cluster : cluster + "/" + String.join(",", nodes());
        return key.length() <= MAX_BUSINESS_KEY ? key : key.substring(0, MAX_BUSINESS_KEY - 1) + "…";
    }

    private static String checkedValue(String name, StartSetting setting, Map<String, @Nullable Object> given) {
        String fallback = setting.defaultValue();
        if (fallback != null && text(given.get(name)).isEmpty()) {
            return setting.check().apply(fallback);
        }
        return setting.check().apply(required(name, given));
    }

    private static String required(String name, Map<String, @Nullable Object> given) {
        String value = text(given.get(name));
        if (value.isEmpty()) {
            throw RequestRefused.wrong("The field '%s' is missing.".formatted(name));
        }
        return value;
    }

    private static String text(@Nullable Object value) {
        return value == null ? "" : value.toString().strip();
    }
}
