package io.quiesce.stacks.openvstorage.steps.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.run.plan.PlanChange;
import io.quiesce.run.plan.PlanChanges;
import io.quiesce.run.plan.WholePlan;
import io.quiesce.stacks.openvstorage.plan.RestartPlan;
import java.util.List;
import org.junit.jupiter.api.Test;

class RestartForLaterTest {

    private static WholePlan restart(String shutdown, String... masters) {
        RestartPlan plan = new RestartPlan(
                "ovs", shutdown, List.of(), List.of(masters), List.of(), List.of(), List.of(), List.of());
        return new WholePlan(new RestartPreflightResult(plan, List.of()), List.of());
    }

    @Test
    void onlyALaterShutdownMayChangeTheOrderOfTheMasters() {
        WholePlan agreed = restart("first", "m1", "m2");

        assertThat(PlanChanges.beyond(agreed, restart("second", "m2", "m1"))).isEmpty();
        assertThat(PlanChanges.beyond(agreed, restart("first", "m2", "m1"))).isNotEmpty();
    }

    @Test
    void aFurtherNodeNeedsANewApproval() {
        assertThat(PlanChanges.beyond(restart("first", "m1"), restart("second", "m1", "m2")))
                .extracting(PlanChange::where)
                .containsExactly("m2");
    }
}
