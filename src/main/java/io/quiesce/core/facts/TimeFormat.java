package io.quiesce.core.facts;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/**
 * Formats times for people. All times use one zone and name it.
 *
 * <p>The zone is global, like the JVM's default zone, because code throughout the program puts times into sentences.
 */
public final class TimeFormat {

    private static final DateTimeFormatter MOMENT =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss z", Locale.ENGLISH);

    private static volatile ZoneId zone = ZoneOffset.UTC;

    private TimeFormat() {}

    /** From now on times are shown in this zone. */
    public static void showIn(ZoneId displayZone) {
        zone = displayZone;
    }

    public static ZoneId zone() {
        return zone;
    }

    /** {@code 2026-03-01 04:00:00 CET}. */
    public static String text(Instant moment) {
        return MOMENT.format(moment.atZone(zone.equals(ZoneOffset.UTC) ? ZoneId.of("UTC") : zone));
    }

    /**
     * Reads a time in this zone, unless it has an offset. A time of day means its next occurrence after {@code start}.
     *
     * @throws java.time.DateTimeException if it is unreadable
     */
    public static Instant read(String text, Instant start) {
        if (!text.contains("-")) {
            LocalTime time = LocalTime.parse(text, DateTimeFormatter.ofPattern("H:mm"));
            ZonedDateTime begun = start.atZone(zone);
            ZonedDateTime today = begun.with(time);
            return (today.isAfter(begun) ? today : begun.plusDays(1).with(time).withEarlierOffsetAtOverlap())
                    .toInstant();
        }
        String iso = text.replace(' ', 'T').replaceFirst("T(\\d):", "T0$1:");
        return iso.matches(".*T[0-9:.]+")
                ? LocalDateTime.parse(iso).atZone(zone).toInstant()
                : OffsetDateTime.parse(iso).toInstant();
    }
}
