package io.quiesce.run.step;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quiesce.core.facts.NodeScope;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StepCatalogueTest {

    private static final StepCatalogue CATALOGUE = StepCatalogue.scan("io.quiesce.run");
    private static final StepDescription SHEEP = CATALOGUE.find("countSheep").orElseThrow();

    @Test
    void findsAStepByTheNameThatADiagramCallsItBy() {
        assertThat(SHEEP.name()).isEqualTo("Count sheep");
        assertThat(SHEEP.version()).isEqualTo(3);
        assertThat(SHEEP.changes()).isEqualTo(NodeScope.CLUSTER);
        assertThat(SHEEP.sets()).isEqualTo(Map.of("sheep", "how many there are"));
        assertThat(SHEEP.destructive()).isTrue();
        assertThat(SHEEP.raisesStepFailed()).isTrue();
    }

    @Test
    void knowsNothingOfAClassThatIsNotDescribed() {
        assertThat(CATALOGUE.find("toldSteps")).isEmpty();
        assertThat(CATALOGUE.names()).containsExactly("countSheep");
    }

    @Test
    void keepsTheInputsInTheOrderOfTheDescription() {
        assertThat(SHEEP.inputs())
                .extracting(StepInput::name)
                .containsExactly("meadow", "within", "if", "tail", "pens");
        assertThat(SHEEP.input("within"))
                .get()
                .satisfies(input -> assertThat(input.defaultValue()).isEqualTo("PT1M"));
        assertThat(SHEEP.input("wolf")).isEmpty();
    }

    @Test
    void saysWhyAValueIsRefused() {
        assertThat(refusal("within", "5 minutes"))
                .contains("'within' is not an ISO-8601 duration such as PT30M: '5 minutes'");
        assertThat(refusal("if", "maybe")).contains("'if' is not one of the choices: 'maybe' (black, white)");
        assertThat(refusal("tail", "long")).contains("'tail' is not a colour: 'long'");
        assertThat(refusal("pens", "-1")).contains("'pens' is not a whole number: '-1'");
        assertThat(refusal("meadow", "north;south"))
                .contains(
                        "'meadow' is not 'all', 'node', a role, or names of nodes separated by commas: 'north;south'");
    }

    @ParameterizedTest
    @CsvSource({"within, PT1H30M", "within, P1DT5S", "if, black", "tail, red", "pens, 12", "meadow, 'north, south'"})
    void acceptsWhatIsWellFormed(String input, String value) {
        assertThat(refusal(input, value)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"P", "PT", "P1DT", "1M", "PT1.5M", "P1Y", "PT5"})
    void refusesDurationsThatTheJdkCannotRead(String wrong) {
        assertThat(refusal("within", wrong)).isPresent();
    }

    @Test
    void onlyARequiredValueMustNotBeEmpty() {
        assertThat(refusal("meadow", " ")).contains("'meadow' must not be empty");
        assertThat(refusal("tail", "")).isEmpty();
    }

    @Test
    void anExpressionIsLeftToTheEngineButInTextAndForNodes() {
        assertThat(refusal("within", "${limit}")).isEmpty();
        assertThat(refusal("if", "#{colour}")).isEmpty();
        assertThat(refusal("within", "PT${minutes}M")).isPresent();
        assertThat(refusal("tail", "${colour}")).isPresent();
        assertThat(refusal("meadow", "${meadow}")).isPresent();
    }

    @Test
    void aDefaultMustBeAValueThatItWouldAccept() {
        assertThatThrownBy(() -> input("within", InputKind.DURATION, "PT[0-9]M", "PT1H"))
                .hasMessageContaining("the default of the input 'within'");
    }

    @Test
    void onlyAChoiceHasChoices() {
        assertThatThrownBy(() -> input("if", InputKind.CHOICE, "", ""))
                .hasMessage("the input 'if' is a CHOICE and has 0 choices");
        assertThatThrownBy(() -> input("if", InputKind.TEXT, "", "", "a"))
                .hasMessage("the input 'if' is a TEXT and has 1 choices");
    }

    private static StepInput input(String name, InputKind kind, String pattern, String initial, String... choices) {
        return new StepInput(
                name, "", "", kind, "", false, false, pattern, "is wrong", initial, List.of(choices), false);
    }

    private static Optional<String> refusal(String input, String value) {
        return SHEEP.input(input).orElseThrow().refusal(value);
    }

    @Described(
            name = "Count sheep",
            version = 3,
            text = "Counts.",
            inputs = {
                @Described.Input(
                        name = "meadow",
                        label = "Meadow",
                        text = "Where.",
                        kind = InputKind.NODES,
                        required = true),
                @Described.Input(
                        name = "within",
                        label = "Within",
                        text = "How long.",
                        kind = InputKind.DURATION,
                        defaultValue = "PT1M"),
                @Described.Input(
                        name = "if",
                        label = "If",
                        text = "Which.",
                        kind = InputKind.CHOICE,
                        choices = {"black", "white"}),
                @Described.Input(
                        name = "tail",
                        label = "Tail",
                        text = "Of what colour.",
                        kind = InputKind.TEXT,
                        pattern = "red|blue",
                        message = "is not a colour"),
                @Described.Input(name = "pens", label = "Pens", text = "How many.", kind = InputKind.NUMBER)
            },
            sets = @Described.Sets(name = "sheep", text = "how many there are"),
            changes = NodeScope.CLUSTER)
    static final class CountSheep {}
}
