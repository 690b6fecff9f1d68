package io.quiesce.steps.power;

import io.quiesce.core.command.Target;
import io.quiesce.run.lock.NodeReboot;
import io.quiesce.run.lock.NodeReboots;
import io.quiesce.run.plan.SharedSteps;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.RunPart;
import io.quiesce.steps.applications.RestartedApplications;
import io.quiesce.steps.drawn.RepeatedWaits;
import io.quiesce.steps.support.ChosenNodes;
import io.quiesce.steps.support.MayStop;
import io.quiesce.steps.support.StackSupport;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.springframework.stereotype.Component;

/** Says which nodes the steps of a reboot work on, and whether their stack lets them go. Thread-safe. */
@Component
record RebootNodes(
        List<StackSupport> stacks,
        MayStop mayStop,
        RestartedApplications restartedApplications,
        NodeReboots reboots,
        RepeatedWaits waits) {

    /** A node that a person skips at one of these steps is left out of all. */
    static final Set<String> PHASE = Set.of(SharedSteps.PATCH_HOSTS, SharedSteps.STOP_AGAIN, SharedSteps.REBOOT_HOSTS);

    List<Target> select(Run run) {
        return ChosenNodes.takingPartIn(RunPart.REBOOT, run).stream()
                .filter(target -> !mayStop.isKeptInService(run, target))
                .toList();
    }

    boolean isAnySkipped(Run run) {
        return select(run).size() < ChosenNodes.select(run).size();
    }

    /**
     * Waits for the drain and saves the health baseline. Call it before any other wait, or a host that fails during
     * that wait would be mistaken for an effect of the drain.
     */
    Optional<Outcome> awaitDrain(Run run, String step, Collection<Target> going) {
        return waits.awaitFailedDrain(run, Target.names(going)).or(() -> mayStop.awaitDrain(run, step, going));
    }

    /**
     * Returns empty if the nodes may be patched or rebooted now: the run has taken them out of service, and the cluster
     * can spare them. Otherwise returns the outcome of the step. Skipping its failure leaves the nodes as they are.
     */
    Optional<Outcome> veto(Run run, String step, List<Target> going) {
        if (going.isEmpty()) {
            return Optional.empty();
        }
        for (StackSupport stack : stacks) {
            Optional<Outcome> draining = stack.drainAgain(run, step, going);
            if (draining.isPresent()) {
                return draining;
            }
        }
        return stacks.stream()
                .flatMap(stack -> stack.checkRebootPreconditions(run, going).stream())
                .findFirst()
                .map(failure -> Outcome.transientFailure(failure.withStepAndObjects(step, Target.names(going))))
                .or(() -> restartedApplications.stopBeforeReboot(run, step, going, patched(run)))
                .or(() -> mayStop.ask(run, step, going));
    }

    private List<String> patched(Run run) {
        return reboots.findByRuns(List.of(run.id())).stream()
                .filter(NodeReboot::patched)
                .map(NodeReboot::node)
                .toList();
    }
}
