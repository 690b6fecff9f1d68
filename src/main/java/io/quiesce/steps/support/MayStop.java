package io.quiesce.steps.support;

import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Finding;
import io.quiesce.run.plan.StoredPlan;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Checks whether the cluster can spare nodes right now. A step calls it just before it takes nodes out of service, and
 * again on each retry, so no diagram can omit the check. Thread-safe.
 */
public interface MayStop {

    /**
     * Asks the hosts whether the cluster can spare the nodes.
     *
     * @param step the display name of the asking step
     * @return empty if they may go, or if there are none. Otherwise the outcome that the step must return without
     *     sending its change: another round for a while, and then a failure
     */
    Optional<Outcome> ask(Run run, String step, Collection<Target> going);

    /**
     * Waits until the health checks of the other hosts reflect the drain, and saves their results as the baseline for
     * {@link #ask}. Call it between the drain and a patch, reboot or power-off. Safe to repeat.
     *
     * @return empty once that is done; otherwise the outcome that the step must return
     */
    Optional<Outcome> awaitDrain(Run run, String step, Collection<Target> going);

    /**
     * Asks once whether a passing condition has gone. The answer allows nothing: each step still has to {@link #ask}.
     *
     * @param approved the plan whose accepted warnings do not count
     */
    boolean hasPassed(Run run, List<String> going, StoredPlan approved);

    /** Whether a person has answered a refusal by skipping the node. The run then never takes it out of service. */
    boolean isKeptInService(Run run, Target target);

    /**
     * Asks as a pre-flight check, for each disruption of the runbook, so that the approver can accept a warning. A
     * stack in Java asks its hosts in its own checks.
     *
     * @param found what the pre-flight checks have found so far
     * @param ofStack the nodes that the steps of a stack in Java take out of service, which the diagram does not name
     * @return more findings for the plan
     */
    List<Finding> preflight(Run run, List<Finding> found, Collection<String> ofStack);
}
