package io.quiesce.web.auditlog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quiesce.core.refusal.RequestRefused;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AuditQueryTest {

    private static AuditQuery of(Map<String, String> parameters) {
        return AuditQuery.of(parameters, Instant.parse("2027-01-12T12:00:00Z"), ZoneId.of("Europe/Berlin"));
    }

    @ParameterizedTest
    @CsvSource({
        "persn, olga",
        "kind, login",
        "period, 7",
        "forced, no",
        "before, -1",
        "before, 99999999999999999999",
        "from, 2027-02-30",
        "to, +999999999-01-01T00:00",
        "text, a b c d e f g h i"
    })
    void namesTheParameterThatIsWrong(String name, String value) {
        assertThatThrownBy(() -> of(Map.of(name, value)))
                .isInstanceOf(RequestRefused.class)
                .hasMessageContaining("'" + name + "'");
    }

    @Test
    void refusesTextThatNoColumnHolds() {
        assertThatThrownBy(() -> of(Map.of("node", "a\0b"))).isInstanceOf(RequestRefused.class);
        assertThatThrownBy(() -> of(Map.of("node", "a".repeat(256)))).hasMessageContaining("255");
    }

    @Test
    void daysAreThoseOfThePagesZoneAndAPeriodOverridesThem() {
        AuditQuery days = of(Map.of("from", "2027-01-02", "to", "2027-01-03"));
        AuditQuery week = of(Map.of("period", "week", "to", "2027-01-03"));

        assertThat(days.from()).contains(Instant.parse("2027-01-01T23:00:00Z"));
        assertThat(days.field(days.to())).isEqualTo("2027-01-04T00:00");
        assertThat(week.from()).contains(Instant.parse("2027-01-05T12:00:00Z"));
        assertThat(week.to()).isEmpty();
    }

    @Test
    void anotherTabKeepsTheFiltersAndBeginsWithTheNewest() {
        AuditQuery query = of(Map.of("text", "a&b+{c}", "before", "7", "node", " ", "kind", "logins"));

        assertThat(query.with("kind", "")).isEqualTo("?text=a%26b%2B%7Bc%7D");
    }
}
