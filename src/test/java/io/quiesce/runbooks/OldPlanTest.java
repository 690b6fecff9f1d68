package io.quiesce.runbooks;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.runbooks.folder.Shipped;
import java.util.Map;
import org.camunda.bpm.engine.delegate.BpmnError;
import org.camunda.bpm.engine.delegate.JavaDelegate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A plan that was old when it was approved, and has changed since, is shown again before anything is done. */
class OldPlanTest {

    private static DryRun of(String runbook) {
        return new DryRun(Shipped.runbook(runbook))
                .sets("surveyServer", "mayBeStopped", true)
                .fail("renewOldPlan")
                .start(runbook, Map.of("cluster", "lab", "node", "one", "drainLimit", "PT30M", "masterCount", 1));
    }

    @ParameterizedTest
    @CsvSource({
        "open-vstorage-shutdown, askVirtualMachinesToStop",
        "open-vstorage-stop-server, askVirtualMachinesToStop",
        "open-vstorage-restart, switchOnNodes",
        "vxvm-clean-leave, haltServiceGroups",
        "vxvm-rejoin, switchOnHosts"
    })
    void isShownAgainBeforeAnythingIsDone(String runbook, String firstAct) {
        try (DryRun run = of(runbook)) {
            run.answer("Task_ApprovePlan", "approve");

            assertThat(run.tasks()).containsExactly("Task_ApprovePlan");
            assertThat(run.steps()).endsWith("renewOldPlan").noneMatch(step -> step.startsWith(firstAct));

            run.tell("renewOldPlan", step -> {}).fail(firstAct).answer("Task_ApprovePlan", "approve");

            assertThat(run.steps()).anyMatch(step -> step.startsWith(firstAct));
        }
    }

    @Test
    void aServerThatIsNeededMeanwhileStaysOnAndNobodyIsAskedAgain() {
        JavaDelegate needed = step -> {
            step.setVariable("mayBeStopped", false);
            throw new BpmnError("StepFailed", "the plan has changed");
        };
        try (DryRun run = of("open-vstorage-stop-server")
                .tell("renewOldPlan", needed)
                .sets("reportNodeStates", "mayBeOff", false)) {
            run.answer("Task_ApprovePlan", "approve");

            assertThat(run.end()).isEqualTo("End_ServerWasKeptOnline");
        }
    }
}
