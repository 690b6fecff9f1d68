package io.quiesce.run.plan;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What a step may send once its row of the plan is approved. It contains no display text.
 *
 * @param step the inputs of the step, as they are drawn
 * @param otherInputs the remaining inputs that differ from their defaults, by name. Only the fingerprint covers them
 * @param lines the lines of the diagram and the inventory that belong to the row
 * @param sendsOwnCommands whether the step also sends changes that are Quiesce's own, such as the reboot
 */
public record Permit(
        CommandSpec step, Map<String, String> otherInputs, List<PlannedLine> lines, boolean sendsOwnCommands) {

    public Permit {
        otherInputs = Collections.unmodifiableMap(new TreeMap<>(otherInputs));
        lines = List.copyOf(lines);
    }
}
