package io.quiesce.runbooks.questions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;

class ChoicesTest {

    private final Choices drawn = Choices.of("Task_X", Map.of("choices", "wait,abandon", "commentFor", "abandon"));

    @Test
    void readsWhatADiagramSays() {
        Map<String, String> properties = Map.of(
                "choices", "wait, destroy,abandon", "commentFor", "destroy", "forceful", "destroy", "cost", "much");
        Choices choices = Choices.of("Task_X", properties);

        assertThat(choices.allowed()).containsExactly("wait", "destroy", "abandon");
        assertThat(choices.needComment()).containsExactly("destroy");
        assertThat(choices.forceful()).containsExactly("destroy");
        assertThat(choices.cost()).isEqualTo("much");
    }

    @Test
    void refusesATaskWithoutChoices() {
        assertThatThrownBy(() -> Choices.of("Task_X", Map.of("choices", " , ")))
                .hasMessageContaining("Task_X has no choices");
    }

    @Test
    void refusesToRequireACommentForAnUnknownChoice() {
        assertThatThrownBy(() -> Choices.of("Task_X", Map.of("choices", "wait", "commentFor", "destroy")))
                .hasMessageContaining("[destroy]");
    }

    @Test
    void takeAnAnswerThatTheDiagramAllows() {
        assertThat(drawn.refusal("Ask", "wait", "")).isEmpty();
        assertThat(drawn.refusal("Ask", "abandon", "too late")).isEmpty();
    }

    @Test
    void refuseAnyOtherAnswerAndSayWhy() {
        assertThat(drawn.refusal("Ask", "abandon", "")).get().asString().endsWith("needs a comment that says why.");
        assertThat(drawn.refusal("Ask", "", "")).contains("The task 'Ask' needs a decision: one of wait, abandon.");
        assertThat(drawn.refusal("Ask", "x".repeat(70), "")).get().asString().contains("xxx…' is unknown");
    }
}
