package io.quiesce.run.execution;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Date;
import org.camunda.bpm.engine.impl.calendar.CycleBusinessCalendar;
import org.camunda.bpm.engine.impl.util.ClockUtil;

/** Evaluates cron expressions in the configured time zone, although the engine runs in UTC. */
final class CronInZone extends CycleBusinessCalendar {

    private final ZoneId zone;

    CronInZone(ZoneId zone) {
        this.zone = zone;
    }

    @Override
    public Date resolveDuedate(String cycle, Date start, long repeatOffset) {
        if (cycle.startsWith("R")) {
            return super.resolveDuedate(cycle, start, repeatOffset);
        }
        Instant from = (start == null ? ClockUtil.getCurrentTime() : start).toInstant();
        // the engine computes in UTC, so pass it the local time as if that were UTC
        Instant wall = LocalDateTime.ofInstant(from, zone).toInstant(ZoneOffset.UTC);
        Date due = super.resolveDuedate(cycle, Date.from(wall), repeatOffset);
        ZonedDateTime there =
                LocalDateTime.ofInstant(due.toInstant(), ZoneOffset.UTC).atZone(zone);
        // one hour occurs twice when daylight saving time ends
        return Date.from((there.toInstant().isAfter(from) ? there : there.withLaterOffsetAtOverlap()).toInstant());
    }
}
