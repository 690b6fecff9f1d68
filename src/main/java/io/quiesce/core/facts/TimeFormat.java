package io.quiesce.core.facts;

import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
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
}
