package io.quiesce.runs;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.runs.LeftOut.Way;
import org.junit.jupiter.api.Test;

class LeftOutTest {

    @Test
    void onlyAnswersThatGoOnWithoutTheRestLeaveSomethingOut() {
        assertThat(Way.of("Task_ConfirmForce", "confirm", "proceed", null)).contains(Way.leftOut);
        assertThat(Way.of("Task_ConfirmForce", "confirm", "destroy", null)).contains(Way.forced);
        assertThat(Way.of("Task_ResolveFailure", "skip", "retry", "Task_ResolveFailure"))
                .contains(Way.leftOut);
        assertThat(Way.of("Task_ReviewDifferences", "accept", null, null)).contains(Way.accepted);

        assertThat(Way.of("Task_ResolveFailure", "skip", "retry", "Task_ConfirmForce"))
                .as("a second person has the last word")
                .isEmpty();
        assertThat(Way.of("Task_ConfirmForce", "confirm", "skip", null)).contains(Way.leftOut);
        assertThat(Way.of("Task_ConfirmForce", "refuse", "proceed", null)).isEmpty();
        assertThat(Way.of("Task_DecideLongFlush", "proceed", "wait", null))
                .as("it has to be confirmed")
                .isEmpty();
        assertThat(Way.of("Task_OfAnEditor", "accept", null, null))
                .as("of goods, say")
                .isEmpty();
        assertThat(Way.of("Task_OfAnEditor", "confirm", null, null)).isEmpty();
    }
}
