package io.quiesce.stacks.vxvm.steps.rejoin;

import static io.quiesce.run.step.FailureAssert.assertThatFailure;
import static io.quiesce.stacks.vxvm.steps.state.VxvmFailureReason.NOT_IN_INVENTORY;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;

import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.inventory.Inventory;
import io.quiesce.record.transcript.DecisionScope;
import io.quiesce.record.transcript.RunMemosInMemory;
import io.quiesce.run.lock.BmcsInMemory;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.ServicesForSteps;
import io.quiesce.run.step.StepContext;
import io.quiesce.run.step.StepServices;
import io.quiesce.stacks.vxvm.steps.leave.LeaveFailureRule;
import io.quiesce.stacks.vxvm.steps.state.LeaveProgress;
import io.quiesce.stacks.vxvm.steps.state.LeaveRecords;
import io.quiesce.stacks.vxvm.steps.state.NodeRounds;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SampleRecoveryTest {

    private static final String RUN = "run of vx";

    private final BmcsInMemory database = new BmcsInMemory();
    private final LeaveRecords records = new LeaveRecords(RunMemosInMemory.at(Clock.systemUTC()), database.leases());
    private final NodeRounds rounds = new NodeRounds(null, null, null, null, null, null, null, null, null, null);

    /** The application has restarted with another inventory while the run was watching a recovery. */
    @Test
    void theWatchCanBeAbandonedWhenTheClusterIsGone() {
        database.hold("vx");
        records.change(RUN, record -> record.withNode("vx3").withLeave(LeaveProgress.OUT));
        StepServices services = ServicesForSteps.of(database.leases(), new Inventory(List.of()), null, null);
        SampleRecovery step = new SampleRecovery(rounds, null, null);

        Outcome outcome = step.run(
                new StepContext(RUN, "work", "Task_Sample", "olga", Map.of(), 0, Instant.EPOCH, null, services));

        assertThatFailure(outcome).hasReason(NOT_IN_INVENTORY).mentions("vx");
        assertThatNoException()
                .isThrownBy(() -> new LeaveFailureRule(records)
                        .check(RUN, "abandon", new DecisionScope("sampleRecovery", Set.of())));
        assertThatExceptionOfType(RequestRefused.class)
                .isThrownBy(() -> new LeaveFailureRule(records)
                        .check(RUN, "abandon", new DecisionScope("verifyLeave", Set.of())));
    }
}
