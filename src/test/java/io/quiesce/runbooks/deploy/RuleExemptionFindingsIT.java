package io.quiesce.runbooks.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.facts.Finding;
import io.quiesce.runbooks.Sketch;
import io.quiesce.support.InEngine;
import io.quiesce.support.Part;
import io.quiesce.support.Runs;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.camunda.bpm.engine.RuntimeService;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

@InEngine
@Tag(Part.STORIES)
class RuleExemptionFindingsIT {

    @Autowired
    Runs runs;

    @Autowired
    RuntimeService runtime;

    @Autowired
    DiagramFindings diagrams;

    @Test
    void areToldToWhoeverApprovesThePlanOfARun() throws IOException {
        Sketch sketch = Sketch.of(Files.readString(Path.of("src/test/resources/engine/decide.bpmn20.xml")));
        sketch.annotate(sketch.byId("Task_Decide"), "Exception to endless-wait: the night shift looks every hour");
        String run = runs.start(
                Bpmn.readModelFromStream(new ByteArrayInputStream(sketch.text().getBytes(StandardCharsets.UTF_8))),
                "decide");

        assertThat(diagrams.findByRun(run))
                .containsExactly(Finding.needsConsent(
                        "Decide long drain",
                        DiagramCode.RULE_EXCEPTION,
                        "endless-wait",
                        "the night shift looks every hour"));
        runtime.deleteProcessInstance(run, "the test is over");
    }
}
