package io.quiesce.stacks.vxvm.plan;

import io.quiesce.core.facts.PlannedAction;
import io.quiesce.core.facts.StepKind;
import io.quiesce.inventory.Application;
import io.quiesce.stacks.vxvm.cluster.Actor;
import io.quiesce.stacks.vxvm.cluster.Clustering;
import io.quiesce.stacks.vxvm.cluster.GabClients;
import io.quiesce.stacks.vxvm.vcs.GroupCommand;
import io.quiesce.stacks.vxvm.vcs.GroupRequest;
import io.quiesce.stacks.vxvm.volumes.ClusterMount;
import io.quiesce.stacks.vxvm.volumes.Mounts;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists the actions of one or several leaves as rows of a plan, in the order in which they run. */
public final class LeaveActions {

    private static final String UNUSED = "wait until no shared volume is in use";
    private static final String ONLY_GROUPS = "wait until only service groups use shared volumes";

    private LeaveActions() {}

    /**
     * @param out the nodes that have left already, on which only services may be left to stop
     * @param applications the inventory's applications, whose commands the rows show; may be empty
     */
    public static List<PlannedAction> list(
            List<LeavePlan> plans, Collection<String> out, List<Application> applications) {
        List<PlannedAction> actions = new ArrayList<>(haltingActions(plans, applications));
        List<LeavePlan> members =
                plans.stream().filter(plan -> !out.contains(plan.node())).toList();
        if (!members.isEmpty()) {
            actions.addAll(closingActions(members, applications));
            members.forEach(plan -> actions.addAll(leavingActions(plan, members)));
        }
        return List.copyOf(actions);
    }

    private static List<PlannedAction> haltingActions(List<LeavePlan> plans, List<Application> applications) {
        Stream<PlannedAction> groups = Stream.concat(
                        Turns.merge(plans, plan -> plan.groupSequence().leaving(false), GroupRequest::turn)
                                .flatMap(turn ->
                                        new GroupActions(turn.node().node(), applications).forRequest(turn.work())),
                        restarts(plans, false, applications))
                .map(action -> action.doneBy("haltServiceGroups"));
        Stream<PlannedAction> others = Turns.merge(
                        plans, LeavePlan::applications, name -> Turns.ofApplication(name, applications))
                .map(turn -> withLine(
                                new PlannedAction(turn.node().node(), "stop " + turn.work()),
                                turn.work(),
                                applications,
                                Application::halt)
                        .doneBy("haltOtherApplications"));
        return Stream.concat(groups, others).toList();
    }

    private static Stream<PlannedAction> restarts(
            List<LeavePlan> plans, boolean afterDrain, List<Application> applications) {
        return plans.stream()
                .flatMap(plan -> new GroupActions(plan.node(), applications)
                        .restarts(GroupRequest.restartedApplications(
                                plan.groupSequence().leaving(afterDrain))));
    }

    private static List<PlannedAction> closingActions(List<LeavePlan> plans, List<Application> applications) {
        String nodes = plans.stream().map(LeavePlan::node).collect(Collectors.joining(", "));
        boolean inStages = plans.stream().anyMatch(LeavePlan::drainsInStages);
        Stream<PlannedAction> primaries = plans.stream()
                .flatMap(plan -> plan.primaries().stream())
                .map(primary -> new PlannedAction(primary.toNode(), "become CFS primary of " + primary.point())
                        .withCommand(() -> Mounts.primaryLine(primary.point())));
        Stream<PlannedAction> unmounts = Turns.merge(plans, MountOrder::leaving, MountStep::turn)
                .flatMap(turn -> switch (turn.work()) {
                    case MountStep.ByVcs group ->
                        new GroupActions(turn.node().node(), applications).forRequest(group.request());
                    case MountStep.Direct direct ->
                        Stream.of(unmounting(turn.node().node(), direct.mount()));
                });
        String exception = plans.stream()
                .filter(plan -> !plan.pointsOfCvmGroup().isEmpty())
                .map(plan -> ", but for the unused mounts of " + plan.cvmGroup())
                .findFirst()
                .orElse("");
        List<PlannedAction> actions = new ArrayList<>();
        actions.add(waiting(nodes, inStages ? ONLY_GROUPS : UNUSED).doneBy("sampleOpenVolumes"));
        Stream.of(
                        primaries,
                        unmounts,
                        restarts(plans, true, applications),
                        Stream.of(waiting(nodes, UNUSED)).filter(_ -> inStages))
                .flatMap(Function.identity())
                .forEach(action -> actions.add(action.doneBy("unmountFileSystems")));
        actions.add(new PlannedAction(nodes, "check that every volume of every shared disk group is closed" + exception)
                .withKind(StepKind.check)
                .doneBy("proveVolumesClosed"));
        return actions;
    }

    private static List<PlannedAction> leavingActions(LeavePlan plan, List<LeavePlan> all) {
        List<PlannedAction> actions = new ArrayList<>();
        if (!plan.newMaster().isEmpty()) {
            actions.add(new PlannedAction(plan.newMaster(), "take over the master role")
                    .withCommand(() -> "vxclustadm setmaster ‹host name of %s›".formatted(plan.newMaster()))
                    .doneBy("handOverMaster"));
        }
        boolean isByVcs = plan.actor() == Actor.VCS;
        String how = isByVcs ? ": VCS takes the group %s offline".formatted(plan.cvmGroup()) : "";
        PlannedAction leave = new PlannedAction(plan.node(), "leave the cluster" + how)
                .doneBy("leaveCluster")
                .withCommand(() -> isByVcs
                        ? GroupCommand.offline(plan.cvmGroup(), plan.host()).line()
                        : Clustering.STOP_NODE);
        actions.add(plan.equals(all.getFirst()) ? leave.asIrreversible() : leave);
        String witnesses = plan.survivors().isEmpty() ? plan.node() : String.join(", ", plan.survivors());
        PlannedAction proof = new PlannedAction(
                        witnesses, "confirm that %s has left the cluster".formatted(plan.node()))
                .withKind(StepKind.check);
        // a row that names no step stays behind its own leave
        actions.add(plan.equals(all.getLast()) ? proof.doneBy("verifyLeave") : proof);
        return actions;
    }

    /** Lists the actions that close the GAB ports of nodes that have left. */
    public static List<PlannedAction> closingPorts(List<LeavePlan> plans) {
        String nodes = plans.stream().map(LeavePlan::node).collect(Collectors.joining(", "));
        List<PlannedAction> actions = new ArrayList<>();
        if (plans.stream().anyMatch(plan -> plan.actor() == Actor.VCS)) {
            actions.add(new PlannedAction(nodes, "stop VCS").withCommand(() -> GabClients.STOP_VCS));
        }
        actions.add(new PlannedAction(nodes, "stop CFS if it runs").withCommand(() -> GabClients.STOP_CFS));
        actions.add(
                new PlannedAction(nodes, "verify that GAB ports f, h, u, v and w are closed").withKind(StepKind.check));
        return actions.stream().map(action -> action.doneBy("closeGabPorts")).toList();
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

    public static PlannedAction waiting(String node, String what) {
        return new PlannedAction(node, what).withKind(StepKind.wait);
    }

    private static PlannedAction unmounting(String node, ClusterMount mount) {
        String what = mount.isCheckpoint() ? "the checkpoint %s at ".formatted(mount.checkpoint()) : "";
        return new PlannedAction(node, "unmount " + what + mount.point()).withCommand(() -> Mounts.unmountLine(mount));
    }
}
