package io.quiesce.simulation;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.story.scripted.Fault;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Judges what go-on has reached when the battery is empty. The model must know why a node is still on, and the UPS
 * must have been told.
 *
 * @param absent the nodes that have died, hung, been patched or lacked root on battery
 */
record BatteryJudge(Trial trial, Set<String> absent) {

    /** These hold up their own host, and those that must go after it. */
    static final Set<String> OF_ONE_HOST =
            Set.of("foreign-upgrade", "inhibitor", "application-does-not-stop", "deaf-guests");

    /** With one of these, Quiesce cannot stop a node or cannot see what runs there. The rest of a storage cluster waits. */
    private static final Set<Fault> HOLDING = Set.of(
            Fault.FOREIGN_UPGRADE,
            Fault.INHIBITOR,
            Fault.APPLICATION_DOES_NOT_STOP,
            Fault.IGNORES_SHUTDOWN,
            Fault.IGNORES_POWER_OFF,
            Fault.HANGS_IN_SHUTDOWN,
            Fault.LIBVIRT_DOWN);

    /** @param report sends one more report, and returns its answer */
    void atEnd(Supplier<JsonNode> report) {
        World world = trial.world;
        List<String> on = world.model.nodes().stream()
                .filter(node -> world.isUp(node) && !world.model.staysOn(node) && !world.wasSwitchedOnByOthers(node))
                .filter(node ->
                        !node.equals(trial.renamed) && !has(node, Fault.NOT_ROOT) && !has(node, Fault.UNREACHABLE))
                .toList();
        if (on.isEmpty()) {
            return;
        }
        boolean asks = trial.person.isAsked();
        JsonNode answer = report.get();
        trial.tell("the battery is empty, with %s on: %s".formatted(on, answer));
        on.stream()
                .filter(node -> !hasCause(node))
                .forEach(node -> violation("the battery ends with a node on that could be off", node));
        if (!trial.blackout.needsPerson() && on.stream().noneMatch(this::isHeld)) {
            world.model
                    .harmlessWorkLeft()
                    .forEach(work -> violation("the battery ends with harmless work undone", work));
        }
        if (asks && !answer.path("state").asText().equals("refused")) {
            violation("a person is asked on battery, and the report is not refused", answer.toString());
        }
        if (on.stream().anyMatch(absent::contains) && !answer.path("repeat").asBoolean()) {
            violation("a node that was left out answers, and the UPS is told to stop", answer.toString());
        }
    }

    private boolean hasCause(String node) {
        Model model = trial.world.model;
        if (trial.blackout.needsPerson() || isHeld(node) || trial.wire.isPatching(node)) {
            return true;
        }
        return !model.standsAlone(node)
                && (absent.contains(node)
                        || model.hasDataAtStake(
                                node,
                                absent.stream()
                                        .filter(other -> !has(other, Fault.NOT_ROOT))
                                        .collect(Collectors.toSet()))
                        || trial.world.clusterOf(node).nodes().stream().anyMatch(this::isHeld));
    }

    private boolean isHeld(String node) {
        return HOLDING.stream().anyMatch(fault -> has(node, fault));
    }

    private boolean has(String node, Fault fault) {
        return trial.world.clusterOf(node).has(node, fault);
    }

    private void violation(String kind, String detail) {
        trial.report(new Violation(kind, detail));
    }
}
