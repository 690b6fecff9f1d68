package io.quiesce.runbooks.rules.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ConditionTest {

    @Test
    void isDecidedByWhatIsKnown() {
        Map<String, String> known = Map.of("decision", "approve", "drained", "false");

        assertThat(Condition.of("${decision == 'approve'}").value(known)).contains("true");
        assertThat(Condition.of("${decision != 'approve'}").value(known)).contains("false");
        assertThat(Condition.of("${!drained}").value(known)).contains("true");
        assertThat(Condition.of("${drained && other}").value(known)).contains("false");
        assertThat(Condition.of("${!drained or other}").value(known)).contains("true");
    }

    @Test
    void hasNoValueIfItCannotBeEvaluatedBeforeARun() {
        assertThat(Condition.of("${other == 'x'}").value(Map.of())).isEmpty();
        assertThat(Condition.of("${count > 2}").value(Map.of("count", "3"))).isEmpty();
        assertThat(Condition.of("${unreadable").value(Map.of())).isEqualTo(Optional.empty());
    }

    @Test
    void impliesValuesOnceItsResultIsKnown() {
        assertThat(Condition.of("${a == 'x' && !b}").impliedValues(true)).isEqualTo(Map.of("a", "x", "b", "false"));
        assertThat(Condition.of("${a == 'x'}").impliedValues(false)).isEmpty();
        assertThat(Condition.of("${b}").impliedValues(false)).isEqualTo(Map.of("b", "false"));
    }

    @Test
    void hasNoValueWhereTheEngineWouldConvertOne() {
        assertThat(Condition.of("${flag == true}").value(Map.of("flag", "True")))
                .isEmpty();
        assertThat(Condition.of("${flag == false}").value(Map.of("flag", "no"))).isEmpty();
        assertThat(Condition.of("${!flag}").value(Map.of("flag", "TRUE"))).isEmpty();
        assertThat(Condition.of("${flag and true}").value(Map.of("flag", "True")))
                .isEmpty();
        assertThat(Condition.of("${count == 1}").value(Map.of("count", "01"))).isEmpty();
        assertThat(Condition.of("${name == null}").value(Map.of("name", "null")))
                .isEmpty();
        assertThat(Condition.of("${flag == true}").impliedValues(true)).isEmpty();
    }
}
