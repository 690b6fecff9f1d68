package io.quiesce.runbooks;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.runbooks.folder.Shipped;
import java.util.Map;
import org.camunda.bpm.engine.delegate.BpmnError;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Abandoning a phase ends the runbook there. No later phase of the diagram runs. */
class AbandonedPhaseTest {

    private final DryRun run = new DryRun(Shipped.runbook("open-vstorage-shutdown"));

    @AfterEach
    void close() {
        run.close();
    }

    private DryRun shutdown() {
        return run.sets("sampleVirtualMachines", "drained", true)
                .sets("sampleFlush", "drained", true)
                .sets("selectNodes", "nodesLeft", true)
                .start(
                        "open-vstorage-shutdown",
                        Map.of("cluster", "lab", "drainLimit", "PT30M", "masterCount", 3, "powerOffBackend", true));
    }

    @Test
    void aShutdownTakesTheExtrasThenEachMasterAndThenTheBackend() {
        shutdown().answer("Task_ApprovePlan", "approve");

        assertThat(run.end()).isEqualTo("End_EnvironmentIsOff");
        assertThat(run.steps().stream().filter(step -> step.startsWith("powerOffNodes")))
                .containsExactly(
                        "powerOffNodes extras",
                        "powerOffNodes masters 0",
                        "powerOffNodes masters 1",
                        "powerOffNodes masters 2",
                        "powerOffNodes backend");
    }

    @Test
    void noNodeGoesOffAfterAnAbandonedFlush() {
        shutdown().fail("beginFlush").answer("Task_ApprovePlan", "approve").answer("Task_ResolveFailure", "abandon");

        assertThat(run.end()).isEqualTo("End_ShutdownWasAbandoned");
        assertThat(run.steps()).noneMatch(step -> step.startsWith("powerOffNodes"));
        assertThat(run.variable("flushOutcome")).isEqualTo("abandoned");
        assertThat(run.steps()).endsWith("cleanUpRun", "reportNodeStates");
    }

    @Test
    void noMasterGoesOffAfterTheOneThatWasAbandoned() {
        shutdown()
                .tell("powerOffNodes", step -> {
                    if (Integer.valueOf(1).equals(step.getVariable("position"))) {
                        throw new BpmnError("StepFailed");
                    }
                })
                .answer("Task_ApprovePlan", "approve")
                .answer("Task_ResolveFailure", "abandon");

        assertThat(run.end()).isEqualTo("End_ShutdownWasAbandoned");
        assertThat(run.steps()).contains("powerOffNodes masters 1");
        assertThat(run.steps()).doesNotContain("powerOffNodes masters 2", "powerOffNodes backend");
    }
}
