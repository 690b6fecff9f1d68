package io.quiesce.run.execution;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.ZoneId;
import java.util.Date;
import java.util.TimeZone;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CronInZoneTest {

    private final TimeZone before = TimeZone.getDefault();

    @BeforeEach
    void asTheEngineRuns() {
        TimeZone.setDefault(TimeZone.getTimeZone("UTC"));
    }

    @AfterEach
    void asItWas() {
        TimeZone.setDefault(before);
    }

    @ParameterizedTest(name = "{0} after {1} is {2}")
    @CsvSource({
        "0 0 3 * * ?, 2026-01-15T00:00:00Z, 2026-01-15T02:00:00Z",
        "0 0 3 * * ?, 2026-07-15T00:00:00Z, 2026-07-15T01:00:00Z",
        // the hour from two to three, which repeats when summer time ends
        "0 0/10 * * * ?, 2026-10-25T01:15:00Z, 2026-10-25T01:20:00Z",
        "R3/PT10M, 2026-07-15T00:00:00Z, 2026-07-15T00:10:00Z"
    })
    void cronHoursAreInTheConfiguredTimeZone(String cycle, Instant now, Instant due) {
        assertThat(new CronInZone(ZoneId.of("Europe/Brussels")).resolveDuedate(cycle, Date.from(now), 0))
                .isEqualTo(Date.from(due));
    }
}
