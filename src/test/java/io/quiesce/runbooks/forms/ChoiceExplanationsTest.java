package io.quiesce.runbooks.forms;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ChoiceExplanationsTest {

    private static final List<String> NAMES = List.of("Put back", "Leave as is");

    @Test
    void givesEachChoiceItsSentences() {
        assertThat(ChoiceExplanations.of(
                        "**Put back** forces nothing. **Leave as is** changes nothing; it stays.", NAMES))
                .isEqualTo(new ChoiceExplanations(
                        Map.of("put back", "forces nothing.", "leave as is", "changes nothing; it stays."), ""));
    }

    @Test
    void givesTwoChoicesWhatIsSaidOfBoth() {
        assertThat(ChoiceExplanations.of("**Put back** and **Leave as is** end the run. All is kept.", NAMES)
                        .choices())
                .isEqualTo(Map.of("put back", "end the run. All is kept.", "leave as is", "end the run. All is kept."));
    }

    @Test
    void leavesTheRestOfTheText() {
        assertThat(ChoiceExplanations.of(
                                "Look first.\n\n**Put back** forces nothing.\n\nThen **leave as is**, or not.", NAMES)
                        .rest())
                .isEqualTo("Look first.\n\nThen **leave as is**, or not.");
    }

    @Test
    void leavesATextAloneOfWhichPartsMayBeHidden() {
        String text = "{{#if x}}**Put back** forces nothing.{{/if}}";

        assertThat(ChoiceExplanations.of(text, NAMES)).isEqualTo(new ChoiceExplanations(Map.of(), text));
    }
}
