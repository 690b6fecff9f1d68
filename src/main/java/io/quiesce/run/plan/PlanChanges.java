package io.quiesce.run.plan;

import io.quiesce.core.facts.CheckCode;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.FindingSeverity;
import io.quiesce.core.facts.PlannedAct;
import io.quiesce.core.facts.RecordedCheck;
import io.quiesce.core.facts.Surveyed;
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
        List<PlanChange> changes = new ArrayList<>(newFindings(agreed, now));
        if (!agreed.hash().equals(now.inTermsOf(agreed).hash())) {
            changes.addAll(acts(agreed, now));
        }
        return changes;
    }

    /**
     * Like {@link #between}, but also accepts a plan that does less: the stack may drop actions, for example for a
     * guest that has stopped. A restart may also restore more. The diagram's rows must be the same, since a missing one
     * may be a safeguard.
     */
    public static List<PlanChange> beyond(WholePlan agreed, WholePlan now) {
        boolean dropsActs = !without(agreed.plan().acts(), now.plan().acts()).isEmpty()
                && without(now.plan().acts(), agreed.plan().acts()).isEmpty();
        boolean isCovered = (dropsActs || now.plan().onlyRestoresMoreThan(agreed.plan()))
                && new WholePlan(agreed.plan(), now.drawn())
                        .inTermsOf(agreed)
                        .hash()
                        .equals(agreed.hash());
        return isCovered ? newFindings(agreed, now) : between(agreed, now);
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

    private static List<PlanChange> newFindings(Surveyed agreed, Surveyed now) {
        return now.findings().stream()
                .filter(finding -> finding.severity() != FindingSeverity.INFORMS)
                .filter(finding -> !CheckCode.includes(finding.code()))
                .filter(finding -> agreed.findings().stream().noneMatch(before -> before.covers(finding)))
                .map(PlanChanges::changeOf)
                .toList();
    }

    /**
     * Returns the check results that need a new approval. They are compared separately, because accepting a result
     * covers its objects and not its message.
     */
    public static List<PlanChange> ofChecks(List<RecordedCheck> agreed, List<RecordedCheck> now) {
        return now.stream()
                .flatMap(check -> check.obstacles(agreed).stream().flatMap(result -> check.finding(result).stream()))
                .map(PlanChanges::changeOf)
                .toList();
    }

    private static PlanChange changeOf(Finding finding) {
        return new PlanChange("new finding", finding.subject(), finding.text());
    }

    private static List<PlanChange> acts(Surveyed agreed, Surveyed now) {
        List<PlanChange> changes = new ArrayList<>();
        without(now.acts(), agreed.acts())
                .forEach(act -> changes.add(new PlanChange("will be done too", act.where(), act.what())));
        without(agreed.acts(), now.acts())
                .forEach(act -> changes.add(new PlanChange("will not be done any more", act.where(), act.what())));
        if (changes.isEmpty()) {
            String what = "The steps are the same, but details differ, such as the id of a virtual machine.";
            changes.add(new PlanChange("differs", now.cluster(), what));
        }
        return changes;
    }

    private static Set<PlannedAct> without(List<PlannedAct> acts, List<PlannedAct> others) {
        Set<PlannedAct> left = new LinkedHashSet<>(acts);
        left.removeAll(new LinkedHashSet<>(others));
        return left;
    }
}
