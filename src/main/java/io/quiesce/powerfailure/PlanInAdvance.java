package io.quiesce.powerfailure;

import io.quiesce.database.TransientErrors;
import io.quiesce.lease.Lease;
import io.quiesce.lease.Plans;
import io.quiesce.lease.StoredPlan;
import io.quiesce.plan.Finding;
import io.quiesce.plan.TimeFormat;
import io.quiesce.runbooks.refusals.Refusal;
import io.quiesce.steps.plan.PlanBody;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.camunda.bpm.engine.FormService;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/** Answers <i>Approve plan</i> during a power failure, on behalf of people who are away. */
@Component
final class PlanInAdvance {

    private static final Logger log = LoggerFactory.getLogger(PlanInAdvance.class);

    /** If the last report of the failure is older than this, a person must approve the plan. The power may be back. */
    static final Duration FRESH = Duration.ofMinutes(30);

    private final PowerFailureRuns runs;
    private final Approvals approvals;
    private final Plans plans;
    private final FormService forms;
    private final OnBehalf onBehalf;
    private final TransactionTemplate transaction;
    private final Clock clock;

    PlanInAdvance(
            PowerFailureRuns runs,
            Approvals approvals,
            Plans plans,
            FormService forms,
            OnBehalf onBehalf,
            TransactionTemplate transaction,
            Clock clock) {
        this.runs = runs;
        this.approvals = approvals;
        this.plans = plans;
        this.forms = forms;
        this.onBehalf = onBehalf;
        this.transaction = transaction;
        this.clock = clock;
    }

    void reject(PowerFailureQuestion question) {
        String comment = "The power is back, as %s reported.".formatted(question.reportedBy());
        onBehalf.ofOperator(question.reportedBy(), () -> complete(question, "reject", comment));
    }

    /**
     * Approves the plan on behalf of the second person of an approval. The usual rules for approving apply.
     *
     * @return why the plan was not approved; empty if it was
     */
    Optional<String> approve(PowerFailureQuestion question, Lease lease) {
        Instant reported = question.reported();
        if (reported.plus(FRESH).isBefore(Instant.now(clock))) {
            return Optional.of(
                    "Nobody has reported since %s that the power is away.".formatted(TimeFormat.text(reported)));
        }
        boolean backendToo = "true".equals(lease.settings().get("powerOffBackend"));
        // leave two cases to people: a question that an editor added after the approval, and a changed plan
        Optional<StoredPlan> plan = plans.of(question.run());
        if (plan.isEmpty() || plan.get().lastAgreed().isPresent()) {
            return Optional.of("The plan has changed since it was made.");
        }
        List<Finding> findings = PlanBody.findings(plan.get().body());
        Optional<String> refusal = Optional.of("Nobody has approved the shutdown of this cluster.");
        for (Approval approval : approvals.of(lease.cluster(), question.failure())) {
            refusal = onBehalf.lacks(approval)
                    .or(() -> approval.missing(backendToo, findings))
                    .or(() -> approveBy(approval, question));
            if (refusal.isEmpty()) {
                break;
            }
        }
        return refusal;
    }

    private Optional<String> approveBy(Approval approval, PowerFailureQuestion question) {
        try {
            return onBehalf.of(String.valueOf(approval.approvedBy()), () -> approveUnlessWithdrawn(approval, question))
                    ? Optional.empty()
                    : Optional.of("The approval in advance was withdrawn.");
        } catch (DuplicateKeyException | OutdatedReport e) {
            throw e;
        } catch (RuntimeException e) {
            if (TransientErrors.isTransient(e)) {
                throw e;
            }
            log.error("the plan of run {} could not be approved as people had agreed", question.run(), e);
            return Optional.of(Refusal.among(e)
                    .map(Refusal::getMessage)
                    .orElse("Quiesce could not approve it: " + e.getMessage()));
        }
    }

    private boolean approveUnlessWithdrawn(Approval approval, PowerFailureQuestion question) {
        return Boolean.TRUE.equals(transaction.execute(status -> {
            boolean stillCounts = approvals.stillCounts(approval.no());
            if (stillCounts) {
                complete(question, "approve", comment(approval));
            }
            return stillCounts;
        }));
    }

    private static String comment(Approval approval) {
        String approvedAt = TimeFormat.text(Objects.requireNonNull(approval.approvedAt()));
        String until = TimeFormat.text(approval.until());
        return "Approved in advance by %s and %s on %s, until %s: %s"
                .formatted(approval.askedBy(), approval.approvedBy(), approvedAt, until, approval.reason());
    }

    private void complete(PowerFailureQuestion question, String decision, String comment) {
        transaction.executeWithoutResult(status -> {
            runs.take(question);
            forms.submitTaskForm(question.task(), Map.of("decision", decision, "comment", comment));
        });
    }
}
