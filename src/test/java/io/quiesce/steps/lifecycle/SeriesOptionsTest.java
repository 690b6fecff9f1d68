package io.quiesce.steps.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.facts.TimeFormat;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SeriesOptionsTest {

    private static Instant local(String time) {
        return LocalDateTime.parse(time).atZone(TimeFormat.zone()).toInstant();
    }

    @ParameterizedTest
    @CsvSource({
        "23:30, 2027-01-12T23:30",
        "5:30, 2027-01-13T05:30",
        "2027-01-31 05:30, 2027-01-31T05:30",
        "2027-01-31 5:30, 2027-01-31T05:30"
    })
    void aTimeOfDayIsTheNextOneAfterTheStart(String notAfter, String expected) {
        SeriesOptions options = new SeriesOptions(Map.of("notAfter", notAfter));

        assertThat(options.pace(local("2027-01-12T22:00")).notAfter()).isEqualTo(local(expected));
    }

    @Test
    void aChildGetsItsNodesAndTheSettingsThatAreNotOfTheSeries() {
        SeriesOptions options = new SeriesOptions(
                Map.of("batchBy", "rack", "patch", "true", "onlyIfNeeded", "false", "drainLimit", "PT5M"));

        assertThat(options.childVariables(List.of("a", "b")))
                .isEqualTo(Map.of("node", "a,b", "patch", "true", "drainLimit", "PT5M"));
    }
}
