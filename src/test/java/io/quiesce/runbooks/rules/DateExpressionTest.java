package io.quiesce.runbooks.rules;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DateExpressionTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "${dateTime().plusHours(4).toDate()}",
                "#{ dateTime().minusDays( 1 ).toString() }",
                "${dateTime().plusMinutes(pause).toDate()}",
                "${dateTime().withTimeAtStartOfDay().withHourOfDay(18).toDate()}"
            })
    void countsFromNow(String expression) {
        assertThat(DateExpression.matches(expression)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "${dateTime().getClass().forName('x')}",
                "${dateTime().plusHours(steps.next()).toDate()}",
                "${now().plusHours(4).toDate()}",
                "${dateTime().plusHours(4)}",
                "${dateTime().plusHuors(4).toDate()}",
                "${execution.getVariable('x')}"
            })
    void doesNotMatchOtherExpressions(String expression) {
        assertThat(DateExpression.matches(expression)).isFalse();
    }
}
