package io.quiesce.audit;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Folds repeated events, so that no flood fills the database. Stored events never change, so repeats are counted in
 * memory, and a further event tells their number when the period is over. Thread-safe.
 */
final class Repeats {

    static final Duration PERIOD = Duration.ofMinutes(15);

    /** How many different events of one source are recorded in a period. */
    static final int MAX_DIFFERENT = 200;

    /** How many events of one source in a period are a flood. */
    static final int FLOOD = 1000;

    private final Map<Source, Tally> tallies = new HashMap<>();

    private record Source(AuditKind kind, String person) {

        /** Anybody can make up names at a login, so all failed logins are one source. */
        static Source of(AuditKind kind, String person) {
            return new Source(kind, kind == AuditKind.LOGIN_FAILED ? "" : person);
        }
    }

    private static final class Tally {
        private final Instant since;
        private final Map<AuditEvent, Long> unrecorded = new LinkedHashMap<>();
        private long beyondLimit;
        private long total;

        Tally(Instant since) {
            this.since = since;
        }
    }

    /** Counts an event, and returns whether it is to be recorded now. */
    synchronized boolean isNew(AuditEvent event, Instant now) {
        Tally tally = tally(event, now);
        tally.total++;
        if (tally.unrecorded.containsKey(event) || tally.unrecorded.size() >= MAX_DIFFERENT) {
            countUnrecorded(event, now);
            return false;
        }
        tally.unrecorded.put(event, 0L);
        return true;
    }

    /** Leaves an event to the summary of its period. */
    synchronized void countUnrecorded(AuditEvent event, Instant now) {
        Tally tally = tally(event, now);
        if (tally.unrecorded.containsKey(event) || tally.unrecorded.size() < MAX_DIFFERENT) {
            tally.unrecorded.merge(event, 1L, Long::sum);
        } else {
            tally.beyondLimit++;
        }
    }

    private Tally tally(AuditEvent event, Instant now) {
        return tallies.computeIfAbsent(Source.of(event.kind(), event.person()), any -> new Tally(now));
    }

    synchronized boolean isFlood(AuditKind kind, String person) {
        Tally tally = tallies.get(Source.of(kind, person));
        return tally != null && tally.total > FLOOD;
    }

    /** Ends the periods that began by this time, and returns their summaries. */
    synchronized List<AuditEvent> close(Instant begunBy) {
        List<AuditEvent> summaries = new ArrayList<>();
        Map.copyOf(tallies).forEach((source, tally) -> {
            if (!tally.since.isAfter(begunBy)) {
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
