package io.quiesce.stacks.vxvm.steps.state;

import io.quiesce.core.facts.PlannedAction;
import io.quiesce.inventory.Application;
import io.quiesce.stacks.vxvm.plan.GroupActions;
import io.quiesce.stacks.vxvm.plan.LeaveActions;
import io.quiesce.stacks.vxvm.plan.MountOrder;
import io.quiesce.stacks.vxvm.plan.MountStep;
import io.quiesce.stacks.vxvm.plan.Turns;
import io.quiesce.stacks.vxvm.vcs.GroupRequest;
import io.quiesce.stacks.vxvm.vcs.GroupSequence;
import io.quiesce.stacks.vxvm.volumes.ClusterMount;
import io.quiesce.stacks.vxvm.volumes.Mounts;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/** Lists the actions that put back what was taken from one or several nodes, in the order in which they run. */
public final class ReturnActions {

    private ReturnActions() {}

    /** @param order gives a node's requests for the groups with mounts, or for the others */
    static List<PlannedAction> list(
            List<NodeToRestore> nodes,
            List<Application> applications,
            BiFunction<GroupSequence, Boolean, List<GroupRequest>> order) {
        Function<NodeToRestore, GroupActions> rows =
                taken -> new GroupActions(taken.node().node(), applications);
        Stream<PlannedAction> mounts = Turns.merge(
                        nodes,
                        taken -> MountOrder.returning(
                                taken.record().groups(),
                                taken.record().mounts(),
                                order.apply(taken.groupWork().sequence(), true)),
                        MountStep::turn)
                .flatMap(turn -> mounting(rows.apply(turn.node()), turn.work()))
                .map(action -> action.doneBy("mountFileSystems"));
        Stream<PlannedAction> services = Stream.of(
                        Turns.merge(
                                        nodes,
                                        taken -> order.apply(taken.groupWork().sequence(), false),
                                        GroupRequest::turn)
                                .flatMap(turn -> rows.apply(turn.node()).forRequest(turn.work())),
                        applicationStarts(nodes, applications)
                                .map(turn -> LeaveActions.withLine(
                                        new PlannedAction(turn.node().node().node(), "start " + turn.work()),
                                        turn.work(),
                                        applications,
                                        Application::start)),
                        nodes.stream()
                                .flatMap(taken -> rows.apply(taken)
                                        .restarts(taken.groupWork().peerApplications())))
                .flatMap(Function.identity())
                .map(action -> action.doneBy("bringGroupsBack"));
        Stream<PlannedAction> primaries = nodes.stream()
                .flatMap(taken -> taken.record().primaries().stream()
                        .map(point -> new PlannedAction(
                                        taken.node().node(), "become CFS primary of " + point + " again")
                                .withCommand(() -> Mounts.primaryLine(point))
                                .doneBy("movePrimariesBack")));
        return Stream.of(mounts, services, primaries)
                .flatMap(Function.identity())
                .toList();
    }

    /** Returns the names of the applications to start, in the reverse of the order in which they stopped. */
    public static Stream<Turns.Turn<NodeToRestore, String>> applicationStarts(
            List<NodeToRestore> nodes, List<Application> applications) {
        return Turns.merge(
                nodes,
                taken -> taken.record().applications().reversed(),
                name -> -Turns.ofApplication(name, applications));
    }

    static PlannedAction awaitingRecovery(String nodes) {
        return LeaveActions.waiting(nodes, "wait until no volume is resynchronising")
                .doneBy("sampleRecovery");
    }

    private static Stream<PlannedAction> mounting(GroupActions rows, MountStep step) {
        return switch (step) {
            case MountStep.ByVcs(GroupRequest request) -> rows.forRequest(request);
            case MountStep.Direct(ClusterMount mount) ->
                Stream.of(new PlannedAction(rows.node(), "mount " + mount.point())
                        .withCommand(() -> Mounts.mountLine(mount)));
        };
    }
}
