package io.quiesce.web.overview;

import io.quiesce.core.basics.Durations;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Locale;

/** Formats times relative to now, as briefly as possible. The clock in the navigation bar shows the time zone. */
public record PageTime(Instant now, ZoneId zone) {

    /** Formats the time since {@code moment} roughly, so that the text rarely changes. */
    public String since(Instant moment) {
        return Durations.roughText(Duration.between(moment, now));
    }

    /** Returns {@code 22:21} for today, {@code Mon 15:02} for the six days before, and the date for other days. */
    public String text(Instant moment) {
        long days = ChronoUnit.DAYS.between(LocalDate.ofInstant(moment, zone), LocalDate.ofInstant(now, zone));
        String day = days > 0 && days < 7 ? "EEE " : "yyyy-MM-dd ";
        return DateTimeFormatter.ofPattern((days == 0 ? "" : day) + "HH:mm", Locale.ENGLISH)
                .format(moment.atZone(zone));
    }
}
