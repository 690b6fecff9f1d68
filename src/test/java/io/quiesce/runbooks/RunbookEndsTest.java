package io.quiesce.runbooks;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.runbooks.folder.Shipped;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests which path leads to which end of a runbook, and its steps. A run's outcome is the id of its end. */
class RunbookEndsTest {

    private static DryRun of(String runbook) {
        return new DryRun(Shipped.runbook(runbook))
                .sets("surveyServer", "mayBeStopped", true)
                .sets("sampleVirtualMachines", "drained", true)
                .sets("sampleFlush", "drained", true)
                .sets("countMasters", "quorumStays", true)
                .sets("reportNodeStates", "mayBeOff", false)
                .sets("selectNodes", "nodesLeft", true)
                .sets("switchOnNodes", "answerLimit", "PT10M")
                .sets("lookForNodes", "nodesUp", true)
                .sets("lookAtRabbitMq", "rabbitRuns", true)
                .sets("lookAtServices", "healthy", true)
                .sets("compareWithBefore", "differs", false);
    }

    private static DryRun started(DryRun run, String runbook) {
        return run.start(runbook, Map.of("cluster", "lab", "node", "one", "drainLimit", "PT30M", "masterCount", 2));
    }

    // ---- stop of a server

    private static DryRun stop(DryRun run) {
        return started(run, "open-vstorage-stop-server");
    }

    @Test
    void aServerIsOffOnceItHasGoneDown() {
        try (DryRun run = of("open-vstorage-stop-server")) {
            stop(run).answer("Task_ApprovePlan", "approve");

            assertThat(run.end()).isEqualTo("End_ServerIsOff");
            assertThat(run.steps()).contains("powerOffNodes server").doesNotContain("cleanUpRun");
        }
    }

    @Test
    void aServerThatIsNeededStaysOnAndNobodyIsAsked() {
        try (DryRun run = of("open-vstorage-stop-server")) {
            stop(run.sets("surveyServer", "mayBeStopped", false));

            keptOnline(run);
        }
    }

    @Test
    void aServerStaysOnUnlessEverythingAllowsItsPowerOff() {
        try (DryRun run = of("open-vstorage-stop-server")) {
            stop(run).answer("Task_ApprovePlan", "reject");
            keptOnline(run);

            run.sets("countMasters", "quorumStays", false);
            stop(run).answer("Task_ApprovePlan", "approve");
            keptOnline(run);

            run.sets("countMasters", "quorumStays", true).fail("selectNodes");
            stop(run).answer("Task_ApprovePlan", "approve").answer("Task_ResolveFailure", "skip");
            keptOnline(run);
        }
    }

    @Test
    void aServerThatWasAskedToGoOffAndIsSilentWasNotKeptOnline() {
        try (DryRun run = of("open-vstorage-stop-server")) {
            run.fail("waitUntilDown").sets("reportNodeStates", "mayBeOff", true);
            stop(run).answer("Task_ApprovePlan", "approve").answer("Task_ResolveFailure", "abandon");

            assertThat(run.end()).isEqualTo("End_ServerMayBeOff");
        }
    }

    private static void keptOnline(DryRun run) {
        assertThat(run.end()).isEqualTo("End_ServerWasKeptOnline");
        assertThat(run.steps()).endsWith("cleanUpRun", "reportNodeStates").doesNotContain("powerOffNodes server");
    }

    // ---- restart

    private static DryRun restart(DryRun run) {
        return started(run, "open-vstorage-restart");
    }

    @Test
    void anEnvironmentComesBackFromTheBackendUpwards() {
        try (DryRun run = of("open-vstorage-restart")) {
            restart(run).answer("Task_ApprovePlan", "approve");

            assertThat(run.end()).isEqualTo("End_EnvironmentIsBack");
            assertThat(run.steps().stream().filter(step -> step.startsWith("switchOnNodes")))
                    .containsExactly(
                            "switchOnNodes backends",
                            "switchOnNodes masters 0",
                            "switchOnNodes masters 1",
                            "switchOnNodes extras");
        }
    }

    @Test
    void aRestartSaysWhetherItWasRejectedOrAbandoned() {
        try (DryRun run = of("open-vstorage-restart")) {
            restart(run).answer("Task_ApprovePlan", "reject");
            assertThat(run.end()).isEqualTo("End_PlanWasRejected");

            run.fail("switchOnNodes");
            restart(run).answer("Task_ApprovePlan", "approve").answer("Task_ResolveFailure", "abandon");
            assertThat(run.end()).isEqualTo("End_RestartWasAbandoned");
        }
    }

    @Test
    void noVirtualMachineStartsAfterAnAbandonedCheckOfServices() {
        try (DryRun run = of("open-vstorage-restart")) {
            Map<String, Object> hopeless =
                    Map.of("healthy", false, "repairable", false, "worthWaiting", false, "nextLook", "PT1H");
            run.tell("lookAtServices", step -> step.setVariables(hopeless));
            restart(run).answer("Task_ApprovePlan", "approve").answer("Task_ResolveServices", "abandon");
            assertThat(run.end()).isEqualTo("End_RestartWasAbandoned");
            assertThat(run.steps()).doesNotContain("startVirtualMachines");
        }
    }

    @Test
    void anAbortLeavesEveryScope() {
        try (DryRun run = of("open-vstorage-restart")) {
            restart(run).abort();

            assertThat(run.end()).isEqualTo("End_RestartWasAborted");
        }
    }
}
