package io.quiesce.stacks.vxvm.steps;

import static io.quiesce.stacks.vxvm.steps.state.VxvmFailureReason.STILL_MEMBER;

import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Stack;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.StepContext;
import io.quiesce.stacks.vxvm.Vxvm;
import io.quiesce.stacks.vxvm.cluster.Member;
import io.quiesce.stacks.vxvm.cluster.Membership;
import io.quiesce.stacks.vxvm.plan.RemainingFindings;
import io.quiesce.stacks.vxvm.steps.leave.RebootVeto;
import io.quiesce.stacks.vxvm.steps.state.ClusterMembers;
import io.quiesce.stacks.vxvm.steps.state.LeavePreflightResult;
import io.quiesce.stacks.vxvm.steps.state.LeaveProgress;
import io.quiesce.stacks.vxvm.steps.state.LeaveRecord;
import io.quiesce.stacks.vxvm.steps.state.LeaveRecords;
import io.quiesce.stacks.vxvm.steps.state.MovedGroups;
import io.quiesce.stacks.vxvm.steps.state.NodeChanges;
import io.quiesce.stacks.vxvm.steps.state.RejoinPreflightResult;
import io.quiesce.steps.support.Failures;
import io.quiesce.steps.support.StackSupport;
import io.quiesce.steps.support.StartSetting;
import io.quiesce.steps.support.StopObstacles;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;

/** Adds the runbooks and checks of Veritas Volume Manager to the steps that all stacks share. */
@Component
public final class VxvmSupport implements StackSupport {

    private static final StartSetting SERVICE_GROUPS =
            StartSetting.choice("serviceGroups", "switch", "offline", "switch");

    public static final Map<String, Map<String, StartSetting>> RUNBOOKS = Map.of(
            "vxvm-clean-leave",
            Map.of("drainLimit", StartSetting.DRAIN_LIMIT, "node", StartSetting.NODE, "serviceGroups", SERVICE_GROUPS),
            LeavePreflightResult.REBOOT,
            Map.of(
                    "drainLimit",
                    StartSetting.DRAIN_LIMIT,
                    "node",
                    StartSetting.NODE,
                    "serviceGroups",
                    SERVICE_GROUPS,
                    MovedGroups.NAME,
                    MovedGroups.SETTING),
            "vxvm-rolling-reboot",
            Map.of(
                    "drainLimit",
                    StartSetting.DRAIN_LIMIT,
                    "serviceGroups",
                    SERVICE_GROUPS,
                    MovedGroups.NAME,
                    MovedGroups.SETTING),
            RejoinPreflightResult.REJOIN,
            Map.of(
                    "drainLimit",
                    StartSetting.DRAIN_LIMIT,
                    "node",
                    StartSetting.NODE,
                    MovedGroups.NAME,
                    MovedGroups.SETTING),
            Vxvm.STACK.statusRunbook(),
            Map.of(),
            CheckMembers.ASSESS_RECOVERY,
            Map.of("drainLimit", StartSetting.DRAIN_LIMIT));

    private final ObjectProvider<LeaveRecords> records;
    private final ObjectProvider<NodeChanges> changes;

    VxvmSupport(ObjectProvider<LeaveRecords> records, ObjectProvider<NodeChanges> changes) {
        this.records = records;
        this.changes = changes;
    }

    @Override
    public Stack stack() {
        return Vxvm.STACK;
    }

    @Override
    public Map<String, Map<String, StartSetting>> runbooks() {
        return RUNBOOKS;
    }

    /** Refuses to power off a node that this run has not taken out. The others would have to resynchronise volumes. */
    @Override
    public Optional<Failure> checkPowerOffPreconditions(StepContext context, Collection<Target> going) {

        if (!context.cluster().stack().equals(Vxvm.STACK)) {
            return Optional.empty();
        }
        LeaveRecord record = records.getObject().findByRun(context.runId());
        Map<Target, String> members = new TreeMap<>();
        going.stream()
                .filter(target ->
                        record.leave() != LeaveProgress.OUT || !record.node().equals(target.node()))
                .forEach(target -> members.put(
                        target, "this run has not taken it out of its cluster, so it may hold shared volumes open"));
        return members.isEmpty()
                ? Optional.empty()
                : Optional.of(Failures.onNodes(STILL_MEMBER, "Shut down hosts", members, "The nodes stay on."));
    }

    @Override
    public Optional<Failure> checkRebootPreconditions(StepContext context, Collection<Target> going) {
        if (!context.cluster().stack().equals(Vxvm.STACK)) {
            return Optional.empty();
        }
        return checkPowerOffPreconditions(context, going)
                .or(() -> going.stream()
                        .flatMap(target -> veto(context, target).stream())
                        .findFirst());
    }

    private Optional<Failure> veto(StepContext context, Target node) {
        Reading<Member> member = new ClusterMembers(context).probe(node);
        member.asOptional().ifPresent(now -> changes.getObject().closeIfJoined(context, now.membership()));
        return RebootVeto.check(node, member);
    }

    @Override
    public StopObstacles findObstaclesToStopping(StepContext context, Collection<Target> going) {
        List<String> names = going.stream().map(Target::node).toList();
        Map<String, Reading<Member>> readings = new ClusterMembers(context).probeAll();
        Map<String, String> unreadable = new TreeMap<>();
        readings.forEach((node, reading) -> {
            if (reading instanceof Reading.NotRead<Member> failed && failed.result() instanceof Exited) {
                unreadable.put(node, failed.why());
            }
        });
        return new StopObstacles(RemainingFindings.obstacles(context.cluster(), names, readings), unreadable);
    }

    /**
     * A series takes the CVM master last. The plans of the other nodes then stay valid, and the role moves only once.
     */
    @Override
    public Map<String, String> findNodesThatGoLast(StepContext context) {
        Cluster cluster = context.cluster();
        if (!cluster.stack().equals(Vxvm.STACK)) {
            return Map.of();
        }
        return new ClusterMembers(context)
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
        LeaveRecord record = records.getObject().findByRun(runId);
        return record.isPastReturn()
                ? Optional.of(record.node() + " had been asked to leave the cluster, and may still be leaving")
                : Optional.empty();
    }

    /** The vendor's packages all have this prefix, as VRTSvxvm and VRTSvcs do. */
    @Override
    public List<String> packages() {
        return List.of("VRTS*");
    }
}
