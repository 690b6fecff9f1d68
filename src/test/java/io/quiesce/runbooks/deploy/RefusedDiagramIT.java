package io.quiesce.runbooks.deploy;

import static io.quiesce.runbooks.EngineRest.byFileName;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quiesce.inventory.Inventory;
import io.quiesce.runbooks.EngineRest;
import io.quiesce.runbooks.folder.Shipped;
import io.quiesce.runbooks.folder.ShippedFiles;
import io.quiesce.runbooks.refusals.DeploymentRefusedException;
import io.quiesce.runbooks.rules.model.Rule;
import io.quiesce.runbooks.rules.model.Violation;
import io.quiesce.support.InEngine;
import io.quiesce.support.OutputCapture;
import io.quiesce.support.Part;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.camunda.bpm.engine.IdentityService;
import org.camunda.bpm.engine.RepositoryService;
import org.camunda.bpm.engine.repository.DeploymentBuilder;
import org.camunda.bpm.engine.repository.ProcessDefinition;
import org.camunda.bpm.model.bpmn.instance.ExclusiveGateway;
import org.camunda.bpm.model.bpmn.instance.ServiceTask;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.web.server.LocalServerPort;

/** Every way of deploying refuses a runbook that breaks a rule, and the deployed version stays unchanged. */
@InEngine
@ExtendWith(OutputCapture.class)
@Tag(Part.STORIES)
class RefusedDiagramIT {

    private static final String RUNBOOK = "vxvm-assess-recovery";
    private static final String DIAGRAM = "processes/" + RUNBOOK + ".bpmn";

    @Autowired
    private ShippedStacks stacks;

    @Autowired
    private RemovedRunbooks removed;

    @Autowired
    RepositoryService repository;

    @Autowired
    RunbookDeployments deployments;

    @Autowired
    IdentityService identities;

    @LocalServerPort
    int port;

    private final Map<String, String> misspelled =
            Shipped.swapped(Shipped.runbook(RUNBOOK), DIAGRAM, "${assessRecovery}", "${assesRecovery}");

    private EngineRest rest;

    @BeforeEach
    void open() {
        rest = new EngineRest(port, identities);
    }

    @Test
    void throughJavaEachPlaceIsNamedAndTheActiveVersionStays() {
        ProcessDefinition before = active(RUNBOOK);
        Map<String, String> broken = Shipped.swapped(misspelled, DIAGRAM, " camunda:historyTimeToLive=\"P180D\"", "");

        assertThatThrownBy(() -> deployment(broken).deploy())
                .isInstanceOfSatisfying(
                        DeploymentRefusedException.class,
                        refused -> assertThat(refused.violations())
                                .extracting(Violation::rule)
                                .containsExactlyInAnyOrder(Rule.UNKNOWN_STEP, Rule.HISTORY_TIME_TO_LIVE))
                .hasMessageStartingWith("Deployment refused; the current version stays in use. 2 problems:")
                .hasMessageContaining(DIAGRAM
                        + ", Task_AssessRecovery [unknown-step]: There is no step named 'assesRecovery'."
                        + " Apply the template of a step to it.");

        assertThat(active(RUNBOOK).getId()).isEqualTo(before.getId());
        assertThat(repository.createDeploymentQuery().deploymentName("refused").count())
                .isZero();
    }

    @Test
    void overRestFilesThatAreNeitherSentNorShippedAreAnswered400() throws IOException {
        assertThat(rest.deploy("whole", byFileName(Shipped.runbook(RUNBOOK))).statusCode())
                .isEqualTo(200);
        JsonNode before = rest.get("process-definition/key/" + RUNBOOK);

        HttpResponse<String> answer = rest.deploy(
                "refused",
                Map.of(
                        RUNBOOK + ".bpmn",
                        Shipped.runbook(RUNBOOK)
                                .get(DIAGRAM)
                                .replace("\"watch-recovery\"", "\"our-phase\"")
                                .replace(RUNBOOK + "-start", "our-form")));

        assertThat(answer.statusCode()).isEqualTo(400);
        JsonNode body = new ObjectMapper().readTree(answer.body());
        assertThat(body.path("message").asText())
                .contains("[missing-process]: The process 'our-phase', which it calls, is not in this deployment."
                        + " Add the file our-phase.bpmn to the deployment, or correct the id.")
                .contains("[missing-form]: The form 'our-form' is not in this deployment.");
        assertThat(body.path("details").path(RUNBOOK + ".bpmn").path("errors").findValuesAsText("mainElementId"))
                .containsExactlyInAnyOrder("Call_WatchRecovery", "Start_AssessmentRequested");
        JsonNode active = rest.get("process-definition/key/" + RUNBOOK);
        assertThat(active.path("id").asText())
                .isNotEmpty()
                .isEqualTo(before.path("id").asText());
        rest.delete("deployment/" + active.path("deploymentId").asText() + "?cascade=true");
    }

    @Test
    void aDiagramOfAnyNameIsDeployedWithoutLoadingItsSchema() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String hint =
                    "xmlns:i=\"http://www.w3.org/2001/XMLSchema-instance\" i:schemaLocation=\"%s http://127.0.0.1:%d/x\" "
                            .formatted("http://www.omg.org/spec/BPMN/20100524/DI", server.getLocalPort());
            Map<String, String> files = byFileName(Shipped.runbook(RUNBOOK));
            String diagram = String.valueOf(files.remove(RUNBOOK + ".bpmn"))
                    .replace("\"" + RUNBOOK + "\"", "\"" + RUNBOOK + "-night\"")
                    .replace("<bpmn:definitions ", "<bpmn:definitions " + hint);
            files.put("Night.BPMN", diagram);

