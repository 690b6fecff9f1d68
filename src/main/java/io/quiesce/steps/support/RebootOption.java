package io.quiesce.steps.support;

import io.quiesce.core.facts.Naming;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.RebootSettings;
import io.quiesce.run.plan.SharedSteps;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The start variables that enable the inventory's {@code reboot.patch} and {@code reboot.needed} commands. Only
 * runbooks that patch or reboot have them; others may use these names for their own fields and facts.
 */
public enum RebootOption {
    PATCH("patch", "patch", SharedSteps.PATCH_HOSTS),
    ONLY_IF_NEEDED("onlyIfNeeded", "needed", SharedSteps.REBOOT_HOSTS);

    private final String variable;
    private final String key;
    private final String step;

    RebootOption(String variable, String key, String step) {
        this.variable = variable;
        this.key = key;
        this.step = step;
    }

    /** Returns the start variables of a runbook that has the steps with these bean names. */
    public static Map<String, StartSetting> settingsFor(Set<String> steps) {
        return Stream.of(values())
                .filter(option -> steps.contains(option.step))
                .collect(Collectors.toMap(RebootOption::variable, RebootOption::setting));
    }

    /**
     * Returns why a run may not start with these settings.
     *
     * @param nodes the nodes that the run is about; if empty, one node of the cluster with the command is enough
     */
    public static Optional<String> refusal(Map<String, String> settings, Cluster cluster, List<String> nodes) {
        for (RebootOption option : values()) {
            List<String> lacking = option.isOn(settings)
                    ? option.lacking(cluster, nodes.isEmpty() ? cluster.nodeNames() : nodes)
                    : List.of();
            if (nodes.isEmpty() ? lacking.size() == cluster.nodes().size() : !lacking.isEmpty()) {
                return Optional.of("%s is true, but the inventory has no reboot.%s for %s."
                        .formatted(
                                StartFields.label(option.variable),
                                option.key,
                                nodes.isEmpty() ? cluster.name() : Naming.firstFew(lacking, 20)));
            }
        }
        return Optional.empty();
    }

    /** Whether {@code reboot.needed} can be checked before the drain. Not with a patch, which may change the answer. */
    public static boolean asksNeededFirst(Map<String, String> settings) {
        return ONLY_IF_NEEDED.isOn(settings) && !PATCH.isOn(settings);
    }

    /** Whether a node's patch is downloaded before its drain. A user's own command cannot be split. */
    public static boolean downloadsFirst(Map<String, String> settings, Cluster cluster, String node) {
        return PATCH.isOn(settings) && PATCH.commandOf(cluster, node).equals(Optional.of(RebootSettings.AUTO));
    }

    public String variable() {
        return variable;
    }

    /** The key of its command under {@code reboot} in the inventory. */
    public String key() {
        return key;
    }

    /** The bean name of the step that runs its command. */
    public String step() {
        return step;
    }

    public StartSetting setting() {
        return StartSetting.choice(variable, "true", "false", "false");
    }

    public boolean isOn(Map<String, String> settings) {
        return "true".equals(settings.get(variable));
    }

    public Optional<String> commandOf(Cluster cluster, String node) {
        RebootSettings reboot = cluster.rebootOf(node);
        return this == PATCH ? reboot.patch() : reboot.needed();
    }

    /** Returns the nodes for which the inventory lacks the command. */
    public List<String> lacking(Cluster cluster, List<String> nodes) {
        return nodes.stream().filter(node -> commandOf(cluster, node).isEmpty()).toList();
    }
}
