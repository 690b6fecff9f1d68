package io.quiesce.run.execution;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.TimeZone;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class EngineTimeTest {

    private final TimeZone before = TimeZone.getDefault();

    @AfterEach
    void asItWas() {
        TimeZone.setDefault(before);
    }

    /** The engine asks for the zone once in a JVM, so its classes are loaded anew. */
    private static URLClassLoader asInANewJvm() throws Exception {
        List<URL> places = new ArrayList<>();
        for (String place : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            places.add(Path.of(place).toUri().toURL());
        }
        return new URLClassLoader(places.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
    }

    @Test
    void theEngineRunsInUtcAndDiagramsGiveTheirDatesInTheZoneOfPeople() throws Exception {
        try (URLClassLoader jvm = asInANewJvm()) {
            Method keep = jvm.loadClass(EngineTime.class.getName()).getDeclaredMethod("keepInUtc", ZoneId.class);
            keep.setAccessible(true);
            keep.invoke(null, ZoneId.of("America/New_York"));

            Object date = jvm.loadClass("org.camunda.bpm.engine.impl.calendar.DateTimeUtil")
                    .getMethod("parseDate", String.class)
                    .invoke(null, "2030-07-15T03:00:00");

            assertThat(date).isEqualTo(Date.from(Instant.parse("2030-07-15T07:00:00Z")));
            assertThat(TimeZone.getDefault().getID()).isEqualTo("UTC");
        }
    }
}
