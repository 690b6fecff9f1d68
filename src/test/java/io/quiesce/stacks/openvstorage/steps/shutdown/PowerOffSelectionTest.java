package io.quiesce.stacks.openvstorage.steps.shutdown;

import static io.quiesce.run.step.FailureAssert.assertThatRefusal;
import static io.quiesce.steps.support.StepFailureReason.NO_NODE_SELECTED;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.stacks.openvstorage.plan.NodeToPowerOff;
import io.quiesce.stacks.openvstorage.plan.ShutdownPlan;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PowerOffSelectionTest {

    private static final NodeToPowerOff M1 = new NodeToPowerOff("m1", "id-m1");
    private static final NodeToPowerOff M2 = new NodeToPowerOff("m2", "id-m2");
    private static final NodeToPowerOff E1 = new NodeToPowerOff("e1", "id-e1");
    private static final ShutdownPlan PLAN = new ShutdownPlan(
            "c1",
            "",
            List.of(),
            List.of(),
            List.of(),
            List.of(E1),
            List.of(M2, M1),
            List.of(),
            List.of(),
            Map.of(),
            List.of());

    @Test
    void selectsAllExtras() {
        assertThat(PowerOffSelection.select(PLAN, "extras", "")).containsExactly(E1);
    }

    @Test
    void selectsOneMasterByItsPlaceInThePlan() {
        assertThat(PowerOffSelection.select(PLAN, "masters", "0")).containsExactly(M2);
        assertThat(PowerOffSelection.select(PLAN, "masters", "1")).containsExactly(M1);
    }

    @Test
    void takesAPlanWithoutBackendsAsAFact() {
        assertThat(PowerOffSelection.select(PLAN, "backend", "")).isEmpty();
    }

    @Test
    void neverReadsNothingAsAll() {
        refuses("", "", "''");
        refuses("everything", "", "'everything'");
        refuses("masters", "", "''");
        refuses("masters", "all", "'all'");
    }

    /** The group is a process variable, which others can overwrite. */
    @Test
    void aPlanOfOneServerIsForThatServerWhateverGroupIsAskedFor() {
        ShutdownPlan one = new ShutdownPlan(
                "c1",
                "m1",
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(M1),
                List.of(),
                List.of(),
                Map.of(),
                List.of());

        for (String group : List.of("server", "extras", "backend", "masters", "")) {
            assertThat(PowerOffSelection.select(one, group, "7")).as(group).containsExactly(M1);
        }
    }

    @Test
    void refusesAPlanOfOneServerThatHasNoneToPowerOff() {
        ShutdownPlan none = new ShutdownPlan(
                "c1", "b1", List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), Map.of(),
                List.of());

        assertThatRefusal(() -> PowerOffSelection.select(none, "server", ""))
                .hasReason(NO_NODE_SELECTED)
                .mentions("b1", "0");
    }

    @Test
    void refusesAPlaceThatThePlanDoesNotHave() {
        refuses("masters", "2", "2 masters");
        refuses("masters", "-1", "2 masters");
    }

    private static void refuses(String group, String position, String value) {
        assertThatRefusal(() -> PowerOffSelection.select(PLAN, group, position))
                .hasReason(NO_NODE_SELECTED)
                .mentions(value);
    }
}
