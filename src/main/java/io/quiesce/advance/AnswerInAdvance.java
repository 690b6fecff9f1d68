package io.quiesce.advance;

import io.quiesce.advance.PowerFailureRuns.Question;
import io.quiesce.lease.Lease;
import io.quiesce.lease.Leases;
import io.quiesce.lease.Plans;
import io.quiesce.notices.Alarm;
import io.quiesce.plan.Finding;
import io.quiesce.plan.Moments;
import io.quiesce.runbooks.ForWhoeverAsked;
import io.quiesce.runbooks.PlainQuestion;
import io.quiesce.runbooks.TaskQuestion;
import io.quiesce.runbooks.TaskQuestions;
import io.quiesce.steps.ApprovedPlan;
import io.quiesce.transcript.Transcript;
import io.quiesce.work.DatabaseTrouble;
import io.quiesce.work.Passing;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.camunda.bpm.engine.FormService;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Handles each question that a shutdown asks during a power failure, once per report. Approves the plan if two people
 * agreed in advance, and rejects it once the power is back. Any other question raises an alarm to all groups: this
 * class forces nothing and decides nothing else.
 */
@Component
final class AnswerInAdvance {

    private static final Logger log = LoggerFactory.getLogger(AnswerInAdvance.class);

    private static final String APPROVE_PLAN = "Task_ApprovePlan";

    /** If the last report of the failure is older than this, a person must approve the plan. The power may be back. */
    private static final Duration FRESH = Duration.ofMinutes(30);

    private final PowerFailureRuns runs;
    private final Approvals approvals;
    private final Leases leases;
    private final Plans plans;
    private final ApprovedPlan plan;
    private final TaskQuestions questions;
    private final FormService forms;
    private final OnBehalf onBehalf;
    private final Alarm alarm;
    private final Transcript transcript;
    private final TransactionTemplate transaction;
    private final Clock clock;

    AnswerInAdvance(
            PowerFailureRuns runs,
            Approvals approvals,
            Leases leases,
            Plans plans,
            ApprovedPlan plan,
            TaskQuestions questions,
            FormService forms,
            OnBehalf onBehalf,
            Alarm alarm,
            Transcript transcript,
            PlatformTransactionManager transactions,
            Clock clock) {
        this.runs = runs;
        this.approvals = approvals;
        this.leases = leases;
        this.plans = plans;
        this.plan = plan;
        this.questions = questions;
        this.forms = forms;
        this.onBehalf = onBehalf;
        this.alarm = alarm;
        this.transcript = transcript;
        this.transaction = new TransactionTemplate(transactions);
        this.clock = clock;
    }

    @Scheduled(fixedDelay = 1000)
    void look() {
        try {
            runs.questions().forEach(this::look);
        } catch (RuntimeException e) {
            troubled(e);
        }
    }

    /** Catches exceptions, so that one failing question does not block the others. */
    private void look(Question question) {
        try {
            leases.ofRunIfAny(question.run()).ifPresent(lease -> answer(question, lease));
        } catch (DuplicateKeyException anotherEngineWasFaster) {
            log.debug("another engine takes care of {}", question.task());
        } catch (OutdatedReport e) {
            log.debug("the next look handles {} by the newer report", question.task());
        } catch (RuntimeException e) {
            troubled(e);
        }
    }

    private static void troubled(RuntimeException e) {
        // the class Work already logs a database outage, once
        if (DatabaseTrouble.of(e).isEmpty()) {
            log.warn("looking after the runs of a power failure failed and is tried again: {}", e.toString());
        }
    }

    private void answer(Question question, Lease lease) {
        Optional<TaskQuestion> asked = questions.of(question.task(), "", List.of());
        boolean isPlan =
                asked.map(TaskQuestion::question).filter(APPROVE_PLAN::equals).isPresent();
        if (question.back() != null) {
            afterwards(question, isPlan);
            return;
        }
        String why = isPlan ? approve(question, lease) : "";
        if (!isPlan || !why.isEmpty()) {
            String sentence = asked.map(form -> PlainQuestion.of(lease.cluster(), question.name(), form))
                    .map(PlainQuestion::sentence)
                    .orElse(question.name());
            tell(question, lease, sentence, why);
        }
    }

