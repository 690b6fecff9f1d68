package io.quiesce.steps;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.transcript.RecordedDecision;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class KeepDebtsTest {

    private static RecordedDecision decision(String task, String choice) {
        return new RecordedDecision(Instant.EPOCH, task, "olga", choice, "");
    }

    @Test
    void countsTheWaitsThatTwoPeopleHaveLeftOut() {
        assertThat(KeepDebts.waitsLeftOut(List.of(
                        decision("Task_ConfirmForce", "confirm"),
                        decision("Task_DecideLongWait", "proceed"),
                        decision("Task_DecideLongWait", "wait"),
                        decision("Task_ConfirmForce", "refuse"),
                        decision("Task_DecideLongWait", "proceed"),
                        decision("Task_ConfirmForce", "confirm"),
                        decision("Task_ResolveFailure", "skip"),
                        decision("Task_ResolveFailure", "skip"))))
                .isEqualTo(2);
    }

    /** The steps of a stack track their own debts. */
    @Test
    void aForcedFlushDoesNotCountAsASkippedWait() {
        assertThat(KeepDebts.waitsLeftOut(
                        List.of(decision("Task_ConfirmForce", "confirm"), decision("Task_DecideLongFlush", "proceed"))))
                .isZero();
    }
}
