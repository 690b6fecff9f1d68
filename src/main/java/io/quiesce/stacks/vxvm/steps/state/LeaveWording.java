package io.quiesce.stacks.vxvm.steps.state;

import io.quiesce.core.command.Reading;
import io.quiesce.core.facts.PlannedAction;
import io.quiesce.inventory.Cluster;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.plan.PlanRow;
import io.quiesce.run.plan.PlanView;
import io.quiesce.run.plan.PlanView.HeldVolume;
import io.quiesce.stacks.vxvm.plan.LeavePlan;
import io.quiesce.stacks.vxvm.volumes.VolumeUsage;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** Words the plan of a leave or a rejoin for its approver. */
public final class LeaveWording {

    private LeaveWording() {}

    public static PlanView view(
            ClusterLock lock, Cluster cluster, LeavePreflightResult preflightResult, Reading<VolumeUsage> volumeUsage) {
        LeavePlan plan = preflightResult.plan();
        String title = (preflightResult.reboots() ? "reboot %s of %s" : "take %s out of %s")
                .formatted(plan.node(), plan.cluster());
        return PlanView.of(
                        lock,
                        title,
                        PlanRow.numbered(preflightResult.actions(cluster.applications())),
                        preflightResult.findings())
                .withOthers("While %s %s, no node can use the shared disks. That usually takes seconds."
                        .formatted(plan.node(), preflightResult.reboots() ? "leaves or joins" : "leaves"))
                .withVolumes(volumes(volumeUsage));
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

    private static List<HeldVolume> volumes(Reading<VolumeUsage> volumeUsage) {
        List<HeldVolume> held = new ArrayList<>();
        volumeUsage
                .asOptional()
                .ifPresent(seen -> new TreeMap<>(seen.holders())
                        .forEach((volume, holders) -> holders.forEach(holder -> held.add(new HeldVolume(
                                volume, holder.name(), holder.kind().label())))));
        return held;
    }
}
