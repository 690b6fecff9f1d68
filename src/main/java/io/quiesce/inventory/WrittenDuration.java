package io.quiesce.inventory;

import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How people write a duration, in the inventory and at the start of a run: {@code 30m}, {@code 1 hour 30 minutes},
 * {@code 1:30} for hours and minutes, or ISO 8601 as {@code PT30M}.
 */
public final class WrittenDuration {

    private static final Pattern PART = Pattern.compile("([0-9]{1,9})\\s*([a-z]+)\\s*");
    private static final Pattern PARTS = Pattern.compile("(?:" + PART.pattern() + ")+");
    private static final Pattern CLOCK = Pattern.compile("([0-9]{1,3}):([0-5][0-9])");

    private static final Map<String, ChronoUnit> UNITS = new HashMap<>();

    static {
        name(ChronoUnit.MILLIS, "ms");
        name(ChronoUnit.SECONDS, "s", "sec", "secs", "second", "seconds");
        name(ChronoUnit.MINUTES, "m", "min", "mins", "minute", "minutes");
        name(ChronoUnit.HOURS, "h", "hr", "hrs", "hour", "hours");
        name(ChronoUnit.DAYS, "d", "day", "days");
    }

    private WrittenDuration() {}

    private static void name(ChronoUnit unit, String... names) {
        List.of(names).forEach(name -> UNITS.put(name, unit));
    }

    /** Parses any duration, including zero and negative ones; empty if the text is not a duration. */
    public static Optional<Duration> parse(String text) {
        String written = text.strip().toLowerCase(Locale.ROOT);
        Matcher clock = CLOCK.matcher(written);
        if (clock.matches()) {
            return Optional.of(
                    Duration.ofHours(Long.parseLong(clock.group(1))).plusMinutes(Long.parseLong(clock.group(2))));
        }
        if (PARTS.matcher(written).matches()) {
            return sum(PART.matcher(written));
        }
        try {
            return Optional.of(Duration.parse(text.strip()));
        } catch (DateTimeParseException notIso) {
            return Optional.empty();
        }
    }

    /** Empty where a unit is unknown or comes twice. */
    private static Optional<Duration> sum(Matcher parts) {
        Duration sum = Duration.ZERO;
        Set<ChronoUnit> seen = EnumSet.noneOf(ChronoUnit.class);
        while (parts.find()) {
            ChronoUnit unit = UNITS.get(parts.group(2));
            if (unit == null || !seen.add(unit)) {
                return Optional.empty();
            }
            sum = sum.plus(Long.parseLong(parts.group(1)), unit);
        }
        return Optional.of(sum);
    }
}
