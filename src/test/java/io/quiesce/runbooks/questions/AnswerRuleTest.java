package io.quiesce.runbooks.questions;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.camunda.bpm.engine.variable.Variables;
import org.junit.jupiter.api.Test;

class AnswerRuleTest {

    private static Optional<String> refusal(Map<String, Object> answer) {
        return AnswerRule.refusal("Approve plan", Set.of("ticket"), answer);
    }

    @Test
    void letsADecisionAndACommentPassAtEveryTask() {
        assertThat(refusal(Map.of("decision", "approve", "comment", "fine"))).isEmpty();
        assertThat(refusal(Map.of())).isEmpty();
    }

    @Test
    void letsAFieldOfTheFormPass() {
        assertThat(refusal(Map.of("ticket", 4711))).isEmpty();
    }

    @Test
    void refusesWhatOnlyStepsWrite() {
        assertThat(refusal(Map.of("decision", "approve", "drain", "{}")))
                .contains("The task 'Approve plan' does not ask for 'drain'; it asks for comment, decision, ticket.");
    }

    @Test
    void refusesATextThatTheEngineCannotKeep() {
        assertThat(refusal(Map.of("comment", "x".repeat(4000)))).isEmpty();
        assertThat(refusal(Map.of("comment", "x".repeat(4001))))
                .contains(
                        "The text 'comment' at the task 'Approve plan' has 4001 characters, expected 4000 at the most.");
    }

    @Test
    void measuresATextThatComesOverRest() {
        String text = "x".repeat(4001);

        assertThat(refusal(Variables.putValueTyped("comment", Variables.stringValue(text))))
                .isPresent();
        assertThat(refusal(Variables.putValueTyped("comment", Variables.untypedValue(text))))
                .isPresent();
    }

    @Test
    void doesNotDeserializeAnObjectInAnAnswer() {
        Map<String, Object> answer = Variables.putValueTyped(
                "ticket",
                Variables.serializedObjectValue("{}")
                        .objectTypeName("a.class.that.is.not.There")
                        .serializationDataFormat("application/json")
                        .create());

        assertThat(refusal(answer)).isEmpty();
    }
}
