package io.quiesce.automation.powerfailure;

import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.FindingSeverity;
import io.quiesce.core.facts.TimeFormat;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.run.plan.Plans;
import io.quiesce.run.plan.StoredPlan;
import io.quiesce.runbooks.questions.StandingApproval;
import io.quiesce.steps.support.LeaveOut;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.springframework.stereotype.Component;

/**
 * The standing approval for a power failure. It holds no plan: it covers the first plan of a shutdown if {@link FindingAcceptance} finds no obstacle in it. The approval for a site covers the runs of its clusters in the same way.
 */
@Component
record ApprovalInAdvance(
        PowerFailureRuns runs,
        Approvals approvals,
        ClusterLocks locks,
        Plans plans,
        DelegatedDecisions delegatedDecisions,
        Clock clock,
        FindingAcceptance acceptance,
        BatteryState battery,
        PowerFailureRows failures,
        ShutdownRuns shutdowns)
        implements StandingApproval {

    sealed interface Verdict {}

    record Covered(Grant grant) implements Verdict {}

    record NotCovered(String why) implements Verdict {}

    /** Takes row locks, so power reports and a withdrawal of the approval wait until the caller's transaction ends. */
    @Override
    public Optional<Grant> covering(String runId) {
        runs.findLink(runId).ifPresent(link -> failures.lock(link.cluster()));
        return judge(runId) instanceof Covered covered ? Optional.of(covered.grant()) : Optional.empty();
    }

    /** Ignores the age of the report, because the first tiers of a site may take longer than a report stays fresh. */
    @Override
    public boolean isOfTwoPeople(String runId, String person) {
        return battery.findOngoingFailure(runId).stream()
                .flatMap(outage -> approvals.findCovering(outage.cluster(), outage.failedAt()).stream())
                .anyMatch(approval -> person.equals(approval.approvedBy()));
    }

    Verdict judge(String runId) {
        PowerFailure outage = battery.findOngoingFailure(runId).orElse(null);
        if (outage == null || !battery.isCertain(outage.cluster())) {
            return new NotCovered("No power failure is reported, or it may be over.");
        }
        if (!BatteryPolicy.isFresh(outage, clock.instant()) && !hasBegun(outage)) {
            return new NotCovered(
                    "No power failure has been reported since %s.".formatted(TimeFormat.text(outage.reportedAt())));
        }
        // leave two cases to people: a question that an editor added after the approval, and a changed plan
        Optional<StoredPlan> plan =
                plans.find(runId).filter(its -> its.lastAgreed().isEmpty());
        if (plan.isEmpty()) {
            return new NotCovered("The plan has changed since it was made.");
        }
        ClusterLock lock = locks.requireByRun(runId);
        boolean backendToo = "true".equals(lock.settings().get("powerOffBackend"));
        Optional<String> refusal = Optional.of("Nobody has approved the shutdown of this cluster.");
        for (Approval approval : approvals.findCovering(outage.cluster(), outage.failedAt())) {
            refusal = delegatedDecisions
                    .findMissingRole(approval)
                    .or(() -> delegatedDecisions.findMissingClusterRight(outage.cluster(), approval))
                    .or(() -> findUncovered(approval, outage.cluster(), lock))
                    .or(() -> approval.whyNotCovered(
                            backendToo, acceptance.obstacles(approval, lock.cluster(), plan.get())))
                    .or(() -> approvals.lockUnlessWithdrawn(approval.no())
                            ? Optional.empty()
                            : Optional.of("The approval in advance was withdrawn."));
            if (refusal.isEmpty()) {
                return new Covered(new Grant(
                        String.valueOf(approval.approvedBy()),
                        comment(approval, plan.get().findings())));
            }
        }
        return new NotCovered(refusal.orElseThrow());
    }

    private Optional<String> findUncovered(Approval approval, String reported, ClusterLock lock) {
        return shutdowns.findUncovered(reported, List.of(approval)).stream()
                .filter(cluster -> lock.cluster().equals(cluster)
                        || (lock.cluster().equals(reported)
                                && !LeaveOut.of(lock).has(cluster)))
                .findFirst()
                .map("%s had no shutdown when the approval in advance was requested."::formatted);
    }

    /**
     * Whether a plan was already approved for this failure. Such a shutdown continues even if the report grows stale.
     */
    private boolean hasBegun(PowerFailure failure) {
        return runs.findShutdowns(failure).stream()
                .anyMatch(link ->
                        plans.find(link.run()).flatMap(StoredPlan::lastAgreed).isPresent());
    }

    private static String comment(Approval approval, List<Finding> findings) {
        List<Finding> accepted = findings.stream()
                .filter(finding -> finding.severity() == FindingSeverity.NEEDS_CONSENT)
                .toList();
        String text = describe(approval);
        return accepted.isEmpty()
                ? text
                : Finding.abridged(
                        text + " · Accepted on behalf of both: " + Finding.sentences(accepted, accepted.size()));
    }

    private static String describe(Approval approval) {
        String approvedAt = TimeFormat.text(Objects.requireNonNull(approval.approvedAt()));
        String until = TimeFormat.text(approval.until());
        return "Approved in advance by %s and %s on %s, until %s: %s"
                .formatted(approval.askedBy(), approval.approvedBy(), approvedAt, until, approval.reason());
    }
}
