package io.quiesce.runs;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.runs.LeftOut.Treatment;
import org.junit.jupiter.api.Test;

class LeftOutTest {

    @Test
    void classifiesAnswersAsLeftOutForcedOrAccepted() {
        assertThat(Treatment.of("Task_ConfirmForce", "confirm", "proceed", null))
                .contains(Treatment.leftOut);
        assertThat(Treatment.of("Task_ConfirmForce", "confirm", "destroy", null))
                .contains(Treatment.forced);
        assertThat(Treatment.of("Task_ResolveFailure", "skip", "retry", "Task_ResolveFailure"))
                .contains(Treatment.leftOut);
        assertThat(Treatment.of("Task_ReviewDifferences", "accept", null, null)).contains(Treatment.accepted);
    }

    @Test
    void aRequestForForceCountsOnlyOnceConfirmed() {
        assertThat(Treatment.of("Task_ResolveFailure", "skip", "retry", "Task_ConfirmForce"))
                .as("a second person has the last word")
                .isEmpty();
        assertThat(Treatment.of("Task_ConfirmForce", "confirm", "skip", null)).contains(Treatment.leftOut);
        assertThat(Treatment.of("Task_ConfirmForce", "refuse", "proceed", null)).isEmpty();
        assertThat(Treatment.of("Task_DecideLongFlush", "proceed", "wait", null))
                .as("it has to be confirmed")
                .isEmpty();
    }

    @Test
    void answersToCustomTasksLeaveNothingOut() {
        assertThat(Treatment.of("Task_OfAnEditor", "accept", null, null))
                .as("of goods, say")
                .isEmpty();
        assertThat(Treatment.of("Task_OfAnEditor", "confirm", null, null)).isEmpty();
    }
}
