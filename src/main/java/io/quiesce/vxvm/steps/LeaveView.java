package io.quiesce.vxvm.steps;

import io.quiesce.basics.Durations;
import io.quiesce.command.Reading;
import io.quiesce.lease.Lease;
import io.quiesce.plan.PlannedAct;
import io.quiesce.steps.FormRows;
import io.quiesce.steps.ShownFinding;
import io.quiesce.vxvm.LeavePlan;
import io.quiesce.vxvm.Openness;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** The plan of a leave or a rejoin as the approval form shows it. Long lists are truncated. */
record LeaveView(
        String title,
        String reason,
        String startedBy,
        String drainLimit,
        String others,
        List<LeaveViewStep> steps,
        List<ShownFinding> findings,
        List<HeldVolume> volumes) {

    /** One step: where, and what happens there. */
    record LeaveViewStep(int order, String node, String what) {}

    /** One holder of an open volume. */
    record HeldVolume(String volume, String holder, String kind) {}

    LeaveView {
        steps = FormRows.first(steps);
        findings = FormRows.first(findings);
        volumes = FormRows.first(volumes);
    }

    static LeaveView of(Lease lease, SurveyedLeave surveyed, Reading<Openness> openness) {
        LeavePlan plan = surveyed.plan();
        return new LeaveView(
                "take %s out of %s".formatted(plan.node(), plan.cluster()),
                lease.reason(),
                lease.person(),
                Durations.text(Duration.parse(lease.setting("drainLimit"))),
                "While %s leaves, no node can use the shared disks. That usually takes seconds.".formatted(plan.node()),
                numbered(surveyed.acts()),
                surveyed.findings().stream().map(ShownFinding::of).toList(),
                volumes(openness));
    }

    private static List<HeldVolume> volumes(Reading<Openness> openness) {
        List<HeldVolume> held = new ArrayList<>();
        openness.asOptional().ifPresent(seen -> new TreeMap<>(seen.holders())
                .forEach((volume, holders) -> holders.forEach(holder -> held.add(
                        new HeldVolume(volume, holder.name(), holder.kind().word())))));
        return held;
    }

    private static List<LeaveViewStep> numbered(List<PlannedAct> acts) {
        List<LeaveViewStep> steps = new ArrayList<>();
        acts.forEach(act -> steps.add(new LeaveViewStep(steps.size() + 1, act.where(), act.what())));
        return steps;
    }

    static LeaveView of(Lease lease, SurveyedRejoin surveyed) {
        RejoinPlan plan = surveyed.plan();
        return new LeaveView(
                "bring %s back into %s".formatted(plan.node(), plan.cluster()),
                lease.reason(),
                lease.person(),
                Durations.text(Duration.parse(lease.setting("drainLimit"))),
                plan.leaveRun().isEmpty()
                        ? "No leave of this node is open: nothing is put back."
                        : "What the run of %s took from the node is put back.".formatted(plan.leftAt()),
                numbered(surveyed.acts()),
                surveyed.findings().stream().map(ShownFinding::of).toList(),
                List.of());
    }
}
