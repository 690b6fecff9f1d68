package io.quiesce.automation.powerfailure;

import io.quiesce.automation.notifications.Alarm;
import io.quiesce.core.database.DatabaseTrouble;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.run.lease.Lease;
import io.quiesce.run.lease.Leases;
import io.quiesce.runbooks.questions.PlainQuestion;
import io.quiesce.runbooks.questions.TaskQuestion;
import io.quiesce.runbooks.questions.TaskQuestions;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Handles each question that a shutdown asks during a power failure, once per report. Approves the plan if two people
 * agreed in advance, and rejects it once the power is back. Any other question raises an alarm to all groups: this
 * class forces nothing and decides nothing else.
 */
@Component
final class AnswerInAdvance {

    private static final Logger log = LoggerFactory.getLogger(AnswerInAdvance.class);

    static final String APPROVE_PLAN = "Task_ApprovePlan";

    private final PowerFailureRuns runs;
    private final Leases leases;
    private final TaskQuestions questions;
    private final PlanInAdvance plan;
    private final Alarm alarm;
    private final Transcript transcript;
    private final TransactionTemplate transaction;

    AnswerInAdvance(
            PowerFailureRuns runs,
            Leases leases,
            TaskQuestions questions,
            PlanInAdvance plan,
            Alarm alarm,
            Transcript transcript,
            TransactionTemplate transaction) {
        this.runs = runs;
        this.leases = leases;
        this.questions = questions;
        this.plan = plan;
        this.alarm = alarm;
        this.transcript = transcript;
        this.transaction = transaction;
    }

    @Scheduled(fixedDelay = 1000)
    void poll() {
        try {
            runs.questions().forEach(this::poll);
        } catch (RuntimeException e) {
            logFailure(e);
        }
    }

    /** Catches exceptions, so that one failing question does not block the others. */
    private void poll(PowerFailureQuestion question) {
        try {
            leases.ofRunIfAny(question.run()).ifPresent(lease -> answer(question, lease));
        } catch (DuplicateKeyException anotherEngineWasFaster) {
            log.debug("another engine takes care of {}", question.task());
        } catch (OutdatedReport e) {
            log.debug("the next look handles {} by the newer report", question.task());
        } catch (RuntimeException e) {
            logFailure(e);
        }
    }

    private static void logFailure(RuntimeException e) {
        // the package work already logs a database outage, once
        if (DatabaseTrouble.of(e).isEmpty()) {
            log.warn("looking after the runs of a power failure failed and is tried again: {}", e.toString());
        }
    }

    private void answer(PowerFailureQuestion question, Lease lease) {
        Optional<TaskQuestion> form = questions.of(question.task(), "", List.of());
        boolean isPlan = form.isPresent() && form.get().question().equals(APPROVE_PLAN);
        boolean isPowerAway = question.back() == null;
        if (isPowerAway && isPlan) {
            plan.approve(question).ifPresent(refusal -> raiseAlarm(question, lease, form, Optional.of(refusal)));
        } else if (isPowerAway) {
            raiseAlarm(question, lease, form, Optional.empty());
        } else if (isPlan && question.begunByIt() && question.asker().equals(question.run())) {
            plan.reject(question);
        } else {
            // people answer all other questions, without an alarm
            transaction.executeWithoutResult(status -> runs.take(question));
        }
    }

    /** Raises an alarm, and another after each new report. The people alerted an hour ago may have gone home. */
    private void raiseAlarm(
            PowerFailureQuestion question, Lease lease, Optional<TaskQuestion> form, Optional<String> refusal) {
        String cluster = leases.ofRunIfAny(question.asker()).orElse(lease).cluster();
        String sentence = form.isPresent()
                ? PlainQuestion.of(cluster, question.name(), form.get()).sentence()
                : question.name();
        transaction.executeWithoutResult(status -> {
            runs.take(question);
            refusal.ifPresent(why -> transcript.note(question.asker(), "The plan is not approved in advance. " + why));
            alarm.raise(
                    question.task() + "-" + question.reported().toEpochMilli(),
                    question.asker(),
                    lease.cluster(),
                    "The power fails, and the shutdown needs an answer: " + sentence,
                    refusal.orElse(""));
        });
    }
}
