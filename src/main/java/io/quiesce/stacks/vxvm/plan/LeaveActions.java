package io.quiesce.stacks.vxvm.plan;

import io.quiesce.core.facts.PlannedAction;
import io.quiesce.core.facts.StepKind;
import io.quiesce.inventory.Application;
import io.quiesce.stacks.vxvm.cluster.Actor;
import io.quiesce.stacks.vxvm.cluster.Clustering;
import io.quiesce.stacks.vxvm.vcs.GroupCommand;
import io.quiesce.stacks.vxvm.vcs.GroupRequest;
import io.quiesce.stacks.vxvm.volumes.ClusterMount;
import io.quiesce.stacks.vxvm.volumes.Mounts;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Lists the actions of a leave as rows of its plan, in the order in which they run. */
public final class LeaveActions {

    private static final String UNUSED = "wait until no shared volume is in use";
    private static final String ONLY_GROUPS = "wait until only service groups use shared volumes";

    private LeaveActions() {}

    /** @param applications the inventory's applications, whose commands the rows show; may be empty */
    public static List<PlannedAction> list(LeavePlan plan, List<Application> applications) {
        String node = plan.node();
        List<PlannedAction> actions = new ArrayList<>(haltingActions(plan, applications));
        actions.add(waiting(node, plan.drainsInStages() ? ONLY_GROUPS : UNUSED).doneBy("sampleOpenVolumes"));
        for (PrimaryMove primary : plan.primaries()) {
            actions.add(new PlannedAction(primary.toNode(), "become CFS primary of " + primary.point())
                    .withCommand(() -> Mounts.primaryLine(primary.point()))
                    .doneBy("unmountFileSystems"));
        }
        unmountingActions(plan, applications).forEach(action -> actions.add(action.doneBy("unmountFileSystems")));
        String exception = plan.pointsOfCvmGroup().isEmpty() ? "" : ", but for the unused mounts of " + plan.cvmGroup();
        actions.add(new PlannedAction(node, "check that every volume of every shared disk group is closed" + exception)
                .withKind(StepKind.check)
                .doneBy("proveVolumesClosed"));
        if (!plan.newMaster().isEmpty()) {
            actions.add(new PlannedAction(plan.newMaster(), "take over the master role")
                    .withCommand(() -> "vxclustadm setmaster ‹host name of %s›".formatted(plan.newMaster()))
                    .doneBy("handOverMaster"));
        }
        boolean isByVcs = plan.actor() == Actor.VCS;
        String how = isByVcs ? ": VCS takes the group %s offline".formatted(plan.cvmGroup()) : "";
        actions.add(new PlannedAction(node, "leave the cluster%s".formatted(how))
                .doneBy("leaveCluster")
                .asIrreversible()
                .withCommand(() -> isByVcs
                        ? GroupCommand.offline(plan.cvmGroup(), plan.host()).line()
                        : Clustering.STOP_NODE));
        String survivors = String.join(", ", plan.survivors());
        actions.add(new PlannedAction(survivors, "confirm that %s has left the cluster".formatted(node))
                .withKind(StepKind.check)
                .doneBy("verifyLeave"));
        return List.copyOf(actions);
    }

    public static List<PlannedAction> haltingActions(LeavePlan plan, List<Application> applications) {
        GroupActions rows = new GroupActions(plan.node(), applications);
        List<GroupRequest> requests = plan.groupSequence().leaving(false);
        Stream<PlannedAction> groups = Stream.concat(
                        requests.stream().flatMap(rows::forRequest),
                        rows.restarts(GroupRequest.restartedApplications(requests)))
                .map(action -> action.doneBy("haltServiceGroups"));
        Stream<PlannedAction> others = plan.applications().stream()
                .map(name -> withLine(
                                new PlannedAction(plan.node(), "stop " + name), name, applications, Application::halt)
                        .doneBy("haltOtherApplications"));
        return Stream.concat(groups, others).toList();
    }

    /** Adds the inventory's line for the application, if it has one. */
    public static PlannedAction withLine(
            PlannedAction action, String name, List<Application> applications, Function<Application, String> line) {
        return applications.stream()
                .filter(application -> application.name().equals(name))
                .findFirst()
                .map(application -> action.withCommand(() -> line.apply(application)))
                .orElse(action);
    }

    private static List<PlannedAction> unmountingActions(LeavePlan plan, List<Application> applications) {
        GroupActions rows = new GroupActions(plan.node(), applications);
        List<PlannedAction> actions = new ArrayList<>();
        for (MountStep step : MountOrder.leaving(plan)) {
            if (step instanceof MountStep.ByVcs group) {
                rows.forRequest(group.request()).forEach(actions::add);
            } else {
                actions.add(unmounting(plan.node(), ((MountStep.Direct) step).mount()));
            }
        }
        rows.restarts(GroupRequest.restartedApplications(plan.groupSequence().leaving(true)))
                .forEach(actions::add);
        if (plan.drainsInStages()) {
            actions.add(waiting(plan.node(), UNUSED));
        }
        return actions;
    }

    static PlannedAction waiting(String node, String what) {
        return new PlannedAction(node, what).withKind(StepKind.wait);
    }

    private static PlannedAction unmounting(String node, ClusterMount mount) {
        String what = mount.isCheckpoint() ? "the checkpoint %s at ".formatted(mount.checkpoint()) : "";
        return new PlannedAction(node, "unmount " + what + mount.point()).withCommand(() -> Mounts.unmountLine(mount));
    }
}
