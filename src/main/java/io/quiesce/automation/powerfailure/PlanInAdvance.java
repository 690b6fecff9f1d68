package io.quiesce.automation.powerfailure;

import io.quiesce.automation.powerfailure.ApprovalInAdvance.Covered;
import io.quiesce.automation.powerfailure.ApprovalInAdvance.NotCovered;
import io.quiesce.automation.powerfailure.ApprovalInAdvance.Verdict;
import io.quiesce.core.database.TransientErrors;
import io.quiesce.core.refusal.RequestRefused;
import java.util.Map;
import java.util.Optional;
import org.camunda.bpm.engine.FormService;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Answers an open <i>Approve plan</i> during a power failure, on behalf of people who are away. The task is open if the
 * plan was not covered when it was made, such as before the report.
 */
@Component
final class PlanInAdvance {

    private static final Logger log = LoggerFactory.getLogger(PlanInAdvance.class);

    private final PowerFailureRuns runs;
    private final ApprovalInAdvance rule;
    private final FormService forms;
    private final OnBehalf onBehalf;
    private final TransactionTemplate transaction;

    PlanInAdvance(
            PowerFailureRuns runs,
            ApprovalInAdvance rule,
            FormService forms,
            OnBehalf onBehalf,
            TransactionTemplate transaction) {
        this.runs = runs;
        this.rule = rule;
        this.forms = forms;
        this.onBehalf = onBehalf;
        this.transaction = transaction;
    }

    void reject(PowerFailureQuestion question) {
        String comment = "The power is back, as %s reported.".formatted(question.reportedBy());
        onBehalf.ofOperator(
                question.reportedBy(),
                () -> transaction.executeWithoutResult(status -> complete(question, "reject", comment)));
    }

    /**
     * Approves the plan on behalf of the second person of an approval. The usual rules for approving apply.
     *
     * @return why the plan was not approved; empty if it was
     */
    Optional<String> approve(PowerFailureQuestion question) {
        try {
            Verdict verdict = transaction.execute(status -> approveIfCovered(question));
            return verdict instanceof NotCovered refusal ? Optional.of(refusal.why()) : Optional.empty();
        } catch (DuplicateKeyException | OutdatedReport e) {
            throw e;
        } catch (RuntimeException e) {
            if (TransientErrors.isTransient(e)) {
                throw e;
            }
            log.error("the plan of run {} could not be approved as people had agreed", question.asker(), e);
            return Optional.of(RequestRefused.among(e)
                    .map(RequestRefused::getMessage)
                    .orElse("Quiesce could not approve it: " + e.getMessage()));
        }
    }

    private Verdict approveIfCovered(PowerFailureQuestion question) {
        Verdict verdict = rule.judge(question.asker());
        if (verdict instanceof Covered covered) {
            onBehalf.of(covered.grant().person(), () -> {
                complete(question, "approve", covered.grant().comment());
                return covered;
            });
        }
        return verdict;
    }

    private void complete(PowerFailureQuestion question, String decision, String comment) {
        runs.take(question);
        forms.submitTaskForm(question.task(), Map.of("decision", decision, "comment", comment));
    }
}
