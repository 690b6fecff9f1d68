package io.quiesce.vxvm.steps.recovery;

import static io.quiesce.execution.api.FailureAssert.assertThatFailure;
import static io.quiesce.vxvm.steps.state.VxvmFailureReason.NOT_IN_INVENTORY;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;

import io.quiesce.execution.api.Outcome;
import io.quiesce.execution.api.ServicesForSteps;
import io.quiesce.execution.api.StepContext;
import io.quiesce.execution.api.StepServices;
import io.quiesce.inventory.Inventory;
import io.quiesce.lease.ControllersInMemory;
import io.quiesce.refusal.RequestRefused;
import io.quiesce.transcript.RunMemosInMemory;
import io.quiesce.transcript.decisions.DecisionScope;
import io.quiesce.vxvm.steps.leave.LeaveFailureRule;
import io.quiesce.vxvm.steps.state.LeaveProgress;
import io.quiesce.vxvm.steps.state.LeaveRecords;
import io.quiesce.vxvm.steps.state.LeaveSteps;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SampleRecoveryTest {

    private static final String RUN = "run of vx";

    private final ControllersInMemory database = new ControllersInMemory();
    private final LeaveRecords records = new LeaveRecords(RunMemosInMemory.at(Clock.systemUTC()), database.leases());
    private final LeaveSteps steps = new LeaveSteps(null, null, null, null, null, null, null);

    /** The application has restarted with another inventory while the run was watching a recovery. */
    @Test
    void theWatchCanBeAbandonedWhenTheClusterIsGone() {
        database.hold("vx");
        records.change(RUN, record -> record.withNode("vx3").withLeave(LeaveProgress.OUT));
        StepServices services = ServicesForSteps.of(database.leases(), new Inventory(List.of()), null, null);
        SampleRecovery step = new SampleRecovery(steps, null, null);

        Outcome outcome = step.run(
                new StepContext(RUN, "work", "Task_Sample", "olga", Map.of(), 0, Instant.EPOCH, null, services));

        assertThatFailure(outcome).hasReason(NOT_IN_INVENTORY).mentions("vx");
        assertThatNoException().isThrownBy(() -> new LeaveFailureRule(records)
                .check(RUN, "abandon", new DecisionScope("sampleRecovery", Set.of())));
        assertThatExceptionOfType(RequestRefused.class).isThrownBy(() -> new LeaveFailureRule(records)
                .check(RUN, "abandon", new DecisionScope("verifyLeave", Set.of())));
    }
}
