package io.quiesce.runbooks.questions;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.runbooks.forms.FormChoice;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class OfferedChoicesTest {

    private static final Choices DRAWN = Choices.of(
            "Task_Decide",
            Map.of("choices", "wait,destroy", "commentFor", "destroy", "forceful", "destroy", "cost", "It is lost."));

    private static List<OfferedChoice> offered(Optional<Choices> drawn, FormChoice... said) {
        return new OfferedChoices(drawn, List.of(said)).all();
    }

    @Test
    void takeLabelsFromTheFormAndRequirementsFromTheDiagram() {
        assertThat(offered(
                        Optional.of(DRAWN),
                        new FormChoice("destroy", "Force off", "Disks are kept."),
                        new FormChoice("wait", "Wait", "")))
                .containsExactly(
                        new OfferedChoice("destroy", "Force off", "Disks are kept.", true, true),
                        new OfferedChoice("wait", "Wait", "", false, false));
    }

    @Test
    void areThoseOfTheDiagramWhereThereIsNoForm() {
        assertThat(offered(Optional.of(DRAWN)))
                .containsExactly(
                        new OfferedChoice("wait", "wait", "", false, false),
                        new OfferedChoice("destroy", "destroy", "It is lost.", true, true));
    }

    @Test
    void omitFormChoicesThatTheDiagramDoesNotAllow() {
        assertThat(offered(Optional.of(DRAWN), new FormChoice("explode", "Explode", "")))
                .extracting(OfferedChoice::value)
                .containsExactly("wait", "destroy");
    }

    @Test
    void areThoseOfTheFormWhereTheDiagramNamesNone() {
        assertThat(offered(Optional.empty(), new FormChoice("yes", "Yes", "It goes on.")))
                .containsExactly(new OfferedChoice("yes", "Yes", "It goes on.", false, false));
    }
}