    /** The power is back: rejects the plan if the power failure started the run. People answer all other questions. */
    private void afterwards(Question question, boolean isPlan) {
        if (isPlan && question.begunByIt()) {
            String comment = "The power is back, as %s reported.".formatted(question.reportedBy());
            onBehalf.ofOperator(question.reportedBy(), () -> complete(question, "reject", comment));
        } else {
            transaction.executeWithoutResult(status -> runs.take(question));
        }
    }

    /**
     * Approves the plan on behalf of the second person of an approval. The usual rules for approving apply.
     *
     * @return why the plan was not approved; empty if it was
     */
    private String approve(Question question, Lease lease) {
        if (question.reported().plus(FRESH).isBefore(Instant.now(clock))) {
            return "Nobody has reported since %s that the power is away.".formatted(Moments.text(question.reported()));
        }
        boolean backendToo = "true".equals(lease.settings().get("powerOffBackend"));
        // leave two cases to people: a question that an editor added after the approval, and a changed plan
        Optional<List<Finding>> findings = plans.of(question.run())
                .filter(kept -> kept.approvedBy() == null && kept.before() == null)
                .map(kept -> plan.findings(kept.body()));
        if (findings.isEmpty()) {
            return "The plan has changed since it was made.";
        }
        String why = "Nobody has approved the shutdown of this cluster.";
        for (Approval approval : approvals.of(lease.cluster(), question.failure())) {
            why = onBehalf.lacks(approval)
                    .or(() -> approval.missing(backendToo, findings.get()))
                    .orElseGet(() -> approve(question, approval));
            if (why.isEmpty()) {
                break;
            }
        }
        return why;
    }

    private String approve(Question question, Approval approval) {
        String comment = "Approved in advance by %s and %s on %s, until %s: %s"
                .formatted(
                        approval.askedBy(),
                        approval.approvedBy(),
                        Moments.text(Optional.ofNullable(approval.approvedAt()).orElseThrow()),
                        Moments.text(approval.until()),
                        approval.reason());
        try {
            return onBehalf.of(
                    String.valueOf(approval.approvedBy()),
                    () -> transaction.execute(status -> {
                        if (!approvals.stillCounts(approval.no())) {
                            return "The approval in advance was withdrawn.";
                        }
                        complete(question, "approve", comment);
                        return "";
                    }));
        } catch (DuplicateKeyException | OutdatedReport e) {
            throw e;
        } catch (RuntimeException e) {
            if (Passing.is(e)) {
                throw e;
            }
            log.error("the plan of run {} could not be approved as people had agreed", question.run(), e);
            return ForWhoeverAsked.among(e)
                    .map(ForWhoeverAsked::getMessage)
                    .orElseGet(() -> "Quiesce could not approve it: " + e.getMessage());
        }
    }

    private void complete(Question question, String decision, String comment) {
        transaction.executeWithoutResult(status -> {
            runs.take(question);
            forms.submitTaskForm(question.task(), Map.of("decision", decision, "comment", comment));
        });
    }

    /** Raises an alarm, and another after each new report. The people alerted an hour ago may have gone home. */
    private void tell(Question question, Lease lease, String sentence, String why) {
        transaction.executeWithoutResult(status -> {
            runs.take(question);
            if (!why.isEmpty()) {
                transcript.note(question.run(), "The plan is not approved in advance. " + why);
            }
            alarm.raise(
                    question.task() + "-" + question.reported().getEpochSecond(),
                    question.run(),
                    lease.cluster(),
                    "The power fails, and the shutdown needs an answer: " + sentence,
                    why);
        });
    }
}
