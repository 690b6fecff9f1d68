package io.quiesce.stacks.vxvm.steps.state;

import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Canonical;
import io.quiesce.core.facts.PlannedAction;
import io.quiesce.core.facts.StackPlan;
import io.quiesce.inventory.Application;
import io.quiesce.run.gate.GateRefusal;
import io.quiesce.run.step.Run;
import io.quiesce.stacks.vxvm.cluster.Actor;
import io.quiesce.stacks.vxvm.cluster.Clustering;
import io.quiesce.stacks.vxvm.cluster.Member;
import io.quiesce.stacks.vxvm.cluster.Membership;
import io.quiesce.stacks.vxvm.plan.LeaveActions;
import io.quiesce.stacks.vxvm.plan.LeavePlan;
import io.quiesce.stacks.vxvm.plan.PrimaryMove;
import io.quiesce.stacks.vxvm.vcs.GroupCommand;
import io.quiesce.stacks.vxvm.vcs.GroupRequest;
import io.quiesce.stacks.vxvm.vcs.GroupSequence;
import io.quiesce.stacks.vxvm.vcs.ServiceGroup;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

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

    /** Returns the approved joins of a rejoin or a restart, or the one that follows from the approved plan of a reboot. */
    public static List<RejoinPlan> approved(Run run) {
        return switch (run.approvedPlan()) {
            case RejoinPreflightResult rejoin -> List.of(rejoin.plan());
            case ClusterRestart restart -> restart.joins();
            case LeavePreflightResult leave when leave.reboots() -> List.of(afterReboot(leave.plan(), leave.earlier()));
            default -> throw GateRefusal.NOT_IN_PLAN.because("The approved plan has no rejoin.");
        };
    }

    /** Fills in what the node could not tell while it was off. */
    public RejoinPlan completedBy(Member own) {
        return new RejoinPlan(
                cluster,
                node,
                host.isEmpty() ? own.host() : host,
                actor == Actor.UNCLEAR ? own.actor() : actor,
                cvmGroup.isEmpty() ? own.cvmGroup().map(ServiceGroup::name).orElse("") : cvmGroup,
                members,
                reasonBefore,
                leaveRun,
                leftAt,
                back);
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
        return withJoinAndWaits(ReturnActions.list(
                List.of(new NodeToRestore(target(), host, taken)), applications, GroupSequence::returning));
    }

    private List<PlannedAction> withJoinAndWaits(List<PlannedAction> puttingBack) {
        List<PlannedAction> actions = new ArrayList<>();
        actions.add(LeaveActions.waiting(node, "wait until no recovery is in progress")
                .doneBy("waitForRecovery"));
        actions.add(joinAction());
        actions.addAll(puttingBack);
        actions.add(ReturnActions.awaitingRecovery(node));
        return List.copyOf(actions);
    }

    PlannedAction joinAction() {
        String how =
                actor == Actor.VCS && !cvmGroup.isEmpty() ? ": VCS brings the group %s online".formatted(cvmGroup) : "";
        return new PlannedAction(node, "join the cluster" + how)
                .withCommand(this::joinLines)
                .doneBy("joinCluster");
    }

    private String joinLines() {
        if (actor == Actor.NONE) {
            return Clustering.START_NODE;
        }
        String online = host.isEmpty() || cvmGroup.isEmpty()
                ? "hagrp -online %s -sys ‹host name›".formatted(cvmGroup.isEmpty() ? "‹CVM group›" : cvmGroup)
                : GroupCommand.online(cvmGroup, host).line();
        return Clustering.START_VCS + "\n" + online
                + (actor == Actor.VCS ? "" : "\n" + Clustering.START_NODE + "  # instead, without VCS");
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
        return ReturnActions.list(List.of(new NodeToRestore(new Target("any", "any"), "", record)), List.of(), order)
                .stream()
                .map(PlannedAction::what)
                .toList();
    }
}
