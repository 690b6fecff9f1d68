package io.quiesce.runbooks;

import static io.quiesce.runbooks.EngineRest.byFileName;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quiesce.core.command.ScriptedCommandRunner;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.runbooks.folder.Shipped;
import io.quiesce.support.InEngine;
import io.quiesce.support.Part;
import io.quiesce.support.Runs;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.Map;
import org.camunda.bpm.engine.IdentityService;
import org.camunda.bpm.engine.TaskService;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.camunda.bpm.model.bpmn.builder.ProcessBuilder;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;

/**
 * Deploys, starts, shows and aborts a runbook for a stack that Quiesce knows only by its name in the inventory. {@code
 * test-plain} has p1 and a gateway p2.
 */
@InEngine
@Tag(Part.STORIES)
class PlainStackIT {

    private static final String FORM = """
            {"type": "default", "id": "plain-look-start", "schemaVersion": 16, "components": [
             {"type": "select", "key": "cluster", "id": "Field_Cluster", "label": "Cluster", "values": [{"label": "x", "value": "x"}],
              "properties": {"quiesce": "clusters"}},
             {"type": "textfield", "key": "reason", "id": "Field_Reason", "label": "Reason", "validate": {"maxLength": 200}},
             {"type": "textfield", "key": "ticket", "id": "Field_Ticket", "label": "Ticket", "validate": {"maxLength": 40}}]}""";

    private static final String TASK_FORM = """
            {"type": "default", "id": "plain-read", "schemaVersion": 16, "components": [
             {"type": "text", "id": "Text_Read", "text": "Read what the nodes say."}]}""";

    @Autowired
    Runs runs;

    @Autowired
    TaskService tasks;

    @Autowired
    IdentityService identities;

    @Autowired
    ScriptedCommandRunner nodes;

    @Autowired
    ClusterLocks locks;

    @LocalServerPort
    int port;

    private EngineRest rest;

    @BeforeEach
    void deploy() throws IOException {
        rest = new EngineRest(port, identities);
        nodes.when("uptime --plain").prints("up\n");
        nodes.when("true").prints("");
        assertThat(rest.deploy("plain", files()).body()).contains("\"plain-look\"");
    }

    private static Map<String, String> files() {
        ProcessBuilder process = process();
        process.eventSubProcess("EventSubProcess_Abort")
                .startEvent("Start_AbortRequested")
                .message("Abort")
                .serviceTask("Task_CleanUp")
                .camundaAsyncBefore()
                .camundaDelegateExpression("${cleanUpRun}")
                .serviceTask("Task_ReportNodeStates")
                .camundaAsyncBefore()
                .camundaDelegateExpression("${reportNodeStates}")
                .endEvent("End_LookWasAborted");
        return files(process);
    }

    private static Map<String, String> files(ProcessBuilder process) {
        return Map.of("plain-look.bpmn", diagram(process), "plain-look-start.form", FORM, "plain-read.form", TASK_FORM);
    }

    private static ProcessBuilder process() {
        return Bpmn.createExecutableProcess("plain-look")
                .name("Look at a plain cluster")
                .camundaHistoryTimeToLiveString("P180D");
    }

    private static String diagram(ProcessBuilder process) {
        return Bpmn.convertToString(process.startEvent("Start_LookRequested")
                .camundaFormRef("plain-look-start")
                .camundaFormRefBinding("deployment")
                .serviceTask("Task_TakeLease")
                .camundaDelegateExpression("${takeLease}")
                .serviceTask("Task_Look")
                .camundaAsyncBefore()
                .camundaDelegateExpression("${runCommand}")
                .camundaInputParameter("nodes", "gateway")
                .camundaInputParameter("command", "uptime --plain")
                .userTask("Task_ReadIt")
                .camundaFormRef("plain-read")
                .camundaFormRefBinding("deployment")
                .camundaCandidateGroups("operator")
                .endEvent("End_Looked")
                .moveToActivity("Task_Look")
                .boundaryEvent("Boundary_LookFailed")
                .error("StepFailed")
                .endEvent("End_LookFailed")
                .done());
    }

    private String started() throws IOException {
        JsonNode run = start("test-plain", "ticket");
        runs.awaitTask(run.path("id").asText(), "Task_ReadIt");
        return run.path("id").asText();
    }

    private JsonNode start(String cluster, String further) throws IOException {
        String variables =
                "{\"variables\": {\"cluster\": {\"value\": \"%s\"}, \"reason\": {\"value\": \"a look\"}, \"%s\": {\"value\": \"T-1\"}}}"
                        .formatted(cluster, further);
        return rest.post("/engine-rest/process-definition/key/plain-look/start", variables);
    }

