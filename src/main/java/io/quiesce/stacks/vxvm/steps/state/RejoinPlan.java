package io.quiesce.stacks.vxvm.steps.state;

import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Canonical;
import io.quiesce.core.facts.PlannedAction;
import io.quiesce.core.facts.StackPlan;
import io.quiesce.core.facts.StepKind;
import io.quiesce.inventory.Application;
import io.quiesce.run.gate.GateRefusal;
import io.quiesce.run.step.Run;
import io.quiesce.runbooks.rules.model.Originals;
import io.quiesce.stacks.vxvm.cluster.Actor;
import io.quiesce.stacks.vxvm.cluster.Clustering;
import io.quiesce.stacks.vxvm.cluster.Membership;
import io.quiesce.stacks.vxvm.plan.GroupActions;
import io.quiesce.stacks.vxvm.plan.LeaveActions;
import io.quiesce.stacks.vxvm.plan.LeavePlan;
import io.quiesce.stacks.vxvm.plan.MountOrder;
import io.quiesce.stacks.vxvm.plan.MountStep;
import io.quiesce.stacks.vxvm.plan.PrimaryMove;
import io.quiesce.stacks.vxvm.vcs.GroupCommand;
import io.quiesce.stacks.vxvm.vcs.GroupRequest;
import io.quiesce.stacks.vxvm.vcs.GroupSequence;
import io.quiesce.stacks.vxvm.volumes.ClusterMount;
import io.quiesce.stacks.vxvm.volumes.Mounts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * The plan for bringing a node back into its cluster.
 *
 * @param host the node's host name, as CVM and VCS know it; empty if the node could not be read
 * @param actor the software that receives the join request
 * @param cvmGroup the CVM service group; empty without VCS
 * @param members the other current members, by their names in the inventory
 * @param reasonBefore the reason that {@code nodestate} printed for the last leave
 * @param leaveRun the run by which the node left; empty if there is no record of one
 * @param leftAt when that run's record was created, formatted for display; empty without a record
 * @param back a description of each action that restores the node, in order; the {@link LeaveRecord} has the details
 */
