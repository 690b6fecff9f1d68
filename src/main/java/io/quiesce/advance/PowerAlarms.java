package io.quiesce.advance;

import io.quiesce.notices.Alarm;
import io.quiesce.transcript.RefusedAttempts;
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
        String id = run + "-" + Instant.now(clock).getEpochSecond();
        alarm.raise(id, run, cluster, "The power fails, and a shutdown is on its way", "");
    }

    /** The same report within the same clock hour raises no second alarm. */
    void shutdownCannotBegin(String cluster, String person, String why) {
        String subject = cluster + why + Instant.now(clock).truncatedTo(ChronoUnit.HOURS);
        UUID id = UUID.nameUUIDFromBytes(subject.getBytes(StandardCharsets.UTF_8));
        boolean isNews = alarm.raise(id.toString(), "", cluster, "The power fails, and the shutdown cannot begin", why);
        if (isNews) {
            attempts.keep(Optional.empty(), person, (cluster + ": the shutdown cannot begin. " + why).strip());
        }
    }

    void powerIsBack(String run, String cluster) {
        alarm.raise(run + "-back-" + Instant.now(clock).getEpochSecond(), run, cluster, "The power is back", GOES_ON);
    }
}
