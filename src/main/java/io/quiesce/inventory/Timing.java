package io.quiesce.inventory;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.scheduling.support.CronExpression;

/** When an entry of a {@link Schedule} is due. */
public sealed interface Timing {

    /** Returns when the entry is due after it was last due at this time. */
    Instant next(Instant last, ZoneId zone);

    /** A fixed interval. */
    record Every(Duration interval) implements Timing {

        public static final String EXPECTED = "an interval such as 5m, 6h or 1d, from 1 minute to 31 days";

        public static Optional<Every> parse(String text) {
            return WrittenDuration.parse(text)
                    .filter(interval -> interval.compareTo(Duration.ofMinutes(1)) >= 0
                            && interval.compareTo(Duration.ofDays(31)) <= 0)
                    .map(Every::new);
        }

        @Override
        public Instant next(Instant last, ZoneId zone) {
            return last.plus(interval);
        }
    }

    /** The five fields of a crontab line. */
    record Cron(CronExpression expression) implements Timing {

        public static final String EXPECTED = "five cron fields that match some day, such as \"0 6 * * mon-fri\", "
                + "with * for the day of the month or for the day of the week";

        /**
         * Refuses an expression that restricts both the day of the month and the day of the week. Cron runs when either
         * matches, but Spring's parser only when both do.
         */
        public static Optional<Cron> parse(String text) {
            String[] fields = text.split("\\s+", -1);
            if (fields.length != 5
                    || !(fields[2].equals("*") || fields[4].equals("*"))
                    || !CronExpression.isValidExpression("0 " + text)) {
                return Optional.empty();
            }
            return Optional.of(new Cron(CronExpression.parse("0 " + text)))
                    .filter(cron -> !cron.next(Instant.EPOCH, ZoneOffset.UTC).equals(Instant.MAX));
        }

        /**
         * Counts by the wall clock. A time that daylight saving skips is due an hour later, and one that it repeats
         * only once. With a zone, Spring would leave out the former and double the latter.
         */
        @Override
        public Instant next(Instant last, ZoneId zone) {
            return Stream.iterate(LocalDateTime.ofInstant(last, zone), Objects::nonNull, expression::next)
                    .skip(1)
                    .map(time -> time.atZone(zone).toInstant())
                    .filter(last::isBefore)
                    .findFirst()
                    .orElse(Instant.MAX);
        }
    }
}
