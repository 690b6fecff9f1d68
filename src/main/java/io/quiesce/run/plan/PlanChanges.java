package io.quiesce.run.plan;

import io.quiesce.core.facts.CheckCode;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.FindingSeverity;
import io.quiesce.core.facts.PlannedAction;
import io.quiesce.core.facts.PreflightResult;
import io.quiesce.core.facts.RecordedCheck;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * Decides whether the approval of a plan also covers a later plan. Pure.
 *
 * <p>It does if the actions are the same and no new finding blocks or needs consent. Findings that only inform, or that
 * have improved, need no new approval.
 */
public final class PlanChanges {

    private PlanChanges() {}

    /** Returns the changes that need a new approval, findings first; empty if the approval still holds. */
    public static List<PlanChange> between(WholePlan agreed, WholePlan now) {
        List<PlanChange> changes = new ArrayList<>(newFindings(agreed.findings(), now.findings()));
        if (!agreed.hash().equals(now.hash())) {
            changes.addAll(actionChanges(agreed, now));
        }
        return changes;
    }

    /**
     * Like {@link #between}, but also accepts a plan that does less: the stack may drop actions, for example for a
     * guest that has stopped. A restart may also restore more. The diagram's rows must be the same, since a missing one
     * may be a safeguard.
     */
    public static List<PlanChange> beyond(WholePlan agreed, WholePlan now) {
        boolean dropsActions = !without(agreed.plan().actions(), now.plan().actions())
                        .isEmpty()
                && without(now.plan().actions(), agreed.plan().actions()).isEmpty();
        boolean isCovered = (dropsActions || now.plan().isCoveredByApprovalOf(agreed.plan()))
                && new WholePlan(agreed.plan(), now.drawn()).hash().equals(agreed.hash());

        return isCovered ? newFindings(agreed.findings(), now.findings()) : between(agreed, now);
    }

    /** Returns the findings that still block or need consent, although the approver saw them only as notes. */
    public static List<PlanChange> neverAccepted(List<Finding> onlyNoted, List<Finding> now) {
        return now.stream()
                .filter(finding -> finding.severity() != FindingSeverity.INFORMS)
                .filter(finding -> onlyNoted.stream().anyMatch(noted -> isAbout(noted, finding)))
                .map(PlanChanges::changeOf)
                .toList();
    }

    /** Returns the changes that these findings may cause, but that need no new approval during a power failure. */
    public static List<PlanChange> notesOnBattery(List<Finding> now) {
        return now.stream()
                .filter(finding -> !finding.countsOnBattery())
                .map(PlanChanges::changeOf)
                .toList();
    }

    /** Also compares the name of the check, because the findings of all checks use the same codes. */
    private static boolean isAbout(Finding one, Finding other) {
        return one.subject().equals(other.subject())
                && Objects.equals(one.code(), other.code())
                && Objects.equals(one.values().get("check"), other.values().get("check"));
    }

    /** Returns the findings that need a new approval, apart from the results of checks. */
    public static List<PlanChange> newFindings(List<Finding> agreed, List<Finding> now) {
        return now.stream()
                .filter(finding -> finding.severity() != FindingSeverity.INFORMS)
                .filter(finding -> !CheckCode.includes(finding.code()))
                .filter(finding -> agreed.stream().noneMatch(before -> before.covers(finding)))
                .map(PlanChanges::changeOf)
                .toList();
    }

    /**
     * Returns the check results that need a new approval. They are compared separately, because accepting a result
     * covers its objects and not its message.
     */
    public static List<PlanChange> betweenChecks(List<RecordedCheck> agreed, List<RecordedCheck> now) {
        return now.stream()
                .flatMap(check -> check.obstacles(agreed).stream().flatMap(result -> check.finding(result).stream()))
                .map(PlanChanges::changeOf)
                .toList();
    }

    private static PlanChange changeOf(Finding finding) {
        return new PlanChange("new finding", finding.subject(), finding.text());
    }

    private static List<PlanChange> actionChanges(PreflightResult agreed, PreflightResult now) {
        List<PlanChange> changes = new ArrayList<>();
        without(now.actions(), agreed.actions())
                .forEach(action -> changes.add(new PlanChange("will be done too", action.where(), action.what())));
        without(agreed.actions(), now.actions())
                .forEach(action ->
                        changes.add(new PlanChange("will not be done any more", action.where(), action.what())));
        if (changes.isEmpty()) {
            String what = "The steps are the same, but details differ, such as the id of a virtual machine.";
            changes.add(new PlanChange("differs", now.cluster(), what));
        }
        return changes;
    }

    private static Set<PlannedAction> without(List<PlannedAction> actions, List<PlannedAction> others) {
        Set<PlannedAction> left = new LinkedHashSet<>(actions);
        left.removeAll(new LinkedHashSet<>(others));
        return left;
    }
}
