package io.quiesce.stacks.vxvm.plan;

import io.quiesce.core.facts.PlannedAct;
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
public final class LeaveActs {

    private LeaveActs() {}

    /** @param applications the inventory's applications, whose commands the rows show; may be empty */
    public static List<PlannedAct> of(LeavePlan plan, List<Application> applications) {
        String node = plan.node();
        List<PlannedAct> acts = new ArrayList<>(haltingActs(plan, applications));
        acts.add(new PlannedAct(node, "wait until no shared volume is in use")
                .ofKind(StepKind.wait)
                .doneBy("sampleOpenVolumes"));
        for (PrimaryMove primary : plan.primaries()) {
            acts.add(new PlannedAct(primary.toNode(), "become CFS primary of " + primary.point())
                    .sending(() -> Mounts.primaryLine(primary.point()))
                    .doneBy("unmountFileSystems"));
        }
        MountOrder.leaving(plan).forEach(step -> acts.add(unmounting(node, step).doneBy("unmountFileSystems")));
        acts.add(new PlannedAct(node, "check that every volume of every shared disk group is closed")
                .ofKind(StepKind.check)
                .doneBy("proveVolumesClosed"));
        if (!plan.newMaster().isEmpty()) {
            acts.add(new PlannedAct(plan.newMaster(), "take over the master role")
                    .sending(() -> "vxclustadm setmaster ‹host name of %s›".formatted(plan.newMaster()))
                    .doneBy("handOverMaster"));
        }
        boolean isByVcs = plan.actor() == Actor.VCS;
        String how = isByVcs ? ": VCS takes the group %s offline".formatted(plan.cvmGroup()) : "";
        acts.add(new PlannedAct(node, "leave the cluster%s".formatted(how))
                .doneBy("leaveCluster")
                .asIrreversible()
                .sending(() -> isByVcs
                        ? GroupCommand.offline(plan.cvmGroup(), plan.host()).line()
                        : Clustering.STOP_NODE));
        String survivors = String.join(", ", plan.survivors());
        acts.add(new PlannedAct(survivors, "confirm that %s has left the cluster".formatted(node))
                .ofKind(StepKind.check)
                .doneBy("verifyLeave"));
        return List.copyOf(acts);
    }

    public static List<PlannedAct> haltingActs(LeavePlan plan, List<Application> applications) {
        Stream<PlannedAct> groups = GroupRequest.leaving(plan.moves(), plan.host(), false).stream()
                .map(request -> of(plan.node(), request).doneBy("haltServiceGroups"));
        Stream<PlannedAct> others = plan.applications().stream().map(name -> withLine(
                        new PlannedAct(plan.node(), "stop " + name), name, applications, Application::halt)
                .doneBy("haltOtherApplications"));
        return Stream.concat(groups, others).toList();
    }

    /** Adds the inventory's line for the application, if it has one. */
    public static PlannedAct withLine(
            PlannedAct act, String name, List<Application> applications, Function<Application, String> line) {
        return applications.stream()
                .filter(application -> application.name().equals(name))
                .findFirst()
                .map(application -> act.sending(() -> line.apply(application)))
                .orElse(act);
    }

    public static PlannedAct of(String node, GroupRequest request) {
        return new PlannedAct(node, request.description())
                .sending(() -> request.planned().line());
    }

    private static PlannedAct unmounting(String node, MountStep step) {
        if (step instanceof MountStep.ByVcs group) {
            return of(node, group.request());
        }
        ClusterMount mount = ((MountStep.Direct) step).mount();
        String what = mount.isCheckpoint() ? "the checkpoint %s at ".formatted(mount.checkpoint()) : "";
        return new PlannedAct(node, "unmount " + what + mount.point()).sending(() -> Mounts.unmountLine(mount));
    }
}
