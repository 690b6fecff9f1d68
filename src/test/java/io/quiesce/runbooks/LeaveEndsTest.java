package io.quiesce.runbooks;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.runbooks.folder.Shipped;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests which path leads to which end of a leave, and whether the node was asked to leave on that path. */
class LeaveEndsTest {

    private final DryRun run = new DryRun(Shipped.runbook("vxvm-clean-leave"))
            .sets("sampleOpenVolumes", "drained", true)
            .sets("sampleRecovery", "drained", true)
            .sets("verifyLeave", "leftCleanly", true);

    @AfterEach
    void close() {
        run.close();
    }

    private DryRun surveyed() {
        return run.start("vxvm-clean-leave", Map.of("cluster", "lab", "node", "one", "drainLimit", "PT30M"));
    }

    private DryRun approved() {
        return surveyed().answer("Task_ApprovePlan", "approve");
    }

    @Test
    void aNodeThatProvesItHasLeftCleanly() {
        approved();

        assertThat(run.end()).isEqualTo("End_NodeHasLeftCleanly");
        assertThat(run.steps())
                .containsSubsequence(
                        "haltServiceGroups",
                        "unmountFileSystems",
                        "proveVolumesClosed",
                        "handOverMaster",
                        "waitUntilNodeMayLeave",
                        "leaveCluster",
                        "verifyLeave")
                .doesNotContain("sampleRecovery");
    }

    @Test
    void aLeaveThatNobodyCouldProveIsNotClean() {
        run.fail("leaveCluster");

        approved().answer("Task_ResolveFailure", "skip");

        assertThat(run.end()).isEqualTo("End_NodeHasLeftNotCleanly");
        assertThat(run.steps()).endsWith("sampleRecovery");
    }

    @Test
    void whatWasTakenIsOfferedBackAfterAnAbandonedHandOver() {
        run.fail("handOverMaster");
        approved().answer("Task_ResolveFailure", "abandon").answer("Task_DecidePutBack", "put-back");
        assertThat(run.end()).isEqualTo("End_LeaveWasAbandoned");
        assertThat(run.steps()).contains("bringGroupsBack").doesNotContain("waitUntilNodeMayLeave", "leaveCluster");
    }

    @Test
    void whatWasTakenIsOfferedBackAfterAnAbandonedLeave() {
        run.fail("leaveCluster");
        approved().answer("Task_ResolveFailure", "abandon").answer("Task_DecidePutBack", "leave-as-is");
        assertThat(run.end()).isEqualTo("End_LeaveWasAbandoned");
        assertThat(run.steps()).endsWith("listWhatWasTaken").doesNotContain("verifyLeave");
    }

    @Test
    void aRejectedPlanTakesNothing() {
        surveyed().answer("Task_ApprovePlan", "reject");

        assertThat(run.end()).isEqualTo("End_PlanWasRejected");
        assertThat(run.steps()).containsExactly("takeLease", "surveyMember");
    }

    @Test
    void anAbortReachesThePhasesOfThePreparation() {
        run.tell("sampleOpenVolumes", step -> step.setVariables(Map.of("drained", false, "nextSample", "PT1M")));

        approved().abort();

        assertThat(run.end()).isEqualTo("End_LeaveWasAborted");
        assertThat(run.steps()).endsWith("cleanUpRun", "reportNodeStates").doesNotContain("leaveCluster");
    }
}
