package io.quiesce.stacks.openvstorage.steps;

import io.quiesce.core.command.NodePresence;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.OutstandingItem;
import io.quiesce.inventory.Stack;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.FailureReason;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.stacks.openvstorage.node.OpenVStorage;
import io.quiesce.stacks.openvstorage.plan.NodeStopCode;
import io.quiesce.stacks.openvstorage.steps.flush.VolumeCleanup;
import io.quiesce.stacks.openvstorage.steps.shutdown.LiveObstacles;
import io.quiesce.stacks.openvstorage.steps.shutdown.OutstandingOfShutdown;
import io.quiesce.stacks.openvstorage.steps.shutdown.PowerOffGate;
import io.quiesce.stacks.openvstorage.steps.shutdown.RebootGate;
import io.quiesce.stacks.openvstorage.steps.state.OpenVStorageFailureReason;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownRecords;
import io.quiesce.steps.support.StackRemains;
import io.quiesce.steps.support.StackSupport;
import io.quiesce.steps.support.StopObstacles;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;

/** Supplies the Open vStorage behaviour to the steps that all stacks share. */
@Component
public final class OpenVStorageSupport implements StackSupport {

    private final ShutdownRecords records;
    private final VolumeCleanup leftOnVolumes;
    private final OutstandingOfShutdown outstanding;
    private final PowerOffGate gate;
    private final ObjectProvider<RebootGate> rebootGate;
    private final LiveObstacles obstacles;

    public OpenVStorageSupport(
            ShutdownRecords records,
            VolumeCleanup leftOnVolumes,
            OutstandingOfShutdown outstanding,
            PowerOffGate gate,
            ObjectProvider<RebootGate> rebootGate,
            LiveObstacles obstacles) {
        this.records = records;
        this.leftOnVolumes = leftOnVolumes;
        this.outstanding = outstanding;
        this.gate = gate;
        this.rebootGate = rebootGate;
        this.obstacles = obstacles;
    }

    @Override
    public Stack stack() {
        return OpenVStorage.STACK;
    }

    @Override
    public Set<String> nodesSwitchedOff(String runId) {
        return new HashSet<>(records.findByRun(runId).stoppedNodes());
    }

    @Override
    public StopObstacles findObstaclesToStopping(Run run, Collection<Target> going) {
        return obstacles.find(run, going);
    }

    @Override
    public FailureReason failureReasonOf(List<Finding> found) {
        return found.stream()
                        .anyMatch(finding -> NodeStopCode.QUORUM_AT_RISK.id().equals(finding.code()))
                ? OpenVStorageFailureReason.QUORUM_AT_RISK
                : OpenVStorageFailureReason.NODE_NEEDED;
    }

    @Override
    public Optional<Failure> checkPowerOffPreconditions(Run run, Collection<Target> going) {
        return gate.findUnmetPrecondition(run, going);
    }

    @Override
    public Optional<Outcome> drainAgain(Run run, String step, Collection<Target> going) {
        return rebootGate.getObject().drainAgain(run, step, going);
    }

    @Override
    public Optional<Failure> checkRebootPreconditions(Run run, Collection<Target> going) {
        return rebootGate.getObject().findUnmetPrecondition(run, going);
    }

    @Override
    public StackRemains cleanUp(Run run) {
        return leftOnVolumes.remove(run);
    }

    @Override
    public List<OutstandingItem> findOutstandingItems(String runId) {
        return outstanding.findByRun(runId);
    }

    @Override
    public Set<String> nodesWithDataAtStake(String runId) {
        return outstanding.notYetFlushed(runId);
    }

    @Override
    public void saveCautions(String runId) {
        outstanding.keepCautions(runId);
    }

    @Override
    public List<String> findGuestsThatAreOff(Run run, Map<String, NodePresence> nodes) {
        return outstanding.machinesOff(run, nodes);
    }
}
