package io.quiesce.stacks.openvstorage.steps.shutdown;

import static io.quiesce.stacks.openvstorage.steps.state.OpenVStorageFailureReason.FLUSH_UNFINISHED;
import static io.quiesce.stacks.openvstorage.steps.state.OpenVStorageFailureReason.GUESTS_MAY_RUN;
import static io.quiesce.stacks.openvstorage.steps.state.OpenVStorageFailureReason.NO_FLUSH_PLANNED;

import io.quiesce.core.command.Target;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Participants;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.RunPart;
import io.quiesce.stacks.openvstorage.node.OpenVStorage;
import io.quiesce.stacks.openvstorage.plan.ShutdownPlan;
import io.quiesce.stacks.openvstorage.steps.flush.FlushValidity;
import io.quiesce.stacks.openvstorage.steps.flush.SampleFlush;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownPreflightResult;
import io.quiesce.stacks.openvstorage.steps.vms.GuestsOfPlan;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.springframework.stereotype.Component;

/**
 * Keeps any diagram from patching or rebooting an Open vStorage node that is still in service. It
 * asks the hosts anew each time, since a patch or a question may take hours.
 */
@Component
public final class RebootGate {

    private static final String STEP = "Reboot hosts";
    private static final String SKIPPING = "The node is not rebooted. The run continues.";

    private final PowerOffGate powerOff;
    private final SecondDrain secondDrain;

    RebootGate(PowerOffGate powerOff, SecondDrain secondDrain) {
        this.powerOff = powerOff;
        this.secondDrain = secondDrain;
    }

    /** See {@link SecondDrain}. Does nothing for nodes that {@link #findUnmetPrecondition} refuses anyway. */
    public Optional<Outcome> drainAgain(Run run, String step, Collection<Target> going) {
        List<String> nodes = Target.names(going);
        return run.cluster().stack().equals(OpenVStorage.STACK)
                        && run.approvedPlan() instanceof ShutdownPreflightResult preflightResult
                        && nodes.equals(List.of(preflightResult.plan().server()))
                        && skippedDrain(run, nodes.get(0)).isEmpty()
                ? secondDrain.advance(run, step, preflightResult.plan(), nodes)
                : Optional.empty();
    }

    /** Returns empty if the nodes may go, or belong to another stack. */
    public Optional<Failure> findUnmetPrecondition(Run run, Collection<Target> going) {
        if (!run.cluster().stack().equals(OpenVStorage.STACK)) {
            return Optional.empty();
        }
        List<String> nodes = Target.names(going);
        if (run.approvedPlan() instanceof ShutdownPreflightResult preflightResult
                && nodes.equals(List.of(preflightResult.plan().server()))) {
            return skippedDrain(run, nodes.get(0))
                    .or(() -> findUnmetPrecondition(run, preflightResult.plan()))
                    .map(failure -> failure.onNodes(nodes).withSkipMeaning(SKIPPING));
        }
        String text = "Only the node in the plan is flushed and safe to stop. Reboot each node with a run of "
                + ShutdownPreflightResult.REBOOT + ".";
        return Optional.of(Failure.of(NO_FLUSH_PLANNED, STEP, text)
                .onNodes(nodes)
                .withSkipMeaning("These nodes are not rebooted."));
    }

    private Optional<Failure> findUnmetPrecondition(Run run, ShutdownPlan plan) {
        return powerOff.findUnmetPrecondition(run, plan, Set.of(plan.server()))
                .map(PowerOffGate.UnmetPrecondition::failure)
                .or(() -> checkFlushOrder(run));
    }

    /**
     * Refuses the reboot if a person has skipped the node when its guests were stopped or its volumes flushed. A
     * shutdown accepts such a skip because it may be urgent, but a reboot can wait.
     */
    private Optional<Failure> skippedDrain(Run run, String node) {
        String text = "%s was skipped when its %s. Skip this step too, and start a new run for the node.";
        Participants taking = run.participants();
        if (taking.exemptFrom(RunPart.GUEST_STOP).contains(node)) {
            return Optional.of(Failure.of(GUESTS_MAY_RUN, STEP, text.formatted(node, "guests were to stop")));
        }
        return taking.exemptFrom(RunPart.FLUSH).contains(node)
                ? Optional.of(Failure.of(FLUSH_UNFINISHED, STEP, text.formatted(node, "volumes were to be flushed")))
                : Optional.empty();
    }

    /**
     * Refuses the reboot if the flush ran before the guests had stopped. The deployment rules enforce that order for a
     * power-off. They cannot for the reboot step, which all stacks share.
     */
    private Optional<Failure> checkFlushOrder(Run run) {
        if (!FlushValidity.precedesGuestStop(
                run.transcript().samples(SampleFlush.DRAIN), run.transcript().samples(GuestsOfPlan.DRAIN))) {
            return Optional.empty();
        }
        return Optional.of(Failure.of(
                FLUSH_UNFINISHED,
                STEP,
                "The volumes were flushed before the guests had stopped. Move the flush after that step."));
    }
}
