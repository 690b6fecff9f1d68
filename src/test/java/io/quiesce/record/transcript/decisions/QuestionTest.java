package io.quiesce.record.transcript.decisions;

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
}
