package io.quiesce.run.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.facts.StepKind;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommandSpecTest {

    @ParameterizedTest
    @CsvSource({
        "runCommand, '', read",
        "runCommand, yes, change",
        "runCommand, ${maybe}, change",
        "actByCommand, '', change",
        "actByCommand, no, read"
    })
    void aCommandThatMayChangeAHostIsAChange(String bean, String acts, StepKind kind) {
        assertThat(CommandSpec.of(bean, Map.of("acts", acts)).kind()).isEqualTo(kind);
    }

    @ParameterizedTest
    @CsvSource({
        "runCheck, '', true",
        "runCheck, first, false",
        "sampleCommand, first, false",
        "sampleCommand, every, true"
    })
    void everyNodeIsAskedUnlessTheFirstIsEnough(String bean, String ask, boolean asksEveryNode) {
        assertThat(CommandSpec.of(bean, Map.of("ask", ask)).asksEveryNode()).isEqualTo(asksEveryNode);
    }

    @ParameterizedTest
    @CsvSource({
        "acts, yes, no, true",
        "acts, no, no, true",
        "acts, no, yes, false",
        "atOnce, '', all, true",
        "atOnce, 1, all, false",
        "nodes, n1, all, false",
        "before, healthy, '', false"
    })
    void anApprovalCoversTheSameInputsAndTheirReadOnlyUse(String input, String approved, String now, boolean covered) {
        CommandSpec spec = CommandSpec.of("runCommand", Map.of(input, approved));

        assertThat(spec.covers(CommandSpec.of("runCommand", Map.of(input, now))))
                .isEqualTo(covered);
    }
}
