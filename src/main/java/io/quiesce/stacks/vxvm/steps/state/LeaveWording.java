package io.quiesce.stacks.vxvm.steps.state;

import io.quiesce.core.command.Reading;
import io.quiesce.core.facts.PlannedAct;
import io.quiesce.inventory.Cluster;
import io.quiesce.run.lease.Lease;
import io.quiesce.run.plan.PlanRow;
import io.quiesce.run.plan.PlanView;
import io.quiesce.run.plan.PlanView.HeldVolume;
import io.quiesce.stacks.vxvm.plan.LeavePlan;
import io.quiesce.stacks.vxvm.volumes.Openness;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** Words the plan of a leave or a rejoin for its approver. */
public final class LeaveWording {

    private LeaveWording() {}

    public static PlanView view(Lease lease, Cluster cluster, SurveyedLeave surveyed, Reading<Openness> openness) {
        LeavePlan plan = surveyed.plan();
        String title =
                (surveyed.reboots() ? "reboot %s of %s" : "take %s out of %s").formatted(plan.node(), plan.cluster());
        return PlanView.of(lease, title, PlanRow.numbered(surveyed.acts(cluster.applications())), surveyed.findings())
                .withOthers("While %s %s, no node can use the shared disks. That usually takes seconds."
                        .formatted(plan.node(), surveyed.reboots() ? "leaves or joins" : "leaves"))
                .withVolumes(volumes(openness));
    }

    public static PlanView view(Lease lease, Cluster cluster, SurveyedRejoin surveyed) {
        RejoinPlan plan = surveyed.plan();
        String title = "bring %s back into %s".formatted(plan.node(), plan.cluster());
        LeaveRecord taken = surveyed.taken();
        List<PlannedAct> acts = taken == null ? plan.acts() : plan.acts(taken, cluster.applications());
        return PlanView.of(lease, title, PlanRow.numbered(acts), surveyed.findings())
                .withOthers(
                        plan.leaveRun().isEmpty()
                                ? "No earlier leave is on record for this node, so there is nothing to restore."
                                : "Restores what the run of %s stopped or moved.".formatted(plan.leftAt()));
    }

    private static List<HeldVolume> volumes(Reading<Openness> openness) {
        List<HeldVolume> held = new ArrayList<>();
        openness.asOptional().ifPresent(seen -> new TreeMap<>(seen.holders())
                .forEach((volume, holders) -> holders.forEach(holder -> held.add(
                        new HeldVolume(volume, holder.name(), holder.kind().label())))));
        return held;
    }
}
