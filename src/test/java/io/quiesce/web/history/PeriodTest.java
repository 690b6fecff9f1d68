package io.quiesce.web.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PeriodTest {

    private static Period period(String seconds) {
        String[] ends = seconds.split("-");
        return new Period(
                Instant.ofEpochSecond(Long.parseLong(ends[0])), Instant.ofEpochSecond(Long.parseLong(ends[1])));
    }

    @ParameterizedTest
    @CsvSource({
        "20-30, 80",
        "50-60 20-30, 70",
        "20-50 30-40, 60",
        "20-40 30-50, 60",
        "0-20 90-200, 70",
        "0-5 150-200, 90",
        "0-200, 0"
    })
    void timeThatSeveralWaitsShareIsLeftOutOnce(String waits, long expected) {
        List<Period> others =
                Stream.of(waits.split(" ")).map(PeriodTest::period).toList();

        assertThat(period("10-100").lengthWithout(others)).hasSeconds(expected);
    }
}
