package io.quiesce.runbooks.rules.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class DeploymentFaultTest {

    @Test
    void isOneIfTheSameThingIsMissedInSeveralPlaces() {
        List<DeploymentFault> faults = DeploymentFault.groupByCause(
                List.of(missed("a.bpmn", "Task_1"), missed("a.bpmn", "Task_2"), missed("b.bpmn", "Task_3")));

        assertThat(faults)
                .extracting(DeploymentFault::sentence)
                .containsExactly(
                        "a.bpmn, Task_1, Task_2; b.bpmn, Task_3 [missing-form]: The form 'x' is not there. Add it.");
    }

    @Test
    void areTwoIfTwoThingsAreWrongAtOneElement() {
        Violation other =
                new Violation("a.bpmn", "Task_1", Rule.UNKNOWN_STEP, "There is no step named 'y'.", "Correct it.");

        assertThat(DeploymentFault.groupByCause(List.of(missed("a.bpmn", "Task_1"), other)))
                .hasSize(2);
    }

    @Test
    void namesOnlyTheFileIfItIsAboutAllOfIt() {
        Violation unreadable =
                new Violation("a.bpmn", "", Rule.UNREADABLE_FILE, "This is no diagram.", "Save it again.");

        assertThat(DeploymentFault.groupByCause(List.of(unreadable)))
                .extracting(DeploymentFault::sentence)
                .containsExactly("a.bpmn [unreadable-file]: This is no diagram. Save it again.");
    }

    private static Violation missed(String file, String element) {
        return new Violation(file, element, Rule.MISSING_FORM, "The form 'x' is not there.", "Add it.");
    }
}
