package io.quiesce.stacks.openvstorage.steps.shutdown;

import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.NodeScope;
import io.quiesce.run.step.Absence;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.stacks.openvstorage.plan.ShutdownPlan;
import io.quiesce.stacks.openvstorage.steps.shutdown.PowerOffGate.UnmetPrecondition;
import io.quiesce.stacks.openvstorage.steps.state.OpenVStorageFailureReason;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownPreflightResult;
import io.quiesce.stacks.openvstorage.steps.vms.RunningGuests;
import io.quiesce.steps.machines.BmcVerifier;
import io.quiesce.steps.power.HostShutdownRequest;
import io.quiesce.steps.power.PowerWait;
import io.quiesce.steps.support.DrainSettings;
import io.quiesce.steps.support.LeaveOutCode;
import io.quiesce.steps.support.MayStop;
import io.quiesce.steps.support.Waits;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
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
        owes = "waitUntilDown",
        skipMeans = Absence.SKIPPED_AT_POWER_OFF)
@Component
record PowerOffNodes(
        PowerOffGate gate,
        MayStop mayStop,
        BmcVerifier bmcs,
        HostShutdownRequest request,
        DrainSettings settings,
        SecondDrain secondDrain,
        LiveObstacles obstacles)
        implements Step {

    private static final int MAX_NAMED = 5;

    @Override
    public Outcome run(Run run) {
        ShutdownPlan plan = run.approvedPlan(ShutdownPreflightResult.class).plan();
        Map<Target, String> machineIds = new TreeMap<>();
        PowerOffSelection.stillOn(run, plan)
                .forEach(node -> machineIds.put(new Target(plan.cluster(), node.node()), node.machineId()));
        if (machineIds.isEmpty()) {
            return Outcome.done();
        }
        Set<Target> going = machineIds.keySet();
        return secondDrain
                .advance(run, name(), plan, Target.names(going))
                .or(() -> checkPreconditions(run, plan, going))
                .or(() -> plan.coversOneNode()
                        ? mayStop.ask(run, name(), going)
                        : guestsOfLostNodes(run, plan, going).or(() -> usedByGuestThatStays(run, going)))
                .orElseGet(() -> powerOff(run, machineIds));
    }

    /** Waits for a snapshot that is on its way to the backend, and fails on any other obstacle. */
    private Optional<Outcome> checkPreconditions(Run run, ShutdownPlan plan, Set<Target> going) {
        Set<String> names = new TreeSet<>(Target.names(going));
        Optional<UnmetPrecondition> unmet = gate.findUnmetPrecondition(run, plan, names);
        Duration waited = run.waited();
        boolean isWaiting = unmet.filter(UnmetPrecondition::mayClearByWaiting).isPresent()
                && waited.compareTo(settings.stuckAfter()) < 0;
        Waits.show(run, "uploads", isWaiting ? List.of("A new snapshot is not in the backend yet") : List.of());
        if (isWaiting) {
            return Optional.of(Outcome.again(PowerWait.pauseUntilOff(waited)));
        }
        return unmet.map(UnmetPrecondition::failure).map(failure -> {
            // if a person skips this failure, the run goes on without these nodes
            names.addAll(failure.objects());
            return Outcome.transientFailure(failure.withObjects(List.copyOf(names)));
        });
    }

    /**
     * Fails if guests run on a node that was left out on battery after the plan was made. Such a node is ignored only
     * while it does not answer.
     */
    private Optional<Outcome> guestsOfLostNodes(Run run, ShutdownPlan plan, Set<Target> going) {
        Set<String> leftOut = run.participants().leftOut();
        Map<Target, String> writers = new TreeMap<>();
        RunningGuests.read(plan, node -> !leftOut.contains(node), run)
                .running()
                .forEach((node, guests) -> writers.put(node, PowerOffSentences.machinesRun(guests)));
        return PowerOffSentences.onNodes(OpenVStorageFailureReason.GUESTS_MAY_RUN, writers)
                .map(failure -> Outcome.failed(failure.withObjects(Target.names(going))));
    }

    /**
     * Fails if a guest on a node that stays on uses a volume of a node that goes off. The decision to leave a node on
     * covers only that node's own volumes.
     */
    private Optional<Outcome> usedByGuestThatStays(Run run, Set<Target> going) {
        ShutdownPreflightResult approved = run.approvedPlan(ShutdownPreflightResult.class);
        Set<String> staying = run.participants().absentFor(Absence.SKIPPED_AT_POWER_OFF);
        approved.findings().stream()
                .filter(finding -> LeaveOutCode.NODE_UP.id().equals(finding.code()))
                .forEach(finding -> staying.add(finding.subject()));
        List<Finding> guests = staying.isEmpty() ? List.of() : obstacles.guestsOn(staying, run, approved.plan(), going);
        return guests.isEmpty()
                ? Optional.empty()
                : Optional.of(Outcome.failed(
                        Failure.of(OpenVStorageFailureReason.NODE_NEEDED, name(), Finding.sentences(guests, MAX_NAMED))
                                .onNodes(Target.names(going))
                                .withSkipMeaning(PowerOffSentences.THESE_STAY_ON)));
    }

    private Outcome powerOff(Run run, Map<Target, String> machineIds) {
        bmcs.beforeChange(run, machineIds.keySet());
        return request.send(run, name(), machineIds, PowerOffSentences.THESE_STAY_ON);
    }
}
