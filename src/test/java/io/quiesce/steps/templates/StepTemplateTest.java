package io.quiesce.steps.templates;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.core.facts.NodeScope;
import io.quiesce.run.step.Absence;
import io.quiesce.run.step.InputCheck;
import io.quiesce.run.step.InputKind;
import io.quiesce.run.step.StepDescription;
import io.quiesce.run.step.StepInput;
import io.quiesce.run.step.StepOrder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class StepTemplateTest {

    static final StepTemplate COUNT_SHEEP = new StepTemplate(step(), Category.SHARED);

    @Test
    void aTemplateFixesTheBeanAndItsTransaction() {
        JsonNode template = COUNT_SHEEP.tree();

        assertThat(template.path("id").asText()).isEqualTo("io.quiesce.steps.countSheep");
        assertThat(template.at("/elementType/value").asText()).isEqualTo("bpmn:ServiceTask");
        assertThat(template.at("/properties/0/type").asText()).isEqualTo("Hidden");
        assertThat(template.at("/properties/0/value").asText()).isEqualTo("${countSheep}");
        assertThat(template.at("/properties/0/binding/name").asText()).isEqualTo("camunda:delegateExpression");
        assertThat(template.at("/properties/1/type").asText()).isEqualTo("Hidden");
        assertThat(template.at("/properties/1/value").asText()).isEqualTo("true");
        assertThat(template.at("/properties/1/binding/name").asText()).isEqualTo("camunda:asyncBefore");
    }

    @Test
    void onlyTakingTheLeaseIsNotAsynchronous() {
        assertThat(Templates.STEPS.all())
                .filteredOn(step -> !new StepTemplate(step, Category.SHARED)
                        .tree()
                        .toString()
                        .contains("camunda:asyncBefore"))
                .extracting(StepDescription::bean)
                .containsExactly("takeLease");
    }

    @Test
    void aVariableIsNoField() {
        assertThat(COUNT_SHEEP.tree().findValuesAsText("label"))
                .containsExactly("Sheep", "How many", "Which", "Timeout");
    }

    @Test
    void fieldsAreOfTheKindsThatCamunda7Has() {
        assertThat(Templates.STEPS.all())
                .allSatisfy(step -> assertThat(
                                new StepTemplate(step, Category.SHARED).tree().findValuesAsText("type"))
                        .isSubsetOf(
                                "Hidden",
                                "property",
                                "String",
                                "Text",
                                "Dropdown",
                                "camunda:inputParameter",
                                "camunda:property"));
    }

    @Test
    void aFieldRefusesWhatTheCheckRefuses() {
        JsonNode within = field("within");
        Pattern pattern =
                Pattern.compile(within.at("/constraints/pattern/value").asText());

        assertThat(pattern.matcher("PT5M").find()).isTrue();
        assertThat(pattern.matcher("${limit}").find()).isTrue();
        assertThat(pattern.matcher("in PT5M or so").find()).isFalse();
        assertThat(within.at("/constraints/pattern/message").asText())
                .isEqualTo("The value is not an ISO-8601 duration such as PT30M");
        assertThat(field("count").at("/constraints/notEmpty").asBoolean()).isTrue();
    }

    @Test
    void aChoiceOffersTheVariableThatItIsHandedOnFrom() {
        assertThat(field("which").path("choices").findValuesAsText("value"))
                .containsExactly("${colour}", "black", "white");
    }

    @Test
    void aStepThatActsSaysSo() {
        assertThat(COUNT_SHEEP.tree().path("description").asText())
                .isEqualTo(
                        "Counts. It changes hosts: Lock cluster must come before it on every path. Raises StepFailed,"
                                + " which a boundary event has to catch. Sets sheep.");
    }

    private static JsonNode field(String name) {
        for (JsonNode property : COUNT_SHEEP.tree().path("properties")) {
            if (property.at("/binding/name").asText().equals(name)) {
                return property;
            }
        }
        throw new AssertionError("there is no field " + name);
    }

    private static StepDescription step() {
        return new StepDescription(
                "countSheep",
                1,
                "Count sheep",
                "Counts.",
                List.of("sleep"),
                false,
                List.of(
                        input("since", InputKind.TEXT, "Since", true, "", "", List.of()),
                        input("count", InputKind.NUMBER, "How many", false, "[0-9]+", "", List.of()),
                        input("which", InputKind.CHOICE, "Which", false, "", "${colour}", List.of("black", "white")),
                        input("within", InputKind.DURATION, "Timeout", false, "PT[0-9]+M", "PT5M", List.of())),
                new InputCheck.Nothing(),
                Map.of("sheep", "how many"),
                NodeScope.CLUSTER,
                true,
                false,
                Absence.SKIPPED_ELSEWHERE,
                new StepOrder(
                        false,
                        Optional.empty(),
                        List.of(),
                        Set.of(),
                        Set.of(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty()));
    }

    private static StepInput input(
            String name,
            InputKind kind,
            String label,
            boolean variable,
            String pattern,
            String defaultValue,
            List<String> choices) {
        return new StepInput(
                name,
                label,
                "",
                kind,
                "Sheep",
                name.equals("count"),
                variable,
                pattern,
                "is not an ISO-8601 duration such as PT30M",
                defaultValue,
                choices,
                false);
    }
}
