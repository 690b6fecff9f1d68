package io.quiesce.automation.powerfailure;

import io.quiesce.automation.notifications.Alarm;
import io.quiesce.record.transcript.RefusedAttempts;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.UUID;
import org.springframework.stereotype.Component;

/** Tells all groups what became of a report about the power. Works in the caller's transaction. */
@Component
final class PowerAlarms {

    static final String GOES_ON =
            "Quiesce rejects a plan that still waits. A shutdown that was approved goes on: abort it if nobody wants it.";

    private static final String ON_ITS_WAY = "The power fails, and a shutdown is on its way";

    private final Alarm alarm;
    private final RefusedAttempts attempts;
    private final Clock clock;

    PowerAlarms(Alarm alarm, RefusedAttempts attempts, Clock clock) {
        this.alarm = alarm;
        this.attempts = attempts;
        this.clock = clock;
    }

    void shutdownBegins(String run, String cluster) {
        alarm.raise(run, run, cluster, "The power fails. Quiesce makes a plan to shut the cluster down", "");
    }

    void shutdownIsOnItsWay(String run, String cluster) {
        String id = run + "-" + Instant.now(clock).toEpochMilli();
        alarm.raise(id, run, cluster, ON_ITS_WAY, "");
    }

    void siteIsOnItsWay(String run, PowerReport report) {
        alarm.raise(hourlyKey(report, run), run, report.cluster(), ON_ITS_WAY, "");
    }

    void shutdownCannotBegin(PowerReport report, String why) {
        String cluster = report.cluster();
        if (alarm.raise(hourlyKey(report, why), "", cluster, "The power fails, and the shutdown cannot begin", why)) {
            String sentence = (cluster + ": the shutdown cannot begin. " + why).strip();
            attempts.keep(Optional.empty(), cluster, report.person(), sentence, sentence);
        }
    }

    /** Opens no alarm, since the failure is over or in a person's hands. */
    void reportIsIgnored(PowerReport report, String run, String why) {
        alarm.inform(hourlyKey(report, why), run, report.cluster(), "A report of a power failure was ignored", why);
    }

    /** During one failure, the same message is sent once per clock hour. */
    private String hourlyKey(PowerReport report, String why) {
        String subject =
                report.cluster() + report.failedAt() + why + Instant.now(clock).truncatedTo(ChronoUnit.HOURS);
        return UUID.nameUUIDFromBytes(subject.getBytes(StandardCharsets.UTF_8)).toString();
    }

    void powerIsBack(String cluster, boolean isShuttingDown) {
        alarm.resolve(cluster, "The power is back", isShuttingDown ? GOES_ON : "");
    }
}
