package io.quiesce.steps.lifecycle;

import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.NodeSelector;
import io.quiesce.inventory.WrittenDuration;
import io.quiesce.run.series.Pace;
import io.quiesce.steps.support.RebootOption;
import io.quiesce.steps.support.StartFields;
import io.quiesce.steps.support.StartSetting;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The start variables that every runbook with a series takes, beside those of its stack. Pure.
 *
 * @param settings all settings of the run
 */
public record SeriesOptions(Map<String, String> settings) {

    private static final String PLAN_SERIES = "planSeries";

    public static final String ONLY_NODES = "onlyNodes";
    private static final String ONLY_REMAINING = "onlyRemaining";
    private static final String BATCH_BY = "batchBy";
    private static final String PAUSE_AFTER_FIRST = "pauseAfterFirst";
    private static final String PAUSE_BETWEEN = "pauseBetween";
    static final String NOT_AFTER = "notAfter";

    private static final int MAX_NODES_TEXT = 2000;
    private static final Duration MAX_PAUSE = Duration.ofDays(1);

    private static final Map<String, StartSetting> SETTINGS = Map.of(
            ONLY_NODES,
            onlyNodesOr(""),
            ONLY_REMAINING,
            StartSetting.choice(ONLY_REMAINING, "true", "false", "false"),
            BATCH_BY,
            new StartSetting("", UnaryOperator.identity()),
            PAUSE_AFTER_FIRST,
            StartSetting.choice(PAUSE_AFTER_FIRST, "true", "false", "false"),
            PAUSE_BETWEEN,
            new StartSetting("", SeriesOptions::checkedPause),
            NOT_AFTER,
            new StartSetting("", SeriesOptions::checkedEnd));

    public SeriesOptions {
        settings = Map.copyOf(settings);
    }

    /** Returns the start variables of a runbook that has the steps with these bean names; none without a series. */
    static Map<String, StartSetting> settingsFor(Set<String> steps) {
        if (!steps.contains(PLAN_SERIES)) {
            return Map.of();
        }
        Map<String, StartSetting> all = new TreeMap<>(SETTINGS);
        Stream.of(RebootOption.values()).forEach(option -> all.put(option.variable(), option.setting()));
        return all;
    }

    /** Returns {@code onlyNodes} with a default selector, for a series that omits some nodes unless they are named. */
    public static StartSetting onlyNodesOr(String usual) {
        return new StartSetting(usual, SeriesOptions::checkedNodes);
    }

    /** The selector that limits the series to some nodes: {@code onlyNodes}, or else {@code node}. */
    public Optional<String> onlyNodes() {
        return setting(ONLY_NODES).or(() -> setting(NodeSelector.NODE));
    }

    public boolean onlyRemaining() {
        return isOn(ONLY_REMAINING);
    }

    /** The fact whose value the nodes of one batch share. */
    public Optional<String> batchBy() {
        return setting(BATCH_BY);
    }

    public boolean patches() {
        return RebootOption.PATCH.isOn(settings);
    }

    /** @param start when the run was started; a time of day means its next occurrence */
    public Pace pace(Instant start) {
        return new Pace(
                isOn(PAUSE_AFTER_FIRST),
                setting(PAUSE_BETWEEN).map(Duration::parse).orElse(Duration.ZERO),
                setting(NOT_AFTER)
                        .map(text -> TimeWindow.read(NOT_AFTER, text, start))
                        .orElse(null));
    }

    /** Returns a child's start variables, except cluster and reason: its nodes, and the settings of the stack. */
    public Map<String, String> childVariables(List<String> nodes) {
        Map<String, String> passed = new TreeMap<>(settings);
        passed.keySet().removeAll(SETTINGS.keySet());
        // a runbook that neither patches nor reboots does not know these variables
        Stream.of(RebootOption.values())
                .filter(option -> !option.isOn(settings))
                .forEach(option -> passed.remove(option.variable()));
        passed.put(NodeSelector.NODE, String.join(",", nodes));
        return passed;
    }

    /** Returns why the options do not fit the cluster; empty if they do. */
    Optional<String> refusal(Cluster cluster) {
        if (setting(ONLY_NODES).isPresent() && setting(NodeSelector.NODE).isPresent()) {
            return Optional.of("The fields 'node' and 'onlyNodes' are both given, expected only one of them.");
        }
        return setting(ONLY_NODES)
                .flatMap(nodes -> NodeSelector.refusal(nodes, List.of(cluster)))
                .or(() -> batchBy()
                        .filter(fact -> cluster.nodes().stream()
                                .noneMatch(node -> node.facts().containsKey(fact)))
                        .map(fact -> "%s is '%s', expected a fact that the nodes of %s have in the inventory."
                                .formatted(StartFields.label("batchBy"), fact, cluster.name())));
    }

    private Optional<String> setting(String name) {
        return Optional.ofNullable(settings.get(name));
    }

    private boolean isOn(String name) {
        return "true".equals(settings.get(name));
    }

    private static String checkedNodes(String value) {
        if (value.length() > MAX_NODES_TEXT) {
            throw RequestRefused.wrong("%s has %d characters, expected at most %d. Name roles instead."
                    .formatted(StartFields.label("onlyNodes"), value.length(), MAX_NODES_TEXT));
        }
        return value;
    }

    private static String checkedPause(String value) {
        return value.isEmpty()
                ? value
                : WrittenDuration.parse(value)
                        .filter(pause -> !pause.isNegative() && pause.compareTo(MAX_PAUSE) <= 0)
                        .orElseThrow(() ->
                                RequestRefused.wrong("%s is '%s', expected a time such as 10 minutes, of at most 1 day."
                                        .formatted(StartFields.label("pauseBetween"), value)))
                        .toString();
    }

    private static String checkedEnd(String value) {
        if (!value.isEmpty()) {
            TimeWindow.read(NOT_AFTER, value, Instant.EPOCH);
        }
        return value;
    }
}
