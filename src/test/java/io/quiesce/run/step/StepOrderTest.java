package io.quiesce.run.step;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class StepOrderTest {

    private static final StepCatalogue CATALOGUE = StepCatalogue.scan("io.quiesce.**.steps");

    @Test
    void everyStepNamedInAnOrderExists() {
        assertThat(CATALOGUE.all())
                .filteredOn(step -> !stepsNamedIn(step.order()).isEmpty())
                .isNotEmpty()
                .allSatisfy(
                        step -> assertThat(CATALOGUE.names()).as(step.bean()).containsAll(stepsNamedIn(step.order())));
    }

    @Test
    void doneWhenNamesAVariableThatTheStepSets() {
        assertThat(CATALOGUE.all())
                .filteredOn(step -> step.order().doneWhen().isPresent())
                .isNotEmpty()
                .allSatisfy(step -> assertThat(step.sets())
                        .containsKeys(step.order().done(true).keySet().toArray(String[]::new)));
    }

    @Test
    void aLeadingExclamationMarkNegatesDoneWhen() {
        // the step declares doneWhen = "!nodesLeft"
        StepOrder order = CATALOGUE.find("selectNodes").orElseThrow().order();

        assertThat(order.done(true)).isEqualTo(Map.of("nodesLeft", "false"));
    }

    private static Set<String> stepsNamedIn(StepOrder order) {
        Set<String> steps = new TreeSet<>();
        order.needs().forEach(steps::addAll);
        steps.removeIf(need -> need.startsWith(StepOrder.FORCE));
        steps.addAll(order.followedBy());
        steps.addAll(order.undoes());
        return steps;
    }
}
