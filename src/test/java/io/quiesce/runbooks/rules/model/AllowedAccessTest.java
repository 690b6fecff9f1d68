package io.quiesce.runbooks.rules.model;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AllowedAccessTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "${dateTime().plusHours(4).toDate()}",
                "#{ dateTime().minusDays( 1 ).toString() }",
                "${dateTime().plusMinutes(pause).toDate()}",
                "${dateTime().withTimeAtStartOfDay().withHourOfDay(18).toDate()}",
                "Due ${dateTime().plusDays(days + 1).toString()}",
                "${execution.processBusinessKey}",
                "${execution['id']}",
                "${execution.superExecution.processInstance.businessKey}",
                "${empty execution.variables.ticket}",
                "${execution.processDefinition.key}",
                "${dateTime().dayOfWeek == 7}",
                "${hosts[loopCounter]}"
            })
    void allowsDatesAndFactsOfTheRun(String expression) {
        assertThat(Expressions.read(expression).fault()).isEmpty();
        assertThat(Expressions.read(expression).violation()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "${dateTime().getClass().forName('x')}",
                "${dateTime().plusHours(steps.next()).toDate()}",
                "${now().plusHours(4).toDate()}",
                "${dateTime().plusHours(4)}",
                "${dateTime().plusHuors(4).toDate()}",
                "${execution.getVariable('x')}",
                "${dateTime().toString('yyyy')}",
                "${reason.toString()}",
                "${reason.class}",
                "${reason['class'].name}",
                "${execution.processEngineServices}",
                "${task.processEngine}",
                "${execution[reason]}"
            })
    void refusesOtherMethodsAndProperties(String expression) {
        assertThat(Expressions.read(expression).violation()).isPresent();
    }
}