            HttpResponse<String> answer = rest.deploy("night", files);

            assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
            assertThat(new ObjectMapper().readTree(answer.body()).path("deployedProcessDefinitions"))
                    .anySatisfy(definition ->
                            assertThat(definition.path("key").asText()).isEqualTo(RUNBOOK + "-night"));
            server.setSoTimeout(1);
            assertThatThrownBy(server::accept).isInstanceOf(SocketTimeoutException.class);
        }
        repository.deleteDeployment(active(RUNBOOK + "-night").getDeploymentId(), true);
    }

    @Test
    void aDeploymentForATenantIsRefused() {
        assertThatThrownBy(() ->
                        deployment(Shipped.runbook(RUNBOOK)).tenantId("acme").deploy())
                .hasMessageContaining(
                        "[tenant-given]: It is for the tenant 'acme', and nobody could start its runbooks."
                                + " Leave 'Tenant ID' empty.");
    }

    @Test
    void whatTheEngineRefusesIsToldTogetherWithWhatRulesRefuse() {
        Map<String, String> broken = Shipped.redrawn(
                Shipped.swapped(Shipped.runbook(RUNBOOK), DIAGRAM, " camunda:historyTimeToLive=\"P180D\"", ""),
                DIAGRAM,
                diagram -> {
                    ServiceTask lock = diagram.getModelElementById("Task_TakeLease");
                    lock.builder().exclusiveGateway("Gateway_Whither").endEvent("End_Here");
                    diagram.<ExclusiveGateway>getModelElementById("Gateway_Whither")
                            .builder()
                            .endEvent("End_There");
                });

        assertThatThrownBy(() -> deployment(broken).deploy())
                .hasMessageContaining("[history-time-to-live]")
                .hasMessageContaining("Gateway_Whither [refused-by-engine]: The engine cannot run it: ");
    }

    @Test
    void overRestAStartFormGetsTheClustersOfTheInventory() throws IOException {
        Map<String, String> files = byFileName(Shipped.swapped(
                Shipped.runbook("open-vstorage-shutdown"),
                "processes/open-vstorage-shutdown.bpmn",
                "name=\"Open vStorage: shut down environment\"",
                "name=\"Shut everything down\""));

        HttpResponse<String> answer = rest.deploy("whole", files);

        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        JsonNode active = rest.get("process-definition/key/open-vstorage-shutdown");
        assertThat(active.path("name").asText()).isEqualTo("Shut everything down");
        String deployment = "deployment/" + active.path("deploymentId").asText();
        String form = "";
        for (JsonNode resource : rest.get(deployment + "/resources")) {
            if (resource.path("name").asText().equals("open-vstorage-shutdown-start.form")) {
                String data = deployment + "/resources/" + resource.path("id").asText() + "/data";
                form = rest.text(data);
            }
        }
        assertThat(form).contains("\"value\":\"test-ovs\"");
        assertThat(rest.delete(deployment + "?cascade=true").statusCode()).isEqualTo(204);
    }

    @Test
    void atTheStartOnlyTheRefusedRunbookKeepsItsLastVersion(@TempDir Path folder, CapturedOutput log)
            throws IOException {
        ProcessDefinition before = active(RUNBOOK);
        String rejoin = "processes/vxvm-rejoin.bpmn";
        write(folder, misspelled);
        String name = "name=\"Veritas: bring a node back\"";
        write(folder, Shipped.swapped(Shipped.runbook("vxvm-rejoin"), rejoin, name, "name=\"Bring it back\""));

        ShippedFiles files = new ShippedFiles(folder.resolve("processes"), folder.resolve("forms"));
        FolderRefusals folderRefusals = new FolderRefusals();
        Inventory none = new Inventory(List.of());
        WatchedFolder noFolder = new WatchedFolder("", files, deployments, folderRefusals, none, removed);
        new RunbookDeployer(files, noFolder, deployments, folderRefusals, none, stacks).deployAll();

        assertThat(active(RUNBOOK).getId()).isEqualTo(before.getId());
        assertThat(active("vxvm-rejoin").getName()).isEqualTo("Bring it back");
        assertThat(log).contains("The runbook " + RUNBOOK, "Task_AssessRecovery [unknown-step]");
        repository.deleteDeployment(active("vxvm-rejoin").getDeploymentId(), true);
    }

    private static void write(Path folder, Map<String, String> resources) throws IOException {
        for (Map.Entry<String, String> resource : resources.entrySet()) {
            Path file = folder.resolve(resource.getKey());
            Files.createDirectories(file.getParent());
            Files.writeString(file, resource.getValue());
        }
    }

    private ProcessDefinition active(String runbook) {
        return repository
                .createProcessDefinitionQuery()
                .processDefinitionKey(runbook)
                .latestVersion()
                .singleResult();
    }

    private DeploymentBuilder deployment(Map<String, String> resources) {
        DeploymentBuilder deployment = repository.createDeployment().name("refused");
        resources.forEach(deployment::addString);
        return deployment;
    }
}
