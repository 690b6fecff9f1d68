package io.quiesce.steps.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quiesce.core.facts.TimeFormat;
import io.quiesce.core.refusal.RequestRefused;
import java.time.Instant;
import java.time.ZoneId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimeWindowTest {

    private final ZoneId before = TimeFormat.zone();

    @BeforeEach
    void inBerlin() {
        TimeFormat.showIn(ZoneId.of("Europe/Berlin"));
    }

    @AfterEach
    void restoreZone() {
        TimeFormat.showIn(before);
    }

    @ParameterizedTest
    @CsvSource({
        "2027-01-10T14:00:00Z, 02:00, '', 2027-01-11 02:00:00 CET, 2027-01-11 03:00:00 CET",
        // the end is the next such time after the start, not after now
        "2027-01-10T02:00:00Z, 2:00, 05:30, 2027-01-11 02:00:00 CET, 2027-01-11 05:30:00 CET",
        "2027-01-10T14:00:00Z, 23:00, 01:00, 2027-01-10 23:00:00 CET, 2027-01-11 01:00:00 CET",
        "2027-03-20T14:00:00Z, 2027-03-29 02:00, '', 2027-03-29 02:00:00 CEST, 2027-03-29 03:00:00 CEST",
        // that night has no 02:30, and this one has two
        "2027-03-27T14:00:00Z, 02:30, '', 2027-03-28 03:30:00 CEST, 2027-03-28 04:30:00 CEST",
        "2027-10-30T14:00:00Z, 02:30, '', 2027-10-31 02:30:00 CEST, 2027-10-31 02:30:00 CET",
        "2027-01-10T14:00:00Z, 2027-01-11T02:00Z, '', 2027-01-11 03:00:00 CET, 2027-01-11 04:00:00 CET"
    })
    void readsTimesInTheZoneOfThePages(Instant now, String notBefore, String notAfter, String start, String missed) {
        TimeWindow window = TimeWindow.of(notBefore, notAfter, now);

        assertThat(TimeFormat.text(window.notBefore())).isEqualTo(start);
        assertThat(TimeFormat.text(window.missedAt())).isEqualTo(missed);
    }

    @ParameterizedTest
    @CsvSource({
        "tonight, '', Start at (notBefore) is 'tonight",
        "25:00, '', Start at (notBefore) is '25:00",
        "2027-01-10 14:59, '', within the next 31 days",
        "2027-02-10 15:01, '', within the next 31 days",
        "02:00, 2027-01-11 02:00, days after the start",
        "02:00, soon, Latest start (notAfter) is 'soon"
    })
    void refuses(String notBefore, String notAfter, String words) {
        assertThatThrownBy(() -> TimeWindow.of(notBefore, notAfter, Instant.parse("2027-01-10T14:00:00Z")))
                .isInstanceOf(RequestRefused.class)
                .hasMessageContaining(words);
    }
}
