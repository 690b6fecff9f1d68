package io.quiesce.run.execution;

import java.time.ZoneId;
import java.util.TimeZone;
import org.camunda.bpm.engine.impl.calendar.DateTimeUtil;

/**
 * Keeps the engine's times in UTC. Camunda stores them as local times of the JVM, without a zone. Without UTC, engines
 * in different zones would misread each other's times, and one hour each autumn would be ambiguous.
 */
public final class EngineTime {

    private EngineTime() {}

    /** @param people the zone in which diagrams give their dates */
    public static void keepInUtc(ZoneId people) {
        TimeZone.setDefault(TimeZone.getTimeZone(people));
        // the engine reads the zone for dates in diagrams once, when DateTimeUtil is loaded
        DateTimeUtil.now();
        TimeZone.setDefault(TimeZone.getTimeZone("UTC"));
    }
}
