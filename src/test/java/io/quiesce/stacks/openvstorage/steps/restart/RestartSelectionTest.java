package io.quiesce.stacks.openvstorage.steps.restart;

import static io.quiesce.run.step.FailureAssert.assertThatRefusal;
import static io.quiesce.steps.support.StepFailureReason.NO_NODE_SELECTED;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.Target;
import io.quiesce.stacks.openvstorage.plan.RestartPlan;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestartSelectionTest {

    private static final RestartPlan PLAN = new RestartPlan(
            "ovs", "run-1", List.of("b1", "b2"), List.of("m3", "m1"), List.of(), List.of("e2"), List.of(), List.of());

    @Test
    void aGroupIsAllOfItsNodes() {
        assertThat(RestartSelection.select(PLAN, "backends", "")).containsExactly(at("b1"), at("b2"));
    }

    @Test
    void aMasterIsTakenByItsPlaceInTheOrderOfThePlan() {
        assertThat(RestartSelection.select(PLAN, "masters", "0")).containsExactly(at("m3"));
        assertThat(RestartSelection.select(PLAN, "masters", "1")).containsExactly(at("m1"));
    }

    @Test
    void aGroupWithoutNodesIsAFact() {
        assertThat(RestartSelection.select(PLAN, "extras", "")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"all, ''", "'', ''", "masters, ''", "masters, 2", "masters, -1", "masters, all"})
    void nothingSelectedNeverMeansAll(String group, String position) {
        assertThatRefusal(() -> RestartSelection.select(PLAN, group, position)).hasReason(NO_NODE_SELECTED);
    }

    private static Target at(String node) {
        return new Target("ovs", node);
    }
}
