package io.quiesce.stacks.vxvm.vcs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quiesce.core.command.UnreadableOutputException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SystemLimitsTest {

    private static Map<String, Map<String, Long>> read(String rowOfA) {
        return SystemLimits.readLimits(
                List.of("#System  Attribute  Value", rowOfA, "#", "b  Limits"), List.of("a", "b"));
    }

    @Test
    void readsSeveralUnitsAndASystemWithoutAny() {
        assertThat(read("a  Limits  Slots\t1\tMemory\t64"))
                .isEqualTo(Map.of("a", Map.of("Slots", 1L, "Memory", 64L), "b", Map.of()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a Limits Slots", "a Limits Slots many", "a Limits Slots 1 Slots 2", "a Lim"})
    void refusesAMissingOrDamagedRow(String row) {
        assertThatThrownBy(() -> read(row)).isInstanceOf(UnreadableOutputException.class);
    }

    @Test
    void saysWhatASystemLacksOnceTheOtherGroupsRunThere() {
        SystemLimits limits = new SystemLimits(
                Map.of("a", Map.of("Slots", 3L)), Map.of("db", Map.of("Slots", 2L), "web", Map.of("Slots", 2L)));

        assertThat(limits.shortage("db", "a", List.of("web")))
                .contains("db needs Slots 2, and the Limits of a leave 1");
    }
}
