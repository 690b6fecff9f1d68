package io.quiesce.steps.support;

import io.quiesce.core.facts.StepKind;
import io.quiesce.run.plan.SharedSteps;
import io.quiesce.run.step.ChangeProperties;
import io.quiesce.run.step.RunPurpose;
import io.quiesce.runbooks.rules.model.DrawnAction;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads from a diagram which nodes its steps take out of service. Pure. */
public final class DrawnDisruption {

    /** The property by which a drawn change names the nodes that it takes out of service. */
    private static final String DISRUPTS = "disrupts";

    public static final String REPEAT_AFTER_PATCH = "repeatAfterPatch";

    private static final Set<String> REBOOTING = Set.of(SharedSteps.PATCH_HOSTS, SharedSteps.REBOOT_HOSTS);
    private static final Set<String> STOPPING = Set.of(SharedSteps.HALT_APPLICATIONS, SharedSteps.SHUT_DOWN_HOSTS);

    private DrawnDisruption() {}

    /** Returns the selector of the nodes that a step takes out of service; empty if it is no disruption. */
    public static Optional<String> selectorOf(DrawnAction action) {
        return REBOOTING.contains(action.bean()) || STOPPING.contains(action.bean())
                ? Optional.of(action.input("nodes"))
                : action.property(DISRUPTS);
    }

    /** Whether the step is a drawn change that says which nodes it takes out of service. */
    public static boolean isMarked(DrawnAction action) {
        return action.property(DISRUPTS).isPresent();
    }

    /** Whether any of the steps patches or reboots a node, or proves the restart of its services. */
    public static boolean reboots(List<DrawnAction> actions) {
        return actions.stream()
                .anyMatch(action ->
                        REBOOTING.contains(action.bean()) || action.bean().equals(SharedSteps.PROVE_RESTART));
    }

    /** Whether the step is what a node is drained for: its patch, its reboot, or the stop of its services. */
    public static boolean followsDrain(DrawnAction action) {
        return REBOOTING.contains(action.bean())
                || action.property(ChangeProperties.STOPS_SERVICES).equals(Optional.of("true"));
    }

    /** Returns the change to repeat after a patch: the last one before this step with {@code repeatAfterPatch}. */
    public static Optional<DrawnAction> repeatedBy(List<String> path, List<DrawnAction> actions) {
        return actions.stream()
                .takeWhile(action -> !action.path().equals(path))
                .filter(action -> action.property(REPEAT_AFTER_PATCH).equals(Optional.of("true")))
                .filter(action -> action.step().sendsCommand() && action.spec().kind() == StepKind.change)
                .reduce((earlier, later) -> later);
    }

    /** Whether the step after this one always {@linkplain #followsDrain follows a drain}. */
    public static boolean leadsToReboot(List<String> path, List<DrawnAction> actions) {
        List<DrawnAction> pair = actions.stream()
                .dropWhile(action -> !action.path().equals(path))
                .limit(2)
                .toList();
        return pair.size() == 2
                && followsDrain(pair.get(1))
                && pair.get(0)
                        .placement()
                        .when()
                        .containsAll(pair.get(1).placement().when());
    }

    /** Returns the waits that always follow a change before the next one. They prove that it has taken effect. */
    public static List<DrawnAction> waitsAfter(DrawnAction change, List<DrawnAction> actions) {
        return actions.stream()
                .dropWhile(action -> !action.path().equals(change.path()))
                .skip(1)
                .filter(action -> !action.placement().exceptional()
                        && change.placement()
                                .when()
                                .containsAll(action.placement().when()))
                .takeWhile(action -> action.spec().kind() != StepKind.change)
                .filter(action -> action.spec().kind() == StepKind.wait)
                .toList();
    }

    /** @param hasNodes whether the run was started for single nodes, and not for the whole cluster */
    public static RunPurpose purposeOf(List<DrawnAction> actions, boolean hasNodes) {
        List<String> beans = actions.stream()
                .filter(action -> !action.placement().exceptional())
                .map(DrawnAction::bean)
                .toList();
        int lastOff = beans.lastIndexOf(SharedSteps.SHUT_DOWN_HOSTS);
        int lastOn = beans.lastIndexOf(SharedSteps.SWITCH_ON_HOSTS);
        if (lastOff > lastOn) {
            return hasNodes ? RunPurpose.TAKE_OUT : RunPurpose.SHUT_DOWN;
        }
        if (lastOff >= 0 || reboots(actions)) {
            return RunPurpose.REBOOT;
        }
        if (lastOn >= 0) {
            return RunPurpose.BRING_BACK;
        }
        return hasNodes
                        && actions.stream()
                                .anyMatch(action -> selectorOf(action).isPresent())
                ? RunPurpose.TAKE_OUT
                : RunPurpose.OTHER;
    }
}
