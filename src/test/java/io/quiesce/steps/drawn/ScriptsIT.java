package io.quiesce.steps.drawn;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.core.command.ScriptCall;
import io.quiesce.core.command.ScriptedCommandRunner.Asked;
import io.quiesce.run.plan.Plans;
import io.quiesce.steps.Drawing;
import io.quiesce.steps.planning.DrawnRuns;
import io.quiesce.support.InEngine;
import io.quiesce.support.Part;
import io.quiesce.web.evidence.Evidence;
import io.quiesce.web.evidence.ExportedInput;
import java.util.List;
import org.apache.commons.codec.digest.DigestUtils;
import org.camunda.bpm.engine.RepositoryService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;

/** A script on its way from the deployment through the plan to the node and the record. */
@InEngine
@Tag(Part.STORIES)
class ScriptsIT {

    private static final String LIBRARY = "say() { echo \"$1\"; }\n";

    @Autowired
    ApplicationContext beans;

    @Autowired
    JdbcClient jdbc;

    private DrawnRuns run;

    @BeforeEach
    void connect() {
        run = new DrawnRuns(beans);
        run.files.put("ask.sh", "# Names the pool.\r\n# uses: lib.sh\r\nsay data\r\n");
        run.files.put("stop.sh", "# Stops the pool.\n# uses: lib.sh\nsay \"$1\"\n");
        run.files.put("lib.sh", LIBRARY);
    }

    @AfterEach
    void giveBack() {
        run.close();
    }

    @Test
    void runsTheTextThatWasApprovedAndRecordsItOnce() {
        run.nodes
                .when("scripts/db/ask.sh")
                .prints("data\n")
                .when("p1", "scripts/db/ask.sh")
                .exits(69, "", "no key");
        run.nodes.when("scripts/db/stop.sh .*").prints("");
        Drawing runbook = new Drawing("scripted")
                .lock()
                .call(
                        "run-command",
                        "nodes",
                        "all",
                        "atOnce",
                        "any",
                        "acts",
                        "no",
                        "command",
                        "scripts/db/ask.sh",
                        "keepAs",
                        "pool")
                .survey()
                .approval()
                .branch(
                        "${pool == 'data'}",
                        then -> then.call(
                                "run-command",
                                "nodes",
                                "all",
                                "command",
                                "scripts/db/stop.sh {{pool}}",
                                "before",
                                "",
                                "keepAs",
                                ""),
                        otherwise -> {})
                .call("wait-until", "nodes", "all", "ask", "first", "command", "scripts/db/ask.sh");

        run.start(runbook);
        run.awaitTask("Task_ApprovePlan");
        JsonNode plan = beans.getBean(Plans.class)
                .find(run.id())
                .orElseThrow()
                .document()
                .view()
                .orElseThrow()
                .whole();
        beans.getBean(RepositoryService.class)
                .createDeployment()
                .addString("test.bpmn", runbook.text())
                .addString("stop.sh", "a later version")
                .deploy();
        run.answer("Task_ApprovePlan", "approve");
        run.awaitEnd();

        JsonNode planned = plan.at("/steps/1/drawn/script");
        assertThat(planned.path("sentence").asText()).isEqualTo("Stops the pool.");
        assertThat(plan.path("scripts").fieldNames())
                .toIterable()
                .containsExactly("scripts/db/ask.sh", "scripts/db/lib.sh", "scripts/db/stop.sh");
        assertThat(sent("scripts/db/ask.sh"))
                .extracting(asked -> asked.target().node())
                .containsExactly("p1", "p2", "p2");
        assertThat(sent("scripts/db/stop.sh 'data'")).hasSize(2).allSatisfy(asked -> {
            ScriptCall call = asked.command().script().orElseThrow();
            assertThat(call.script().sha256()).isEqualTo(planned.path("sha256").asText());
            assertThat(call.environment())
                    .containsEntry("QUIESCE_NODE", asked.target().node())
                    .containsEntry("QUIESCE_CLUSTER", "test-plain")
                    .containsEntry("QUIESCE_RUN", run.id())
                    .containsEntry("QUIESCE_SKIPPED", "");
            assertThat(call.environment().get("QUIESCE_NODES")).matches("p1 \\S+.*\np2 \\S+ gateway");
        });
        assertRecorded(planned.path("sha256").asText());
    }

    private void assertRecorded(String sha256) {
        Evidence evidence = beans.getBean(Evidence.class);
        List<Long> numbers = jdbc.sql(
                        "select no from command where root_id = ? and sentence = 'Stops the pool.' and input = ''")
                .param(run.id())
                .query(Long.class)
                .list();

        assertThat(numbers).hasSize(2);
        assertThat(evidence.input(run.id(), numbers.get(0)))
                .map(DigestUtils::sha256Hex)
                .contains(sha256);
        assertThat(evidence.inputs(run.id()))
                .hasSize(2)
                .allSatisfy(input -> assertThat(input.text()).contains(LIBRARY))
                .extracting(ExportedInput::sha256)
                .contains(sha256);
    }

    private List<Asked> sent(String line) {
        return run.nodes.asked().stream()
                .filter(asked -> asked.line().equals(line))
                .toList();
    }
}
