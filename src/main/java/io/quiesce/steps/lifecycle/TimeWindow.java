package io.quiesce.steps.lifecycle;

import io.quiesce.core.facts.TimeFormat;
import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.run.lock.WaitingRun;
import io.quiesce.steps.support.StartFields;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * When a run with {@code notBefore} may begin. Pure.
 *
 * @param notAfter empty if the person has given none
 */
record TimeWindow(Instant notBefore, Optional<Instant> notAfter) {

    private static final Duration MAX_AHEAD = Duration.ofDays(31);
    private static final Duration USUAL_LENGTH = Duration.ofHours(1);

    /**
     * A time of day means its next occurrence: after now for the start, and after the start for the end.
     *
     * @param notAfter may be empty
     * @throws RequestRefused if a time is unreadable, or out of range
     */
    static TimeWindow of(String notBefore, String notAfter, Instant now) {
        Instant start = read(WaitingRun.NOT_BEFORE, notBefore, now);
        if (start.isBefore(now) || start.isAfter(now.plus(MAX_AHEAD))) {
            throw RequestRefused.wrong("%s is '%s', which is %s. Expected a time within the next %d days; it is %s now."
                    .formatted(
                            StartFields.label("notBefore"),
                            notBefore,
                            TimeFormat.text(start),
                            MAX_AHEAD.toDays(),
                            TimeFormat.text(now)));
        }
        Optional<Instant> end = Optional.of(notAfter)
                .filter(text -> !text.isEmpty())
                .map(text -> read(SeriesOptions.NOT_AFTER, text, start));
        if (end.filter(time -> !time.isAfter(start) || time.isAfter(start.plus(MAX_AHEAD)))
                .isPresent()) {
            throw RequestRefused.wrong("%s is '%s', expected a time within %d days after the start, which is %s."
                    .formatted(StartFields.label("notAfter"), notAfter, MAX_AHEAD.toDays(), TimeFormat.text(start)));
        }
        return new TimeWindow(start, end);
    }

    Instant missedAt() {
        return notAfter.orElse(notBefore.plus(USUAL_LENGTH));
    }

    static Instant read(String variable, String text, Instant after) {
        try {
            return TimeFormat.read(text, after);
        } catch (DateTimeException unreadable) {
            throw RequestRefused.wrong("%s is '%s', expected a time such as 05:30 or 2027-01-31 05:30."
                    .formatted(StartFields.label(variable), text));
        }
    }
}
