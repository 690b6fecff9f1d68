package io.quiesce.stacks.openvstorage.steps.shutdown;

import static io.quiesce.stacks.openvstorage.steps.state.OpenVStorageFailureReason.FLUSH_UNFINISHED;
import static io.quiesce.stacks.openvstorage.steps.state.OpenVStorageFailureReason.GUESTS_MAY_RUN;
import static io.quiesce.stacks.openvstorage.steps.state.OpenVStorageFailureReason.NO_FLUSH_PLANNED;

import io.quiesce.core.command.Target;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.run.gate.PlanCheck;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.StepContext;
import io.quiesce.stacks.openvstorage.node.OpenVStorage;
import io.quiesce.stacks.openvstorage.plan.ShutdownPlan;
import io.quiesce.stacks.openvstorage.steps.flush.FlushValidity;
import io.quiesce.stacks.openvstorage.steps.flush.SampleFlush;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownPreflightResult;
import io.quiesce.stacks.openvstorage.steps.vms.GuestsOfPlan;
import io.quiesce.steps.support.Participants;
import io.quiesce.steps.support.RunPart;
import io.quiesce.steps.support.RunParticipants;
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

    private final PlanCheck plans;
    private final PowerOffGate powerOff;
    private final Transcript transcript;
    private final SecondDrain secondDrain;
    private final Participants participants;

    RebootGate(
            PlanCheck plans,
            PowerOffGate powerOff,
            Transcript transcript,
            SecondDrain secondDrain,
            Participants participants) {
        this.plans = plans;
        this.powerOff = powerOff;
        this.transcript = transcript;
        this.secondDrain = secondDrain;
        this.participants = participants;
    }

    /** See {@link SecondDrain}. Does nothing for nodes that {@link #findUnmetPrecondition} refuses anyway. */
    public Optional<Outcome> drainAgain(StepContext context, String step, Collection<Target> going) {
        List<String> nodes = going.stream().map(Target::node).toList();
        return context.cluster().stack().equals(OpenVStorage.STACK)
                        && plans.requireApproved(context.runId()) instanceof ShutdownPreflightResult preflightResult
                        && nodes.equals(List.of(preflightResult.plan().server()))
                        && skippedDrain(context.runId(), nodes.get(0)).isEmpty()
                ? secondDrain.advance(context, step, preflightResult.plan(), nodes)
                : Optional.empty();
    }

    /** Returns empty if the nodes may go, or belong to another stack. */
    public Optional<Failure> findUnmetPrecondition(StepContext context, Collection<Target> going) {
        if (!context.cluster().stack().equals(OpenVStorage.STACK)) {
            return Optional.empty();
        }
        List<String> nodes = going.stream().map(Target::node).toList();
        if (plans.requireApproved(context.runId()) instanceof ShutdownPreflightResult preflightResult
                && nodes.equals(List.of(preflightResult.plan().server()))) {
            return skippedDrain(context.runId(), nodes.get(0))
                    .or(() -> findUnmetPrecondition(context, preflightResult.plan()))
                    .map(failure -> failure.onNodes(nodes).withSkipMeaning(SKIPPING));
        }
        String text = "Only the node in the plan is flushed and safe to stop. Reboot each node with a run of "
                + ShutdownPreflightResult.REBOOT + ".";
        return Optional.of(Failure.of(NO_FLUSH_PLANNED, STEP, text)
                .onNodes(nodes)
                .withSkipMeaning("These nodes are not rebooted."));
    }

    private Optional<Failure> findUnmetPrecondition(StepContext context, ShutdownPlan plan) {
        return powerOff.findUnmetPrecondition(context, plan, Set.of(plan.server()))
                .map(PowerOffGate.UnmetPrecondition::failure)
                .or(() -> checkFlushOrder(context.runId()));
    }

    /**
     * Refuses the reboot if a person has skipped the node when its guests were stopped or its volumes flushed. A
     * shutdown accepts such a skip because it may be urgent, but a reboot can wait.
     */
    private Optional<Failure> skippedDrain(String runId, String node) {
        String text = "%s was skipped when its %s. Skip this step too, and start a new run for the node.";
        RunParticipants run = participants.forRun(runId);
        if (run.exemptFrom(RunPart.GUEST_STOP).contains(node)) {
            return Optional.of(Failure.of(GUESTS_MAY_RUN, STEP, text.formatted(node, "guests were to stop")));
        }
        return run.exemptFrom(RunPart.FLUSH).contains(node)
                ? Optional.of(Failure.of(FLUSH_UNFINISHED, STEP, text.formatted(node, "volumes were to be flushed")))
                : Optional.empty();
    }

    /**
     * Refuses the reboot if the flush ran before the guests had stopped. The deployment rules enforce that order for a
     * power-off. They cannot for the reboot step, which all stacks share.
     */
    private Optional<Failure> checkFlushOrder(String runId) {
        if (!FlushValidity.precedesGuestStop(
                transcript.samples(runId, SampleFlush.DRAIN), transcript.samples(runId, GuestsOfPlan.DRAIN))) {
            return Optional.empty();
        }
        return Optional.of(Failure.of(
                FLUSH_UNFINISHED,
                STEP,
                "The volumes were flushed before the guests had stopped. Move the flush after that step."));
    }
}
