package io.quiesce.stacks.vxvm.steps.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.basics.Json;
import io.quiesce.core.facts.PlannedAction;
import io.quiesce.stacks.vxvm.cluster.Fixtures.Cvm;
import io.quiesce.stacks.vxvm.plan.LeavePlan;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LeavePreflightResultTest {

    private final LeavePlan plan = Cvm.ofFour().plan();

    @Test
    void aPlanOfAnEarlierReleaseKeepsItsHashAndRebootsNothing() {
        String stored = Json.write(Map.of("plan", plan, "findings", List.of()));

        LeavePreflightResult leave = Json.read("a plan", stored, LeavePreflightResult.class);

        assertThat(leave.hash()).isEqualTo(plan.hash());
        assertThat(leave.actions()).isEqualTo(plan.actions());
    }

    @Test
    void aRebootHasAnotherHashAndJoinsAfterTheDrawnSteps() {
        LeavePreflightResult reboot = new LeavePreflightResult(plan, List.of(), true, LeaveRecord.EMPTY);
        List<PlannedAction> acts = reboot.actions();

        assertThat(reboot.hash()).isNotEqualTo(plan.hash());
        assertThat(acts.stream().dropWhile(act -> !"waitForRecovery".equals(act.step())))
                .extracting(PlannedAction::what)
                .containsExactly(
                        "wait until no recovery is in progress",
                        "join the cluster: VCS brings the group cvm online",
                        "bring the service group mnt_sg online",
                        "switch the service group app_sg back from vx1.lab",
                        "wait until no volume is resynchronising");
    }
}
