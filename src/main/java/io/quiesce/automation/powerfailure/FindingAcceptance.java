package io.quiesce.automation.powerfailure;

import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.FindingCode;
import io.quiesce.core.facts.FindingSeverity;
import io.quiesce.core.facts.RecordedCheck;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.yaml.StackFile;
import io.quiesce.run.plan.StoredPlan;
import io.quiesce.runbooks.release.RunbookVersions;
import io.quiesce.steps.children.SiteCode;
import io.quiesce.steps.support.JavaStack;
import io.quiesce.steps.support.LeaveOutCode;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** Decides which findings in a shutdown's plan an approval in advance cannot accept. Thread-safe. */
@Component
final class FindingAcceptance {

    private final Inventory inventory;
    private final RunbookVersions versions;
    private final Set<String> dataWarnings;
    private final Approvals approvals;

    FindingAcceptance(Inventory inventory, RunbookVersions versions, List<JavaStack> stacks, Approvals approvals) {
        this.inventory = inventory;
        this.versions = versions;
        this.dataWarnings = Stream.concat(
                        Stream.of(LeaveOutCode.APPLICATION),
                        stacks.stream().flatMap(stack -> stack.dataWarnings().stream()))
                .map(FindingCode::id)
                .collect(Collectors.toUnmodifiableSet());
        this.approvals = approvals;
    }

    /**
     * Returns the findings that need a person. For a site, {@code go-on} accepts no warnings, because the merged plan
     * no longer shows which check raised them.
     */
    List<Finding> obstacles(Approval approval, String cluster, StoredPlan plan) {
        Predicate<Finding> isAccepted = inventory
                .cluster(cluster)
                .filter(any -> approval.goesOn())
                .map(known -> acceptedWithGoOn(
                        dataWarnings, dataChecks(known), plan.document().checks()))
                .orElse(finding -> false);
        return plan.findings().stream()
                .filter(Finding::countsOnBattery)
                .filter(finding -> !SiteCode.STAYS_ON.id().equals(finding.code()) && !isAccepted.test(finding))
                .filter(finding -> !isLeftOn(approval, finding))
                .toList();
    }

    /** Whether the finding only says that the run leaves out a cluster which the approval does not cover. */
    private boolean isLeftOn(Approval approval, Finding finding) {
        return SiteCode.LEFT_OUT.id().equals(finding.code())
                && inventory
                        .cluster(finding.subject())
                        .filter(cluster -> approvals.leavesOn(approval.no(), cluster))
                        .isPresent();
    }

    /**
     * Matches the warnings that {@code go-on} accepts: those that are not about data.
     *
     * @param dataChecks the file names of the check scripts whose warnings are about data
     */
    static Predicate<Finding> acceptedWithGoOn(
            Set<String> dataWarnings, List<String> dataChecks, List<RecordedCheck> checks) {
        List<Finding> ofDataChecks = checks.stream()
                .filter(check -> check.runsAnyOf(dataChecks))
                .flatMap(check -> check.findings().stream())
                .toList();
        // without a code, nobody can tell what a warning is about
        return finding -> finding.severity() == FindingSeverity.NEEDS_CONSENT
                && finding.code() != null
                && !dataWarnings.contains(finding.code())
                && ofDataChecks.stream().noneMatch(warning -> warning.covers(finding));
    }

    private List<String> dataChecks(Cluster cluster) {
        return versions.forStart(cluster.name(), cluster.stack().shutdownRunbook())
                .flatMap(runbook ->
                        runbook.stackFiles().description(cluster.stack().id()))
                .map(text -> StackFile.read(text).dataChecks())
                .orElse(List.of());
    }
}
