package io.quiesce.automation.powerfailure;

import io.quiesce.automation.notifications.Alarm;
import io.quiesce.automation.powerfailure.PowerFailureRuns.OpenTask;
import io.quiesce.automation.powerfailure.PowerReportOutcome.ReportState;
import io.quiesce.record.transcript.RefusedAttempts;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.runbooks.questions.PlainQuestion;
import io.quiesce.runbooks.questions.TaskQuestions;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/** Tells all groups what became of a report about the power. Works in the caller's transaction. */
@Component
record PowerAlarms(
        Alarm alarm,
        RefusedAttempts attempts,
        Clock clock,
        TaskQuestions forms,
        Transcript transcript,
        TransactionTemplate transaction) {

    private static final Logger log = LoggerFactory.getLogger(PowerAlarms.class);

    private static final String ON_ITS_WAY = "Power failure: a shutdown is in progress";

    void shutdownBegins(String run, String cluster) {
        alarm.raise(run, run, cluster, "Power failure: planning the shutdown", "");
    }

    void shutdownIsOnItsWay(String run, PowerFailure failure) {
        alarm.raise(run + "-" + failure.reportedAt().toEpochMilli(), run, failure.cluster(), ON_ITS_WAY, "");
    }

    /**
     * Raises an alarm for an open question. A new report raises it again, because the people who were alerted an hour
     * ago may have gone home.
     */
    void shutdownAsks(Situation.Question question, PowerFailure failure) {
        OpenTask task = question.task();
        String sentence = forms.findByTask(task.id(), "", List.of())
                .map(form ->
                        PlainQuestion.of(question.cluster(), task.name(), form).sentence())
                .orElse(task.name());
        if (task.isPlan()) {
            transcript.note(task.run(), "The plan is not approved in advance. " + question.cause());
        }
        String key = task.id() + "-" + failure.reportedAt().toEpochMilli();
        String what = "Power failure: the shutdown needs an answer: " + sentence;
        alarm.raise(key, task.run(), failure.cluster(), what, task.isPlan() ? question.cause() : "");
    }

    /**
     * Warns that the power may be back. Raises no alarm after a shutdown has ended, when hosts are expected to boot.
     */
    void failureIsInDoubt(String run, PowerFailure failure, boolean hasEnded) {
        String why = BatteryPolicy.IN_DOUBT + " Automatic approval is suspended until the next report.";
        if (!run.isEmpty()) {
            transcript.note(run, why);
        }
        if (!run.isEmpty() || !hasEnded) {
            alarm.raise(hourlyKey(failure, why), run, failure.cluster(), "The power failure may be over", why);
        }
    }

    /**
     * Announces the outcomes that no run would announce: the report was ignored, the site is already shutting down, or
     * the shutdown cannot begin. Uses its own transaction.
     */
    void announceOutcome(PowerFailure failure, PowerReportOutcome outcome, boolean isOfSite) {
        String cluster = failure.cluster();
        String why = outcome.text();
        String key = hourlyKey(failure, isOfSite ? outcome.run() : why);
        try {
            transaction.executeWithoutResult(status -> {
                if (outcome.state() == ReportState.ignored) {
                    alarm.inform(key, outcome.run(), cluster, "A report of a power failure was ignored", why);
                } else if (isOfSite) {
                    alarm.raise(key, outcome.run(), cluster, ON_ITS_WAY, "");
                } else if (outcome.state() == ReportState.refused
                        && outcome.run().isEmpty()
                        && alarm.raise(key, "", cluster, "Power failure: the shutdown cannot begin", why)) {
                    String sentence = (cluster + ": the shutdown cannot begin. " + why).strip();
                    log.error("power failure on {}", sentence);
                    attempts.save(Optional.empty(), cluster, failure.reportedBy(), sentence, sentence);
                }
            });
        } catch (DuplicateKeyException concurrentReport) {
            log.debug("another report of the same power failure was faster");
        }
    }

    /** During one failure, the same message is sent once per clock hour. */
    private String hourlyKey(PowerFailure report, String why) {
        String subject =
                report.cluster() + report.failedAt() + why + Instant.now(clock).truncatedTo(ChronoUnit.HOURS);
        return UUID.nameUUIDFromBytes(subject.getBytes(StandardCharsets.UTF_8)).toString();
    }

    void powerIsBack(String cluster, String detail) {
        alarm.resolve(cluster, "The power is back", detail);
    }

    /** Says what becomes of a shutdown that is in progress when the power returns. */
    static String afterReturn(boolean keepsLoad) {
        return "Quiesce approves no further shutdown. %s A shutdown that a person has approved continues: abort it if it is no longer needed."
                .formatted(
                        keepsLoad
                                ? "One that was approved in advance asks before it powers a cluster off."
                                : "The UPS may still cut its load, so one that was approved in advance continues for 15 minutes, and then asks before it powers a cluster off.");
    }
}
