package io.quiesce.stacks.vxvm.steps.rejoin;

import static io.quiesce.run.step.FailureAssert.assertThatFailure;
import static io.quiesce.stacks.vxvm.steps.state.VxvmFailureReason.NOT_IN_INVENTORY;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;

import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.record.transcript.DecisionScope;
import io.quiesce.run.lock.BmcsInMemory;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.RunsInMemory;
import io.quiesce.stacks.vxvm.steps.leave.LeaveFailureRule;
import io.quiesce.stacks.vxvm.steps.state.LeaveProgress;
import io.quiesce.stacks.vxvm.steps.state.LeaveRecords;
import io.quiesce.stacks.vxvm.steps.state.NodeRounds;
import java.time.Clock;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SampleRecoveryTest {

    private static final String RUN = "run of vx";

    private final BmcsInMemory database = new BmcsInMemory();
    private final LeaveRecords records = new LeaveRecords(database.memos(Clock.systemUTC()));
    private final NodeRounds rounds = new NodeRounds(null, null, null, null, null);

    /** The application has restarted with another inventory while the run was watching a recovery. */
    @Test
    void theWatchCanBeAbandonedWhenTheClusterIsGone() {
        database.hold("vx");
        Run run = RunsInMemory.of(RUN, null, RunsInMemory.sources(database, Clock.systemUTC()));
        LeaveRecords.change(run, "vx3", record -> record.withLeave(LeaveProgress.OUT));

        SampleRecovery step = new SampleRecovery(rounds, null, null);

        Outcome outcome = step.run(run);

        assertThatFailure(outcome).hasReason(NOT_IN_INVENTORY).mentions("vx");
        assertThatNoException()
                .isThrownBy(() -> new LeaveFailureRule(records)
                        .check(RUN, "abandon", new DecisionScope("sampleRecovery", Set.of())));
        assertThatExceptionOfType(RequestRefused.class)
                .isThrownBy(() -> new LeaveFailureRule(records)
                        .check(RUN, "abandon", new DecisionScope("verifyLeave", Set.of())));
    }
}
