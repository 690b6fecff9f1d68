package io.quiesce.web.control;

import io.quiesce.core.refusal.RequestRefused;
import java.time.DateTimeException;
import java.time.LocalDate;

/** Reads the last day of a hold, or of an approval in advance. */
public final class LastDay {

    private LastDay() {}

    /** @throws RequestRefused unless the text is a day from today to a year ahead */
    public static LocalDate parse(String text, LocalDate today) {
        try {
            LocalDate day = LocalDate.parse(text);
            if (!day.isBefore(today) && !day.isAfter(today.plusYears(1))) {
                return day;
            }
        } catch (DateTimeException noDay) {
            // refused below
        }
        throw RequestRefused.wrong(
                "The last day is '%s', expected one from %s to %s.".formatted(text, today, today.plusYears(1)));
    }
}
