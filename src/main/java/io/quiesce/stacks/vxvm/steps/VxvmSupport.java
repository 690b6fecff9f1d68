package io.quiesce.stacks.vxvm.steps;

import static io.quiesce.stacks.vxvm.steps.state.VxvmFailureReason.STILL_MEMBER;

import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Stack;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.Run;
import io.quiesce.stacks.vxvm.Vxvm;
import io.quiesce.stacks.vxvm.cluster.Member;
import io.quiesce.stacks.vxvm.cluster.Membership;
import io.quiesce.stacks.vxvm.plan.RemainingFindings;
import io.quiesce.stacks.vxvm.steps.leave.RebootVeto;
import io.quiesce.stacks.vxvm.steps.state.ClusterMembers;
import io.quiesce.stacks.vxvm.steps.state.ClusterShutdown;
import io.quiesce.stacks.vxvm.steps.state.LeaveChanges;
import io.quiesce.stacks.vxvm.steps.state.LeaveProgress;
import io.quiesce.stacks.vxvm.steps.state.LeaveRecord;
import io.quiesce.stacks.vxvm.steps.state.LeaveRecords;
import io.quiesce.stacks.vxvm.steps.state.Leaves;
import io.quiesce.steps.support.Failures;
import io.quiesce.steps.support.StackSupport;
import io.quiesce.steps.support.StopObstacles;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/** Adds the runbooks and checks of Veritas Volume Manager to the steps that all stacks share. */
@Component
public final class VxvmSupport implements StackSupport {

    private final LeaveRecords records;

    VxvmSupport(LeaveRecords records) {
        this.records = records;
    }

    @Override
    public Stack stack() {
        return Vxvm.STACK;
    }

    /**
     * Refuses a node that this run has not taken out, because the others would have to resynchronise volumes. Also
     * refuses one whose GAB ports are open now.
     */
    @Override
    public Optional<Failure> checkPowerOffPreconditions(Run run, Collection<Target> going) {
        if (!run.cluster().stack().equals(Vxvm.STACK)) {
            return Optional.empty();
        }
        List<String> outBefore = run.approvedPlan() instanceof ClusterShutdown shutdown ? shutdown.out() : List.of();
        Map<Target, String> members = new TreeMap<>();
        going.stream()
                .filter(target -> !outBefore.contains(target.node()) && !hasTakenOut(run, target.node()))
                .forEach(target -> members.put(
                        target, "this run has not taken it out of its cluster, so it may hold shared volumes open"));
        if (!members.isEmpty()) {
            return Optional.of(Failures.onNodes(STILL_MEMBER, "Shut down hosts", members, "The nodes stay on."));
        }
        Set<String> told = run.transcript().powerOffRequests().keySet();

        return new ClusterMembers(run)
                .probeEach(run.clusterName(), Target.names(going)).entrySet().stream()
                        .filter(node ->
                                !told.contains(node.getKey()) || node.getValue() instanceof Reading.Read<Member>)
                        .flatMap(node ->
                                veto(run, new Target(run.clusterName(), node.getKey()), node.getValue()).stream())
                        .findFirst();
    }

    /** A shutdown goes on after a leave that was not seen to end, and then relies on the veto. */
    private static boolean hasTakenOut(Run run, String node) {
        LeaveRecord record = LeaveRecords.own(run, node);
        return record.leave() == LeaveProgress.OUT || (record.isPastReturn() && Leaves.isWholeCluster(run));
    }

    private static Optional<Failure> veto(Run run, Target node, Reading<Member> member) {
        member.asOptional().ifPresent(now -> LeaveChanges.closeIfJoined(run, node.node(), now.membership()));
        return RebootVeto.check(node, member);
    }

    @Override
    public StopObstacles findObstaclesToStopping(Run run, Collection<Target> going) {
        List<String> names = Target.names(going);
        Map<String, Reading<Member>> readings = new ClusterMembers(run).probeAll();
        Map<String, String> unreadable = new TreeMap<>();
        readings.forEach((node, reading) -> {
            if (reading instanceof Reading.NotRead<Member> failed && failed.result() instanceof Exited) {
                unreadable.put(node, failed.why());
            }
        });
        return new StopObstacles(RemainingFindings.obstacles(run.cluster(), names, readings), unreadable);
    }

    /**
     * A series takes the CVM master last. The plans of the other nodes then stay valid, and the role moves only once.
     */
    @Override
    public Map<String, String> findNodesThatGoLast(Run run) {
        Cluster cluster = run.cluster();
        if (!cluster.stack().equals(Vxvm.STACK)) {
            return Map.of();
        }
        return new ClusterMembers(run)
                .memberships(cluster.name(), cluster.nodeNames()).entrySet().stream()
                        .filter(node -> node.getValue()
                                .asOptional()
                                .filter(VxvmSupport::isMaster)
                                .isPresent())
                        .collect(Collectors.toMap(Map.Entry::getKey, node -> "CVM master"));
    }

    private static boolean isMaster(Membership node) {
        return node.isMember() && node.nodeId().equals(node.masterId());
    }

    @Override
    public Optional<String> pointOfNoReturnOf(String runId) {
        return records.findByRun(runId).stream()
                .filter(LeaveRecord::isPastReturn)
                .reduce((_, later) -> later)
                .map(record -> record.node() + " had been asked to leave the cluster, and may still be leaving");
    }
}
