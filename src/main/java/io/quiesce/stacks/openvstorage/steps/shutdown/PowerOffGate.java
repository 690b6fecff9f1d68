package io.quiesce.stacks.openvstorage.steps.shutdown;

import static io.quiesce.stacks.openvstorage.steps.state.OpenVStorageFailureReason.NO_FLUSH_PLANNED;

import io.quiesce.core.command.Target;
import io.quiesce.run.step.Absence;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.Run;
import io.quiesce.stacks.openvstorage.node.OpenVStorage;
import io.quiesce.stacks.openvstorage.plan.ShutdownPlan;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownMemo;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownPreflightResult;
import io.quiesce.stacks.openvstorage.vms.MachineToStop;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/** Prevents any step from powering off Open vStorage nodes until the {@link PowerOffPreconditions} are met. */
@Component
public final class PowerOffGate {

    private final PowerOffProbe probe;
    private final LateClients clients;

    PowerOffGate(PowerOffProbe probe, LateClients clients) {
        this.probe = probe;
        this.clients = clients;
    }

    /** @param mayClearByWaiting whether waiting may be enough to meet the precondition */
    record UnmetPrecondition(Failure failure, boolean mayClearByWaiting) {}

    /**
     * Returns the first unmet precondition; empty if the nodes may be powered off. If it finds a running guest or a
     * failover after the flush, it also records that a second flush is due.
     */
    Optional<UnmetPrecondition> findUnmetPrecondition(Run run, ShutdownPlan plan, Set<String> going) {
        PowerOffPreconditions before = preconditions(run, plan);
        // listing the clients may take minutes, so the guests are listed afterwards
        Optional<Failure> newClients = clients.find(run, plan);
        BeforePowerOff seen = probe.read(going, before, run);
        List<MachineToStop> writers = before.unexcused(seen.guests()).asPlanned();
        boolean hasFailedOver = seen.volumes()
                .filter(now -> before.hasLateFailover(now, run.participants().absentFor(Absence.LOST)))
                .isPresent();
        if ((hasFailedOver || !writers.isEmpty()) && !seen.flush().isEmpty()) {
            ShutdownMemo.requireSecondFlush(run, writers);
        }
        PowerOffPreconditions current = hasFailedOver ? preconditions(run, plan) : before;
        return current.findFirstUnmet(seen)
                .or(() -> newClients)
                .map(failure -> new UnmetPrecondition(failure, current.mayClearByWaiting(seen)));
    }

    static PowerOffPreconditions preconditions(Run run, ShutdownPlan plan) {
        return PowerOffPreconditions.of(plan, ShutdownMemo.read(run), run.participants());
    }

    /** The check for shared steps. Nodes of other stacks pass; Open vStorage nodes need a shutdown plan. */
    public Optional<Failure> findUnmetPrecondition(Run run, Collection<Target> going) {

        if (!run.cluster().stack().equals(OpenVStorage.STACK)) {
            return Optional.empty();
        }
        Set<String> nodes = going.stream().map(Target::node).collect(Collectors.toCollection(TreeSet::new));
        if (run.approvedPlan() instanceof ShutdownPreflightResult preflightResult) {
            return findUnmetPrecondition(run, preflightResult.plan(), nodes).map(UnmetPrecondition::failure);
        }
        String text =
                "Cannot verify that the volumes of these nodes are flushed. Let 'Run pre-flight checks for shutdown' make the plan.";
        return Optional.of(Failure.of(NO_FLUSH_PLANNED, "Shut down hosts", text)
                .onNodes(nodes)
                .withSkipMeaning(PowerOffSentences.ALL_STAY_ON));
    }
}
