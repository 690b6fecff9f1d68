package io.quiesce.stacks.vxvm.steps.state;

import io.quiesce.core.command.Reading;
import io.quiesce.core.facts.PlannedAction;
import io.quiesce.inventory.Cluster;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.plan.PlanRow;
import io.quiesce.run.plan.PlanView;
import io.quiesce.run.plan.PlanView.HeldVolume;
import io.quiesce.stacks.vxvm.plan.LeavePlan;
import io.quiesce.stacks.vxvm.plan.LeaveReadings;
import io.quiesce.stacks.vxvm.volumes.VolumeUsage;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** Words the plans of this stack for their approver. */
public final class LeaveWording {

    private LeaveWording() {}

    public static PlanView view(
            ClusterLock lock, Cluster cluster, LeavePreflightResult preflightResult, Reading<VolumeUsage> volumeUsage) {
        LeavePlan plan = preflightResult.plan();
        String goingDown = preflightResult.reboots() ? "reboot %s of %s" : "stop %s of %s";
        String title = (preflightResult.closesPorts() ? goingDown : "take %s out of %s")
                .formatted(plan.node(), plan.cluster());
        String pause = "While %s %s, no node can use the shared disks. That usually takes seconds."
                .formatted(plan.node(), preflightResult.reboots() ? "leaves or joins" : "leaves");
        return PlanView.of(
                        lock,
                        title,
                        PlanRow.numbered(preflightResult.actions(cluster.applications())),
                        preflightResult.findings())
                .withOthers(preflightResult.resumes() && preflightResult.powersOff() ? "" : pause)
                .withVolumes(volumes(volumeUsage, ""));
    }

    public static PlanView view(ClusterLock lock, Cluster cluster, RejoinPreflightResult preflightResult) {
        RejoinPlan plan = preflightResult.plan();
        String title = "bring %s back into %s".formatted(plan.node(), plan.cluster());
        LeaveRecord taken = preflightResult.taken();
        List<PlannedAction> actions = taken == null ? plan.actions() : plan.actions(taken, cluster.applications());
        return PlanView.of(lock, title, PlanRow.numbered(actions), preflightResult.findings())
                .withOthers(
                        plan.leaveRun().isEmpty()
                                ? "No earlier leave is on record for this node, so there is nothing to restore."
                                : "Restores what the run of %s stopped or moved.".formatted(plan.leftAt()));
    }

    public static PlanView view(
            ClusterLock lock, Cluster cluster, ClusterShutdown shutdown, List<LeaveReadings> nodes) {
        return PlanView.of(
                        lock,
                        "shut down " + cluster.name(),
                        PlanRow.numbered(shutdown.actions(cluster.applications())),
                        shutdown.findings())
                .withOthers("No node leaves until the shared volumes are closed on all of them.")
                .withVolumes(nodes.stream()
                        .flatMap(node -> volumes(node.volumeUsage(), " on " + node.node()).stream())
                        .toList());
    }

    public static PlanView view(ClusterLock lock, Cluster cluster, ClusterRestart restart) {
        return PlanView.of(
                        lock,
                        "restart " + cluster.name(),
                        PlanRow.numbered(restart.actions(cluster.applications())),
                        restart.findings())
                .withOthers(
                        "If the cluster does not form by itself, the run asks. It never seeds GAB, clears keys or forces a configuration.");
    }

    private static List<HeldVolume> volumes(Reading<VolumeUsage> volumeUsage, String where) {
        List<HeldVolume> held = new ArrayList<>();
        volumeUsage
                .asOptional()
                .ifPresent(seen -> new TreeMap<>(seen.holders())
                        .forEach((volume, holders) -> holders.forEach(holder -> held.add(new HeldVolume(
                                volume, holder.name() + where, holder.kind().label())))));
        return held;
    }
}
