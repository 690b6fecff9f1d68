package io.quiesce.steps.planning;

import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.PreflightResult;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.run.lock.Battery;
import io.quiesce.run.lock.ChildRun;
import io.quiesce.run.lock.ChildRuns;
import io.quiesce.run.lock.NodeMachine;
import io.quiesce.run.lock.NodeMachines;
import io.quiesce.run.lock.PlannedChild;
import io.quiesce.run.plan.PlanChange;
import io.quiesce.run.plan.PlanChanges;
import io.quiesce.run.plan.Plans;
import io.quiesce.run.plan.StoredPlan;
import io.quiesce.run.step.PlanTypes;
import io.quiesce.run.step.PreflightStep;
import io.quiesce.runbooks.deploy.DeployedDiagram;
import io.quiesce.runbooks.questions.StandingApproval;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/** The approval of a series covers a child whose fresh plan stays within the plan that was approved for it. */
@Component
public final class ParentApproval implements StandingApproval {

    private static final int NAMED = 5;

    private final ChildRuns children;
    private final Plans plans;
    private final NodeMachines machines;
    private final PlanTypes planTypes;
    private final Transcript transcript;
    private final DeployedDiagram diagrams;
    private final Battery battery;
    private final RebootsSinceApproval reboots;

    ParentApproval(
            ChildRuns children,
            Plans plans,
            NodeMachines machines,
            PlanTypes planTypes,
            Transcript transcript,
            DeployedDiagram diagrams,
            Battery battery,
            RebootsSinceApproval reboots) {
        this.children = children;
        this.plans = plans;
        this.machines = machines;
        this.planTypes = planTypes;
        this.transcript = transcript;
        this.diagrams = diagrams;
        this.battery = battery;
        this.reboots = reboots;
    }

    @Override
    public Optional<Grant> covering(String runId) {
        ChildRun child = children.find(runId).orElse(null);
        PlannedChild planned = child == null ? null : child.planned();
        if (child == null || planned == null || planned.equals(PlannedChild.NONE)) {
            return Optional.empty();
        }
        Optional<String> approver = plans.find(child.parentId()).map(StoredPlan::approvedBy);
        List<PlanChange> changes = approver.isEmpty()
                ? differs(child, "The plan of the series is not approved.")
                : changes(child, planned, List.of());
        if (battery.mayBeUnnecessary(runId)) {
            changes = differs(child, "The power failure may be over.");
        }
        if (!changes.isEmpty()) {
            transcript.note(runId, "The approval of the series does not cover this plan. " + text(changes));
            return Optional.empty();
        }
        return approver.map(person -> new Grant(person, "Approved with the series %s.".formatted(child.parentId())));
    }

    /**
     * Returns how a child's plan exceeds the one approved for it; empty if the approval covers it.
     *
     * @param notedAgain findings of the child that a renewed plan of its parent shows as notes
     */
    public List<PlanChange> changes(ChildRun child, PlannedChild planned, List<Finding> notedAgain) {
        StoredPlan agreed = plans.find(planned.runId())
                .filter(plan -> plan.hash().equals(planned.hash()))
                .orElse(null);
        StoredPlan now = plans.find(child.id()).orElseThrow();
        PreflightStep preflight = planTypes.findPreflightStep(now).orElse(null);
        if (agreed == null || preflight == null) {
            return differs(child, "The approved plan is no longer stored.");
        }
        if (children.find(planned.runId())
                .filter(before -> diagrams.isSameRunbook(before.definitionId(), child.definitionId()))
                .isEmpty()) {
            return differs(child, "Another version of the runbook or of its scripts was deployed.");
        }
        Class<? extends PreflightResult> type = preflight.planType();
        List<PlanChange> changes = new ArrayList<>(otherMachines(planned.runId(), child.id()));
        changes.addAll(reboots.find(planned.runId(), child.id()));
        changes.addAll(PlanChanges.betweenChecks(
                agreed.document().checks(), now.document().checks()));
        changes.addAll(
                PlanChanges.beyond(agreed.document().work(type), now.document().work(type)));
        changes.addAll(PlanChanges.neverAccepted(
                planned.onlyNoted(),
                now.findings().stream()
                        .filter(finding -> !notedAgain.contains(finding))
                        .toList()));
        if (battery.isBatteryShutdown(child.id())) {
            changes.removeAll(PlanChanges.notesOnBattery(now.findings()));
        }
        return changes.stream().distinct().toList();
    }

    private List<PlanChange> otherMachines(String plannedId, String runId) {
        Map<String, NodeMachine> before = machines.findSeen(plannedId);
        return machines.findSeen(runId).values().stream()
                .filter(now -> !now.equals(before.getOrDefault(now.node(), now)))
                .map(now -> new PlanChange("differs", now.node(), "Another machine answers at its address."))
                .toList();
    }

    private static List<PlanChange> differs(ChildRun child, String what) {
        return List.of(new PlanChange("differs", child.cluster(), what));
    }

    private static String text(List<PlanChange> changes) {
        String first = changes.stream()
                .limit(NAMED)
                .map(change -> "%s (%s): %s".formatted(change.where(), change.change(), change.what()))
                .collect(Collectors.joining(" · "));
        return changes.size() > NAMED ? "%s · and %d more".formatted(first, changes.size() - NAMED) : first;
    }
}
