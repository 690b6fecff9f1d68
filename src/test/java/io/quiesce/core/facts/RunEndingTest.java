package io.quiesce.core.facts;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunEndingTest {

    @ParameterizedTest
    @CsvSource({
        "End_PlanWasRejected, Rejected",
        "End_PlanNotApproved, Rejected",
        "End_LeaveWasAbandoned, Abandoned",
        "End_ShutdownAborted, Aborted",
        ", Aborted",
        "Missed, Missed",
        "PlanBlocked, Blocked",
        "End_NodeHasLeftNotCleanly, Failed"
    })
    void namesTheCause(String outcome, String label) {
        assertThat(RunEnding.label(outcome)).isEqualTo(label);
    }
}
