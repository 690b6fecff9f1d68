package io.quiesce.record.transcript;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuestionTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    Task_Ask | review | retry accept | expected one of approve-plan, confirm-force
                    Task_Ask | custom | confirm refuse | is reserved for confirm-force
                    Task_Ask | long-wait | approve reject | is reserved for approve-plan
                    Task_Ask | confirm-force | approve confirm | is reserved for approve-plan
                    Task_Ask | approve-plan | yes no | it lacks the choice
                    Task_Ask | confirm-force | yes no | it lacks the choice
                    Task_ResolveFailure | custom | yes no | is reserved for resolve-failure
                    """)
    void refusesADeclarationThatIsUnknownOrContradictsItsTask(String task, String type, String choices, String why) {
        assertThat(Question.refusal(task, type, List.of(choices.split(" "))).orElseThrow())
                .contains(type, why);
    }

    @ParameterizedTest
    @CsvSource({"custom, retry accept", "resolve-failure, retry wait", "approve-plan, approve reject later"})
    void acceptsAnyOtherChoices(String type, String choices) {
        assertThat(Question.refusal("Task_Ask", type, List.of(choices.split(" "))))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "Task_Ask, confirm refuse, CONFIRM_FORCE",
        "Task_ApprovePlan, confirm refuse, CONFIRM_FORCE",
        "Task_Ask, reject approve, APPROVE_PLAN",
        "Task_ResolveFailure, retry abandon, RESOLVE_FAILURE",
        "Task_Ask, yes no, CUSTOM"
    })
    void withoutADeclarationTheIdAndTheReservedChoicesDecide(String task, String choices, Question expected) {
        assertThat(Question.byDefault(task, List.of(choices.split(" ")))).isEqualTo(expected);
    }
}
