package io.quiesce.record.audit;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Collapses repeated audit events, so that a flood cannot fill the database. Stored events never change, so repeats are
 * counted in memory, and a summary event records their number at the end of the period. A source is one kind of event
 * from one person. Thread-safe.
 */
final class RepeatedEvents {

    static final Duration PERIOD = Duration.ofMinutes(15);

    /** How many different events of one source are recorded in a period. */
    static final int MAX_DIFFERENT = 200;

    /** How many events of one source in a period are a flood. */
    static final int FLOOD = 1000;

    /** Like {@link #MAX_DIFFERENT}, for the failed logins under one name. */
    static final int MAX_DIFFERENT_FAILURES = 10;

    /** Beyond this many names in a period, failed logins are counted with those that have no name. */
    static final int MAX_FAILED_NAMES = 30;

    /** After this many recorded failed logins in a day, their periods are extended to the end of that day. */
    static final int MAX_FAILURES_PER_DAY = 500;

    private static final Duration DAY = Duration.ofDays(1);

    private final Map<Source, Tally> tallies = new HashMap<>();
    private Instant dayBegan = Instant.EPOCH;
    private int failuresOfDay;

    private record Source(AuditKind kind, String person) {

        int maxDifferent() {
            return kind == AuditKind.LOGIN_FAILED ? MAX_DIFFERENT_FAILURES : MAX_DIFFERENT;
        }
    }

    private static final class Tally {
        private final Instant since;
        private final int maxDifferent;
        private final Map<AuditEvent, Long> unrecorded = new LinkedHashMap<>();
        private long beyondLimit;
        private long total;

        Tally(Instant since, int maxDifferent) {
            this.maxDifferent = maxDifferent;
            this.since = since;
        }
    }

    /** Counts an event, and returns whether it is to be recorded now. */
    synchronized boolean isNew(AuditEvent event, Instant now) {
        Tally tally = tally(event, now);
        tally.total++;
        if (tally.unrecorded.containsKey(event) || tally.unrecorded.size() >= tally.maxDifferent) {
            countUnrecorded(event, now);
            return false;
        }
        tally.unrecorded.put(event, 0L);
        if (event.kind() == AuditKind.LOGIN_FAILED) {
            if (now.isAfter(dayBegan.plus(DAY))) {
                dayBegan = now;
                failuresOfDay = 0;
            }
            failuresOfDay++;
        }
        return true;
    }

    /** Counts an event only for the summary of its period. */
    synchronized void countUnrecorded(AuditEvent event, Instant now) {
        Tally tally = tally(event, now);
        if (tally.unrecorded.containsKey(event) || tally.unrecorded.size() < tally.maxDifferent) {
            tally.unrecorded.merge(event, 1L, Long::sum);
        } else {
            tally.beyondLimit++;
        }
    }

    private Tally tally(AuditEvent event, Instant now) {
        Source own = new Source(event.kind(), event.person());
        boolean hasNoPlace = event.kind() == AuditKind.LOGIN_FAILED
                && !tallies.containsKey(own)
                && tallies.keySet().stream()
                                .filter(other -> other.kind() == own.kind())
                                .count()
                        >= MAX_FAILED_NAMES;
        return tallies.computeIfAbsent(
                hasNoPlace ? new Source(event.kind(), "") : own, source -> new Tally(now, source.maxDifferent()));
    }

    synchronized boolean isFlood(AuditKind kind, String person) {
        Tally tally = tallies.get(new Source(kind, person));
        return tally != null && tally.total > FLOOD;
    }

    /** Ends the periods that began by this time, and returns their summaries. */
    synchronized List<AuditEvent> close(Instant begunBy) {
        List<AuditEvent> summaries = new ArrayList<>();
        boolean holdsFailures = failuresOfDay >= MAX_FAILURES_PER_DAY && begunBy.isBefore(dayBegan.plus(DAY));
        Map.copyOf(tallies).forEach((source, tally) -> {
            if (!tally.since.isAfter(begunBy) && !(holdsFailures && source.kind() == AuditKind.LOGIN_FAILED)) {
                tallies.remove(source);
                tally.unrecorded.forEach((event, count) -> summarise(event, count, tally, summaries));
                String text = "Further events of this kind, too many to list";
                summarise(AuditEvent.of(source.kind(), source.person(), text), tally.beyondLimit, tally, summaries);
            }
        });
        return summaries;
    }

    private static void summarise(AuditEvent event, long count, Tally tally, List<AuditEvent> summaries) {
        if (count > 0) {
            summaries.add(event.with("repeats", count).with("since", tally.since.truncatedTo(ChronoUnit.SECONDS)));
        }
    }
}
