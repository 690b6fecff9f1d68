package io.quiesce.steps.support;

import io.quiesce.core.command.NodePresence;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.OutstandingItem;
import io.quiesce.inventory.Stack;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.FailureReason;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The stack-specific behaviour, one bean per stack. A stack without such a bean uses only the shared steps.
 *
 * <p>The shared steps ask every implementation about a run; one that has no record of the run adds nothing.
 */
public interface StackSupport {

    Stack stack();

    /** Returns the nodes that the run has switched off. None of its processes can still run there. */
    default Set<String> nodesSwitchedOff(String runId) {
        return Set.of();
    }

    /**
     * Answers {@link MayStop} for a cluster of this stack, from fresh probes. The question is about the nodes that
     * remain, so the answer is the same if the given nodes are already drained or down.
     */
    default StopObstacles findObstaclesToStopping(Run run, Collection<Target> going) {
        return new StopObstacles(List.of());
    }

    /** The reason with which a step fails on these obstacles. Users' diagrams may compare its code. */
    default FailureReason failureReasonOf(List<Finding> obstacles) {
        return StepFailureReason.CANNOT_SPARE;
    }

    /**
     * Returns a failure if the run must do more work before these nodes go off. This applies to every step that
     * switches nodes off, patches or reboots them. Returns empty if nothing is outstanding or the run is on another
     * stack.
     */
    default Optional<Failure> checkPowerOffPreconditions(Run run, Collection<Target> going) {
        return Optional.empty();
    }

    /**
     * Takes out of service again what has come back since the drain, such as a guest that a patch has started. Called
     * in each round before a patch or a reboot.
     *
     * @return the outcome that the step must return meanwhile; empty if nothing is to do or the run is on another stack
     */
    default Optional<Outcome> drainAgain(Run run, String step, Collection<Target> going) {
        return Optional.empty();
    }

    /** Like {@link #checkPowerOffPreconditions}, for a stack that demands more before a patch or a reboot. */
    default Optional<Failure> checkRebootPreconditions(Run run, Collection<Target> going) {
        return checkPowerOffPreconditions(run, going);
    }

    /**
     * Asks the hosts which nodes go last in a series. Returns a remark for each, by its name; empty if the run is on
     * another stack.
     */
    default Map<String, String> findNodesThatGoLast(Run run) {
        return Map.of();
    }

    /** Removes the run's leftovers from its nodes, other than processes. Safe to repeat. */
    default StackRemains cleanUp(Run run) {
        return new StackRemains(List.of(), List.of());
    }

    /**
     * Returns why the run is past its point of no return, as the start of a sentence; empty if it is not. Past that
     * point, the clean-up of a deleted run ends none of its processes.
     */
    default Optional<String> pointOfNoReturnOf(String runId) {
        return Optional.empty();
    }

    /** Returns the outstanding items of a finished run from stored records, without asking any host. */
    default List<OutstandingItem> findOutstandingItems(String runId) {
        return List.of();
    }

    /** Returns the nodes that a shutdown must wait for even if they fall silent on battery, from stored records. */
    default Set<String> nodesWithDataAtStake(String runId) {
        return Set.of();
    }

    /** Stores the cautions to show for a finished run, derived from stored records. Safe to repeat. */
    default void saveCautions(String runId) {}

    /**
     * Asks the hosts which virtual machines ran before the run and are off now.
     *
     * @param nodes the result of a fresh probe of each node; only nodes that are up are asked
     */
    default List<String> findGuestsThatAreOff(Run run, Map<String, NodePresence> nodes) {
        return List.of();
    }
}
