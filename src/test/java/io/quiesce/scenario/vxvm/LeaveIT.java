package io.quiesce.scenario.vxvm;

import static io.quiesce.scenario.ShownFindings.ANY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.scenario.Run;
import io.quiesce.scenario.ShownFindings;
import io.quiesce.vxvm.plan.LeaveCode;
import io.quiesce.vxvm.plan.OpenVolumeCode;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node leaves a VxVM cluster cleanly, proved from both sides, and comes back with all that was taken from it. */
@Tag("matrix")
class LeaveIT extends VxScenarioIT {

    @Tag("ci")
    @Test
    void aSlaveLeavesAndComesBackWithItsGroupsAndApplications() {
        Run leave = leaving("vx-3");

        assertEnd(leave, "End_NodeHasLeftCleanly");
        assertThat(happened("left cluster")).containsExactly("vx-3");
        assertThat(happened("application stopped")).contains("collector");
        assertThat(hosts.effects("forced unmount")).isEmpty();
        assertThat(hosts.effects("resync begun")).isEmpty();
        assertThat(hosts.off()).isEmpty();
        assertThat(notes(leave)).anySatisfy(note -> assertThat(note).contains("all 5 volumes of 3 shared disk groups"));

        Run rejoin = rejoining("vx-3");

        assertEnd(rejoin, "End_NodeIsBack");
        assertThat(happened("joined cluster")).containsExactly("vx-3");
        assertThat(happened("application started")).contains("collector");
        assertThat(happened("group online").toString()).contains("oradb", "ora_mnt", "web_mnt");
        assertThat(notes(rejoin)).anySatisfy(note -> assertThat(note)
                .contains("vx-3 has back what was taken from it", "service group oradb", "collector"));
    }

    @Test
    void theQuestionOfALongDrainClosesWhenTheProcessLetsGo() {
        hosts.fault("vx-4", "process-holder", Map.of("target", "/oradata", "command", "rman", "user", "oracle"));
        Run leave = leaving("vx-4", Map.of("drainLimit", "PT2S"));

        awaitHolder(leave, "rman");
        leave.decide("operator", "Task_DecideLongDrain", "wait");
        hosts.mend("vx-4", "process-holder");

        await().atMost(Duration.ofSeconds(60)).until(() -> leave.tasks().isEmpty());
        assertEnd(leave, "End_NodeHasLeftCleanly");
        assertThat(hosts.effects("forced unmount")).isEmpty();
    }

    @Test
    void aDrainThatNeverEndsIsAbandonedAndTheGroupsGoBack() {
        hosts.fault("vx-3", "process-holder", Map.of("target", "/oradata", "command", "rman", "user", "oracle"));
        Run leave = leaving("vx-3", Map.of("drainLimit", "PT2S"));

        leave.decide("operator", "Task_DecideLongDrain", "abandon");
        assertThat(leave.shown("Task_DecidePutBack", "taken").toString()).contains("oradb", "collector");
        leave.decide("operator", "Task_DecidePutBack", "put-back");

        assertEnd(leave, "End_LeaveWasAbandoned");
        assertThat(notes(leave)).anySatisfy(note -> assertThat(note)
                .contains("vx-3 has not left; taken from it so far", "service group oradb", "collector"));
        assertThat(hosts.effects("left cluster")).isEmpty();
        assertThat(hosts.effects("leave begun")).isEmpty();
        assertThat(happened("application started")).contains("collector");
    }

    @Test
    void aProcessIsCutOffOnlyIfASecondPersonAgrees() {
        hosts.fault("vx-4", "process-holder", Map.of("target", "/oradata", "command", "rman", "user", "oracle"));
        Run leave = leaving("vx-4", Map.of("drainLimit", "PT2S"));
        goOnAnyway(leave, "rman");
        leave.decide("approver", "Task_ConfirmForce", "refuse");
        assertThat(hosts.effects("forced unmount")).isEmpty();
        goOnAnyway(leave, "rman");

        leave.decide("approver", "Task_ConfirmForce", "confirm");

        leave.end();
        assertThat(hosts.effects("forced unmount")).isNotEmpty();
    }

    @Tag("ci")
    @Test
    void nothingIsTouchedIfThePlanIsRejected() {
        Run leave = start(LEAVE, of("vx-3"));
        assertThat(leave.shown("Task_ApprovePlan", "planView").toString())
                .contains("You accept this", "(oracle, user oracle)");
        // the run stops oracle and collectord itself
        ShownFindings.of(leave)
                .assertLacks(OpenVolumeCode.USED_BY_PROGRAMS)
                .assertHas(LeaveCode.GAB_PORTS_STAY_OPEN, ANY);

        leave.decide("operator", "Task_ApprovePlan", "reject");

        assertEnd(leave, "End_PlanWasRejected");
        assertThat(hosts.effects()).isEmpty();
    }
}
