package io.quiesce.web;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.record.audit.AuditEntry;
import io.quiesce.record.audit.AuditInMemory;
import io.quiesce.record.audit.AuditKind;
import io.quiesce.support.InEngine;
import io.quiesce.support.Part;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import org.camunda.bpm.engine.HistoryService;
import org.camunda.bpm.engine.RepositoryService;
import org.camunda.bpm.engine.TaskService;
import org.camunda.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.jdbc.core.simple.JdbcClient;

/** An administrator tries each way in which the engine deletes history, on a finished run with one phase. */
@InEngine
@Tag(Part.STORIES)
class DeletedHistoryIT extends WithPages {

    /** So long that the engine leaves the version out of the definition's id. */
    private static final String RUNBOOK = "a-runbook-whose-history-somebody-deletes";

    private static final String PHASE = "deleted-phase";

    private String deployment = "";
    private String run = "";

    @BeforeEach
    void finishARun() {
        person("adam", "administrator");
        person("olga", "operator");
        BpmnModelInstance phase =
                Bpmn.createExecutableProcess(PHASE).startEvent().endEvent().done();
        BpmnModelInstance runbook = Bpmn.createExecutableProcess(RUNBOOK)
                .name("Shut down things")
                .startEvent()
                .callActivity()
                .name("Stop applications")
                .calledElement(PHASE)
                .userTask()
                .endEvent()
                .done();
        deployment = bean(RepositoryService.class)
                .createDeployment()
                .addModelInstance("test.bpmn", runbook)
                .addModelInstance("phase.bpmn", phase)
                .deploy()
                .getId();
        identities().setAuthentication("adam", List.of("administrator"));
        try {
            run = runtime()
                    .startProcessInstanceByKey(RUNBOOK, "ovs-lab", Map.of("reason", "a new rack"))
                    .getId();
        } finally {
            identities().clearAuthentication();
        }
        TaskService tasks = bean(TaskService.class);
        tasks.complete(
                tasks.createTaskQuery().processInstanceId(run).singleResult().getId());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    DELETE | process-instance/RUN                    |
                    DELETE | process-instance/RUN?failIfNotExists=false |
                    DELETE | process-instance/PHASE                  |
                    DELETE | process-instance/RUN/variable-instances |
                    DELETE | variable-instance/VARIABLE              |
                    POST   | process-instance/delete                 | {"historicProcessInstanceIds": ["RUN"]}
                    POST   | process-instance/delete                 | {"historicProcessInstanceQuery": {"processInstanceId": "RUN"}}
                    POST   | process-instance/set-removal-time       | {"historicProcessInstanceIds": ["RUN"], "calculatedRemovalTime": true}
                    POST   | cleanup?immediatelyDue=true             | {}
                    """)
    void aDeletionOfHistoryIsRefusedAndTheRecordStays(String method, String path, String body) {
        JsonNode before = record().path("run");
        String variable = history()
                .createHistoricVariableInstanceQuery()
                .processInstanceId(run)
                .variableName("reason")
                .singleResult()
                .getId();
        String filled = path.replace("RUN", run).replace("PHASE", phase()).replace("VARIABLE", variable);

        HttpResponse<String> refused = rest(method, "history/" + filled, body == null ? "" : body.replace("RUN", run));

        assertThat(refused.statusCode()).as(refused.body()).isEqualTo(403);
        assertThat(refused.body()).contains("quiesce.runs.keep-for");
        assertThat(record().at("/run/run")).isEqualTo(before.path("run"));
        assertThat(record().at("/run/instances")).hasSize(2);
    }

    @Test
    void theEnginesOwnCleanUpIsOff() {
        assertThat(bean(ProcessEngineConfigurationImpl.class).isHistoryCleanupEnabled())
                .isFalse();
    }

    @Test
    void aRunThatWentWithItsDeploymentIsNamedAsDeleted() {
        assertThat(rest("DELETE", "deployment/" + deployment + "?cascade=true", "")
                        .statusCode())
                .isEqualTo(204);

        assertThatTheRunIsNamedAsDeleted();
    }

    @Test
    void aPhaseDoesNotPassForItsDeletedRun() {
        deleteDefinition(RUNBOOK);

        assertThatTheRunIsNamedAsDeleted();
    }

    @Test
    void theRecordNamesAPhaseThatWentWithItsDefinition() {
        deleteDefinition(PHASE);

        assertThat(record().path("missing")).singleElement().asString().contains(PHASE, "by adam");
        assertThat(get("olga", "/runs/" + run).body()).contains("The history of the phase " + PHASE);
        assertThat(get("olga", "/runs/" + run + "/record.html").body()).contains(">The history of the phase " + PHASE);
    }

    @Test
    void theRecordNamesAPhaseThatWasDeletedUnderAnEarlierRelease() {
        execute("delete from ACT_HI_PROCINST where ID_ = ?", phase());

        assertThat(record().path("missing")).singleElement().asString().contains("Stop applications");
    }

    @Test
    void theRecordSaysWhyItsRunbookHasNeitherNameNorVersion() {
        assertThat(rest("DELETE", "deployment/" + deployment, "").statusCode()).isEqualTo(204);

        assertThat(record().at("/run/run/runbook/deploymentDeleted").asBoolean())
                .isTrue();
        assertThat(List.of("", "/record.html"))
                .allSatisfy(
                        page -> assertThat(get("olga", "/runs/" + run + page).body())
                                .contains("<dd>unknown</dd>", "It was deleted, and the name, version and diagram"));
        assertThat(get("olga", "/runs").body()).contains("deployment deleted");
        assertThat(get("olga", "/runs.csv").body()).contains(run + "," + RUNBOOK + ",,");
    }

    private void assertThatTheRunIsNamedAsDeleted() {
        for (String page : List.of("", "/record.json", "/record.html")) {
            HttpResponse<String> gone = get("olga", "/runs/" + run + page);
            assertThat(gone.statusCode()).isEqualTo(404);
            assertThat(gone.body()).contains(RUNBOOK, "ovs-lab", "was deleted", "by adam at");
        }
        assertThat(AuditInMemory.entries(bean(JdbcClient.class), AuditKind.HISTORY_DELETED))
                .filteredOn(entry -> entry.runId().equals(run))
                .extracting(AuditEntry::person)
                .containsExactly("adam");
    }

    private void deleteDefinition(String key) {
        String id = bean(RepositoryService.class)
                .createProcessDefinitionQuery()
                .deploymentId(deployment)
                .processDefinitionKey(key)
                .singleResult()
                .getId();
        assertThat(rest("DELETE", "process-definition/" + id + "?cascade=true", "")
                        .statusCode())
                .isEqualTo(200);
    }

    private HttpResponse<String> rest(String method, String path, String body) {
        return send(request("adam", "/engine-rest/" + path)
                .header("Content-Type", "application/json")
                .method(method, BodyPublishers.ofString(body)));
    }

    private String phase() {
        return history()
                .createHistoricProcessInstanceQuery()
                .superProcessInstanceId(run)
                .singleResult()
                .getId();
    }

    private HistoryService history() {
        return bean(HistoryService.class);
    }

    private JsonNode record() {
        return json("olga", "/runs/" + run + "/record.json");
    }
}