public record RejoinPlan(
        String cluster,
        String node,
        String host,
        Actor actor,
        String cvmGroup,
        List<String> members,
        String reasonBefore,
        String leaveRun,
        String leftAt,
        List<String> back)
        implements StackPlan {

    public RejoinPlan {
        members = List.copyOf(members);
        back = List.copyOf(back);
    }

    /** Returns the approved plan of a rejoin, or the one that follows from the approved plan of a reboot. */
    public static RejoinPlan approved(Run run) {
        if (Originals.isOriginalOrCopy(run.lock().runbook(), RejoinPreflightResult.REJOIN)) {
            return run.approvedPlan(RejoinPreflightResult.class).plan();
        }
        LeavePreflightResult leave = run.approvedPlan(LeavePreflightResult.class);
        if (!leave.reboots()) {
            throw GateRefusal.NOT_IN_PLAN.because("The approved plan has no rejoin.");
        }
        return afterReboot(leave.plan(), leave.earlier());
    }

    /** Returns the plan that undoes this leave and what earlier runs took, once the node has left cleanly. */
    static RejoinPlan afterReboot(LeavePlan leave, LeaveRecord earlier) {
        return new RejoinPlan(
                leave.cluster(),
                leave.node(),
                leave.host(),
                leave.actor(),
                leave.cvmGroup(),
                leave.survivors(),
                Membership.USER_INITIATED_STOP,
                "",
                "",
                undoing(takenBy(leave, earlier)));
    }

    static LeaveRecord takenBy(LeavePlan leave, LeaveRecord earlier) {
        return earlier.followedBy(new LeaveRecord(
                leave.node(),
                leave.moves(),
                leave.applications(),
                leave.mounts(),
                leave.primaries().stream().map(PrimaryMove::point).toList(),
                LeaveProgress.OUT,
                Map.of(),
                leave.mirrors()));
    }

    public Target target() {
        return new Target(cluster, node);
    }

    /** SHA-256 over everything in the plan but {@code leftAt}, which follows from the run; in lower-case hexadecimal. */
    @Override
    public String hash() {
        return new Canonical("quiesce vxvm rejoin plan 1")
                .add(cluster)
                .add(node)
                .add(host)
                .add(actor.name())
                .add(cvmGroup)
                .list("members", members)
                .add(reasonBefore)
                .add(leaveRun)
                .list("back", back)
                .sha256();
    }

    /** Returns the plan as rows, in the order in which they run. */
    @Override
    public List<PlannedAction> actions() {
        return withJoinAndWaits(
                back.stream().map(text -> new PlannedAction(node, text)).toList());
    }

    /** Like {@link #actions()}, with the commands that put back what was taken. */
    List<PlannedAction> actions(LeaveRecord taken, List<Application> applications) {
        return withJoinAndWaits(undoing(taken, node, host, applications, GroupSequence::returning));
    }

    private List<PlannedAction> withJoinAndWaits(List<PlannedAction> puttingBack) {
        boolean isByVcs = actor == Actor.VCS;
        String how = isByVcs ? ": VCS brings the group %s online".formatted(cvmGroup) : "";
        List<PlannedAction> actions = new ArrayList<>();
        actions.add(new PlannedAction(node, "wait until no recovery is in progress")
                .withKind(StepKind.wait)
                .doneBy("waitForRecovery"));
        actions.add(new PlannedAction(node, "join the cluster" + how)
                .withCommand(() -> isByVcs
                        ? "systemctl start vcs  # or hastart; only if VCS does not run\n"
                                + GroupCommand.online(cvmGroup, host).line()
                        : Clustering.START_NODE)
                .doneBy("joinCluster"));
        actions.addAll(puttingBack);
        actions.add(new PlannedAction(node, "wait until no volume is resynchronising")
                .withKind(StepKind.wait)
                .doneBy("sampleRecovery"));
        return List.copyOf(actions);
    }

    /** Returns the texts for {@link #back}. They are part of the hash. */
    public static List<String> undoing(LeaveRecord record) {
        return texts(record, GroupSequence::returning);
    }

    /** Returns the same texts in a fixed order, for a hash that is computed from the record each time. */
    static List<String> undoingByKind(LeaveRecord record) {
        return texts(record, GroupSequence::returningByKind);
    }

    private static List<String> texts(
            LeaveRecord record, BiFunction<GroupSequence, Boolean, List<GroupRequest>> order) {
        return undoing(record, "", "", List.of(), order).stream()
                .map(PlannedAction::what)
                .toList();
    }

    private static List<PlannedAction> undoing(
            LeaveRecord record,
            String node,
            String host,
            List<Application> applications,
            BiFunction<GroupSequence, Boolean, List<GroupRequest>> order) {
        List<PlannedAction> actions = new ArrayList<>();
        GroupActions rows = new GroupActions(node, applications);
        GroupWork work = GroupWork.returning(record, host);
        MountOrder.returning(record.groups(), record.mounts(), order.apply(work.sequence(), true)).stream()
                .flatMap(step -> mounting(rows, step))
                .forEach(action -> actions.add(action.doneBy("mountFileSystems")));
        order.apply(work.sequence(), false).stream()
                .flatMap(rows::forRequest)
                .forEach(action -> actions.add(action.doneBy("bringGroupsBack")));
        LeaveRecord.lastFirst(record.applications())
                .forEach(name -> actions.add(LeaveActions.withLine(
                                new PlannedAction(node, "start " + name), name, applications, Application::start)
                        .doneBy("bringGroupsBack")));
        rows.restarts(work.peerApplications()).forEach(action -> actions.add(action.doneBy("bringGroupsBack")));
        record.primaries()
                .forEach(point -> actions.add(new PlannedAction(node, "become CFS primary of " + point + " again")
                        .withCommand(() -> Mounts.primaryLine(point))
                        .doneBy("movePrimariesBack")));
        return actions;
    }

    private static Stream<PlannedAction> mounting(GroupActions rows, MountStep step) {
        if (step instanceof MountStep.ByVcs group) {
            return rows.forRequest(group.request());
        }
        ClusterMount mount = ((MountStep.Direct) step).mount();
        return Stream.of(
                new PlannedAction(rows.node(), "mount " + mount.point()).withCommand(() -> Mounts.mountLine(mount)));
    }
}
