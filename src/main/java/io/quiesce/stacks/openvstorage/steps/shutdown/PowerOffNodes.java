package io.quiesce.stacks.openvstorage.steps.shutdown;

import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.NodeScope;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Step;
import io.quiesce.run.step.StepContext;
import io.quiesce.stacks.openvstorage.plan.NodeToPowerOff;
import io.quiesce.stacks.openvstorage.plan.ShutdownPlan;
import io.quiesce.stacks.openvstorage.steps.shutdown.PowerOffGate.UnmetPrecondition;
import io.quiesce.stacks.openvstorage.steps.state.OpenVStorageFailureReason;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownPreflightResult;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownRecords;
import io.quiesce.stacks.openvstorage.steps.vms.RunningGuests;
import io.quiesce.steps.machines.BmcVerifier;
import io.quiesce.steps.power.HostShutdownRequest;
import io.quiesce.steps.power.PowerWait;
import io.quiesce.steps.support.Absence;
import io.quiesce.steps.support.DrainSettings;
import io.quiesce.steps.support.LeaveOutCode;
import io.quiesce.steps.support.MayStop;
import io.quiesce.steps.support.Participants;
import io.quiesce.steps.support.Waits;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/** {@link PowerOffPreconditions} holds the conditions for a power-off. */
@Described(
        name = "Power off nodes",
        version = 2,
        text = "Shuts down the chosen nodes, after checking the preconditions of the approved plan. All volumes must"
                + " be flushed, with no snapshot of this run left. No virtual machine may be running, and earlier"
                + " nodes must be down. If a single node is stopped, the cluster must keep its quorum.",
        parts = PowerOffSelection.class,
        changes = NodeScope.POWERED_OFF,
        plan = true,
        inOrder = "group",
        needs = {
            "sampleVirtualMachines",
            "sampleFlush or force:proceed",
            "keepShutdownRecord or surveyServer",
            "countMasters or surveyEnvironment"
        },
        owes = "waitUntilDown")
@Component
final class PowerOffNodes implements Step {

    private static final int MAX_NAMED = 5;

    private final ShutdownRecords records;
    private final PowerOffGate gate;
    private final MayStop mayStop;
    private final BmcVerifier bmcs;
    private final HostShutdownRequest request;
    private final DrainSettings settings;
    private final SecondDrain secondDrain;
    private final LiveObstacles obstacles;
    private final Waits waits;
    private final Participants participants;

    PowerOffNodes(
            ShutdownRecords records,
            PowerOffGate gate,
            MayStop mayStop,
            BmcVerifier bmcs,
            HostShutdownRequest request,
            DrainSettings settings,
            SecondDrain secondDrain,
            LiveObstacles obstacles,
            Waits waits,
            Participants participants) {
        this.records = records;
        this.gate = gate;
        this.mayStop = mayStop;
        this.bmcs = bmcs;
        this.request = request;
        this.settings = settings;
        this.secondDrain = secondDrain;
        this.obstacles = obstacles;
        this.waits = waits;
        this.participants = participants;
    }

    @Override
    public Outcome run(StepContext context) {
        ShutdownPlan plan = context.approvedPlan(ShutdownPreflightResult.class).plan();
        Map<Target, String> machineIds = new TreeMap<>();
        for (NodeToPowerOff node : PowerOffSelection.stillOn(
                plan, records.findByRun(context.runId()), participants.forRun(context.runId()), context)) {
            machineIds.put(new Target(plan.cluster(), node.node()), node.machineId());
        }
        if (machineIds.isEmpty()) {
            return Outcome.done();
        }
        Set<String> going =
                machineIds.keySet().stream().map(Target::node).collect(Collectors.toCollection(TreeSet::new));
        Optional<Outcome> draining = secondDrain.advance(context, name(), plan, List.copyOf(going));
        if (draining.isPresent()) {
            return draining.get();
        }
        Optional<UnmetPrecondition> unmet = gate.findUnmetPrecondition(context, plan, going);
        Duration waited = context.waited();
        boolean isWaiting = unmet.filter(UnmetPrecondition::mayClearByWaiting).isPresent()
                && waited.compareTo(settings.stuckAfter()) < 0;
        waits.show(context, "uploads", isWaiting ? List.of("A new snapshot is not in the backend yet") : List.of());
        if (isWaiting) {
            return Outcome.again(PowerWait.pauseUntilOff(waited));
        }
        if (unmet.isPresent()) {
            // if a person skips this failure, the run goes on without these nodes
            Failure failure = unmet.get().failure();
            going.addAll(failure.objects());
            return Outcome.transientFailure(failure.withObjects(List.copyOf(going)));
        }
        Optional<Outcome> refusal = plan.coversOneNode()
                ? mayStop.ask(context, name(), machineIds.keySet())
                : guestsOfLostNodes(context, plan, going).or(() -> usedByGuestThatStays(context, machineIds.keySet()));
        return refusal.orElseGet(() -> powerOff(context, machineIds));
    }

    /**
     * Fails if guests run on a node that was left out on battery after the plan was made. Such a node is ignored only
     * while it does not answer.
     */
    private Optional<Outcome> guestsOfLostNodes(StepContext context, ShutdownPlan plan, Set<String> going) {
        Set<String> leftOut = participants.forRun(context.runId()).leftOut();
        Map<Target, String> writers = new TreeMap<>();
        RunningGuests.read(plan, node -> !leftOut.contains(node), context)
                .running()
                .forEach((node, guests) -> writers.put(node, PowerOffSentences.machinesRun(guests)));
        return PowerOffSentences.onNodes(OpenVStorageFailureReason.GUESTS_MAY_RUN, writers)
                .map(failure -> Outcome.failed(failure.withObjects(List.copyOf(going))));
    }

    /**
     * Fails if a guest on a node that stays on uses a volume of a node that goes off. The decision to leave a node on
     * covers only that node's own volumes.
     */
    private Optional<Outcome> usedByGuestThatStays(StepContext context, Set<Target> going) {
        ShutdownPreflightResult approved = context.approvedPlan(ShutdownPreflightResult.class);
        Set<String> staying = participants.forRun(context.runId()).absentFor(Absence.SKIPPED_AT_POWER_OFF);
        approved.findings().stream()
                .filter(finding -> LeaveOutCode.NODE_UP.id().equals(finding.code()))
                .forEach(finding -> staying.add(finding.subject()));
        List<Finding> guests =
                staying.isEmpty() ? List.of() : obstacles.guestsOn(staying, context, approved.plan(), going);
        return guests.isEmpty()
                ? Optional.empty()
                : Optional.of(Outcome.failed(
                        Failure.of(OpenVStorageFailureReason.NODE_NEEDED, name(), Finding.sentences(guests, MAX_NAMED))
                                .onNodes(going.stream().map(Target::node).toList())
                                .withSkipMeaning(PowerOffSentences.THESE_STAY_ON)));
    }

    private Outcome powerOff(StepContext context, Map<Target, String> machineIds) {
        bmcs.beforeChange(context.runId(), machineIds.keySet(), context.runner());
        return request.send(context, name(), machineIds, PowerOffSentences.THESE_STAY_ON);
    }
}
