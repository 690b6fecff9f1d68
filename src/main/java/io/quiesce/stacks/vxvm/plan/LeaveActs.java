package io.quiesce.stacks.vxvm.plan;

import io.quiesce.core.facts.PlannedAct;
import io.quiesce.core.facts.StepKind;
import io.quiesce.stacks.vxvm.cluster.Actor;
import io.quiesce.stacks.vxvm.vcs.GroupMove;
import io.quiesce.stacks.vxvm.volumes.ClusterMount;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Describes the acts of a leave for people, in the order in which they run. */
final class LeaveActs {

    private LeaveActs() {}

    static List<PlannedAct> of(LeavePlan plan) {
        String node = plan.node();
        List<PlannedAct> acts = new ArrayList<>(haltingActs(plan));
        acts.add(new PlannedAct(node, "wait until nobody uses a shared volume").ofKind(StepKind.wait));
        for (PrimaryMove primary : plan.primaries()) {
            acts.add(new PlannedAct(primary.toNode(), "become CFS primary of " + primary.point()));
        }
        unmounting(plan).forEach(text -> acts.add(new PlannedAct(node, text)));
        acts.add(new PlannedAct(node, "prove every volume of every shared disk group closed").ofKind(StepKind.check));
        if (!plan.newMaster().isEmpty()) {
            acts.add(new PlannedAct(plan.newMaster(), "take over the master role"));
        }
        String how = plan.actor() == Actor.VCS ? ": VCS takes the group %s offline".formatted(plan.cvmGroup()) : "";
        acts.add(new PlannedAct(node, "leave the cluster%s; from here on there is no way back".formatted(how)));
        String survivors = String.join(", ", plan.survivors());
        acts.add(new PlannedAct(survivors, "prove from here, and from the node, that it has left")
                .ofKind(StepKind.check));
        return List.copyOf(acts);
    }

    static List<PlannedAct> haltingActs(LeavePlan plan) {
        return halting(plan).map(text -> new PlannedAct(plan.node(), text)).toList();
    }

    private static Stream<String> halting(LeavePlan plan) {
        Stream<String> groups = plan.moves().stream()
                .filter(move -> !move.mounts())
                .map(move -> move.to().isEmpty()
                        ? "take the service group %s offline".formatted(move.group())
                        : "switch the service group %s to %s".formatted(move.group(), move.to()));
        return Stream.concat(groups, plan.applications().stream().map(name -> "halt " + name));
    }

    private static List<String> unmounting(LeavePlan plan) {
        List<String> texts = new ArrayList<>();
        plan.mounts().stream()
                .filter(ClusterMount::isCheckpoint)
                .map(mount -> "unmount the checkpoint %s at %s".formatted(mount.checkpoint(), mount.point()))
                .forEach(texts::add);
        plan.moves().stream()
                .filter(GroupMove::mounts)
                .map(move -> "take the service group " + move.group() + " offline, which unmounts its file systems")
                .forEach(texts::add);
        plan.mounts().stream()
                .filter(mount -> !mount.isCheckpoint())
                .map(mount -> "unmount " + mount.point())
                .forEach(texts::add);
        return texts;
    }
}
