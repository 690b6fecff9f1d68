package io.quiesce.stacks.openvstorage.steps.restart;

import static io.quiesce.stacks.openvstorage.steps.state.OpenVStorageFailureReason.POWER_NOT_CUT;

import io.quiesce.core.command.Target;
import io.quiesce.core.facts.NodeScope;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.stacks.openvstorage.plan.RestartPlan;
import io.quiesce.stacks.openvstorage.steps.state.RestartPreflightResult;
import io.quiesce.steps.drain.ConfirmedForce;
import io.quiesce.steps.support.Failures;
import io.quiesce.steps.support.Waits;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.springframework.stereotype.Component;

/**
 * Cutting the power allows a silent node to be switched on again. The decision covers only the nodes that were silent
 * when it was made.
 *
 * <p>The BMC must be verified as the node's own. A wrong BMC would cut the power of a host that is in service.
 */
@Described(
        name = "Force off nodes",
        keywords = {"cut off", "BMC"},
        version = 3,
        text = "Cuts the power of the chosen nodes that do not answer. Refuses unless one person chose force-off and"
                + " another confirmed it. A node that answers by now, or answered then, is left alone. If a node's"
                + " BMC is not verified, you must cut the power manually.",
        parts = RestartSelection.class,
        changes = NodeScope.POWERED_ON,
        plan = true,
        force = "force-off")
@Component
record ForceOffNodes(PowerCut powerCut, RestartTimeouts timeouts) implements Step {

    private static final Duration PAUSE = Duration.ofSeconds(2);
    private static final String SKIPPING = "These nodes stay as they are; the run continues with the rest.";

    @Override
    public Outcome run(Run run) {
        Set<String> confirmed = ConfirmedForce.objects(run, "force-off");

        RestartPlan plan = run.approvedPlan(RestartPreflightResult.class).plan();
        List<Target> chosen = RestartSelection.select(plan, run).stream()
                .filter(target -> confirmed.contains(target.node()))
                .toList();
        PowerCut.StillPowered powered = powerCut.cutSilentNodes(chosen, run);
        Duration waited = run.waited();
        if (!powered.notYet().isEmpty() && waited.compareTo(timeouts.offWithin()) < 0) {
            Waits.showNodes(run, "nodes", powered.notYet());
            return Outcome.again(PAUSE);
        }
        Waits.end(run, "nodes");
        Map<Target, String> reasons = new TreeMap<>(powered.byHand());
        reasons.putAll(powered.notYet());
        return reasons.isEmpty()
                ? Outcome.done()
                : Outcome.failed(Failures.onNodes(POWER_NOT_CUT, name(), reasons, SKIPPING));
    }
}
