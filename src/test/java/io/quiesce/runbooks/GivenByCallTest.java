package io.quiesce.runbooks;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.run.execution.CallActivityInputs;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.junit.jupiter.api.Test;

class GivenByCallTest {

    @Test
    void aCallThatHandsNothingOverGivesNoText() {
        String runbook = Bpmn.convertToString(Bpmn.createExecutableProcess("runbook")
                .startEvent()
                .callActivity()
                .calledElement("phase")
                .endEvent()
                .done());
        String phase = Bpmn.convertToString(Bpmn.createExecutableProcess("phase")
                .startEvent()
                .serviceTask()
                .camundaDelegateExpression("${runCommand}")
                .endEvent()
                .done());
        Map<String, String> given = new TreeMap<>();

        try (DryRun run = new DryRun(Map.of("runbook.bpmn", runbook, "phase.bpmn", phase))) {
            run.tell("runCommand", step -> given.putAll(CallActivityInputs.read(step, Set.of("cost"))))
                    .start("runbook", Map.of());
        }

        assertThat(given).containsOnlyKeys("call", "callLabel");
    }
}