    private JsonNode live(String run) throws IOException {
        return new ObjectMapper().readTree(rest.page("/runs/" + run + "/live"));
    }

    private void awaitOver(String run) {
        runs.awaitOver(run);
        await().atMost(Runs.PATIENCE)
                .until(() -> locks.findByCluster("test-plain").isEmpty());
    }

    @Test
    void runsWithTheStepsThatAllStacksShare() throws IOException {
        assertThat(rest.get("process-definition/key/plain-look/deployed-start-form")
                        .findValuesAsText("value"))
                .containsExactly("test-plain");

        int earlier = nodes.asked().size();
        String run = started();
        assertThat(rest.page("/runs/" + run)).contains("Look at a plain cluster", "test-plain", "a look");
        tasks.complete(runs.awaitTask(run, "Task_ReadIt").getId());

        awaitOver(run);
        assertThat(nodes.asked().stream().skip(earlier))
                .filteredOn(asked -> asked.line().equals("uptime --plain"))
                .extracting(asked -> asked.target().toString())
                .containsExactly("test-plain/p2");
    }

    @Test
    void isAborted() throws IOException {
        String run = started();

        rest.post("/runs/" + run + "/abort", "{\"reason\": \"enough\"}");

        awaitOver(run);
        assertThat(rest.page("/runs/" + run + "/record.html")).contains("The run was aborted by adam: enough");
    }

    @Test
    void isAbortedThoughItsDiagramDrawsNoAbort() throws IOException {
        rest.deploy("plain without an abort", files(process()));
        String run = started();
        assertThat(live(run).path("noAbort").isNull()).isTrue();

        rest.post("/runs/" + run + "/abort", "{\"reason\": \"enough\"}");

        awaitOver(run);
        JsonNode over = live(run);
        assertThat(over.at("/run/outcome").asText()).isEqualTo("Aborted");
        assertThat(over.at("/run/ending").asText()).isEqualTo("Aborted by adam: enough");
        assertThat(over.path("notes").findValuesAsText("text"))
                .contains("The run was aborted by adam: enough", "p1 is up", "p2 is up")
                .noneMatch(note -> note.startsWith("The run was deleted"));
        assertThat(rest.page("/runs?outcome=Aborted")).contains("/runs/" + run);
        assertThat(rest.page("/runs?outcome=End_Looked")).doesNotContain("/runs/" + run);
        assertThat(rest.post("/runs/" + run + "/abort", "{\"reason\": \"again\"}")
                        .toString())
                .contains("This run has already ended");
    }

    @Test
    void keepsItsRecordWhenItsDeploymentIsDeleted() throws IOException {
        String deployment = rest.get("process-definition/key/plain-look")
                .path("deploymentId")
                .asText();
        String run = started();
        tasks.complete(runs.awaitTask(run, "Task_ReadIt").getId());
        awaitOver(run);

        assertThat(rest.delete("deployment/" + deployment + "?cascade=false").statusCode())
                .isEqualTo(204);

        assertThat(rest.page("/runs/" + run + "/record.json"))
                .contains("a look", "The diagram of plain-look:", " was deleted with its deployment.");
    }

    @Test
    void takesAFurtherVariableOnlyIfItsStartFormAsksForIt() throws IOException {
        assertThat(start("test-plain", "tickte").toString())
                .contains("The runbook 'plain-look' does not know the variable 'tickte'");
    }

    @Test
    void mayBeBuiltOfTemplatesAloneOnceTheirFieldsAreFilledIn() throws IOException {
        Map<String, String> files = byFileName(TemplateRunbook.files("plain-of-templates"));
        Map<String, String> unfilled =
                Shipped.swapped(files, "plain-of-templates.bpmn", "sourceExpression=\"test ! -e /run/busy\" ", "");

        assertThat(rest.deploy("templates", unfilled))
                .satisfies(refused -> assertThat(refused.statusCode()).isEqualTo(400))
                .satisfies(refused -> assertThat(refused.body()).contains("Call_Wait"));
        HttpResponse<String> taken = rest.deploy("templates", files);

        assertThat(taken.statusCode()).as(taken.body()).isEqualTo(200);
        rest.delete("deployment/"
                + new ObjectMapper().readTree(taken.body()).path("id").asText() + "?cascade=true");
    }

    @Test
    void isNotForAClusterOfAnotherStack() throws IOException {
        assertThat(start("test-ovs", "ticket").toString())
                .contains(
                        "The cluster 'test-ovs' runs open-vstorage, and the runbook 'plain-look' is not for that stack.");
    }
}
