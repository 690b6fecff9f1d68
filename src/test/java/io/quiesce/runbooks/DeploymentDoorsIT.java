package io.quiesce.runbooks;

import static io.quiesce.runbooks.folder.Xml.flows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quiesce.runbooks.folder.Xml;
import io.quiesce.runbooks.rules.LargeDeployments;
import io.quiesce.support.InEngine;
import io.quiesce.support.Part;
import io.quiesce.support.Runs;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.camunda.bpm.engine.ProcessEngine;
import org.camunda.bpm.engine.repository.DeploymentBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;

/** Limits, an empty tenant and a second abort handler, in the whole application. */
@InEngine
@Tag(Part.STORIES)
class DeploymentDoorsIT {

    private static final String NAME = "doors";

    @Autowired
    ProcessEngine engine;

    @Autowired
    Runs runs;

    @LocalServerPort
    int port;

    @AfterEach
    void deleteDeployments() {
        var repository = engine.getRepositoryService();
        repository
                .createDeploymentQuery()
                .deploymentName(NAME)
                .list()
                .forEach(deployment -> repository.deleteDeployment(deployment.getId(), true));
    }

    @Test
    void overRestARefusalNamesTheLimitAndLeavesNothing() throws IOException {
        HttpResponse<String> answer = rest().deploy(NAME, LargeDeployments.groups(5_000));

        assertThat(answer.statusCode()).isEqualTo(400);
        assertThat(answer.body()).contains("start.form [limit-exceeded]", "512 levels of nested JSON");
        assertThat(deployments()).isZero();
    }

    @Test
    void theFilesOfAZipHaveTheSameLimits() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (Map.Entry<String, String> file : LargeDeployments.steps(5_000).entrySet()) {
                zip.putNextEntry(new ZipEntry(file.getKey()));
                zip.write(file.getValue().getBytes(StandardCharsets.UTF_8));
            }
        }
        DeploymentBuilder zipped =
                builder().addZipInputStream(new ZipInputStream(new ByteArrayInputStream(bytes.toByteArray())));

        assertThatThrownBy(zipped::deploy).hasMessageContaining("4,000 tasks, events and gateways");
        assertThat(deployments()).isZero();
    }

    @Test
    void anEmptyTenantIsNoTenant() {
        DeploymentBuilder deployment = builder().tenantId("");
        Xml.runbook(flows("Lease", "End"))
                .forEach((name, text) ->
                        deployment.addString(name, text.replace(Xml.RUNBOOK, "vxvm-assess-recovery-doors")));

        String id = deployment.deploy().getId();

        assertThat(engine.getRepositoryService()
                        .createDeploymentQuery()
                        .deploymentId(id)
                        .withoutTenantId()
                        .count())
                .isOne();
        assertThat(engine.getRepositoryService()
                        .createProcessDefinitionQuery()
                        .deploymentId(id)
                        .withoutTenantId()
                        .count())
                .isOne();
    }

    /** The rules do not see this diagram, as they did not when it was deployed by an earlier version. */
    @Test
    void aRunWithASecondAbortHandlerIsAbortedByTheOuterOne() throws IOException {
        String abort = "<messageEventDefinition messageRef='Abort'/>";
        String work = Xml.box(
                "Work", "<userTask id='Ask'/>" + Xml.handler("Inner", abort) + flows("Work_Start", "Ask", "Work_End"));
        String body = "<startEvent id='Start'/><endEvent id='End'/>" + work + Xml.handler("Outer", abort)
                + flows("Start", "Work", "End");
        builder()
                .addString("test.bpmn", Xml.file(Xml.process(NAME, "", body) + "<message id='Abort' name='Abort'/>"))
                .deploy();
        String run = engine.getRuntimeService().startProcessInstanceByKey(NAME).getId();

        String answer = rest().post("/runs/" + run + "/abort", "{\"reason\": \"enough\"}")
                .toString();

        assertThat(answer).contains("The run is being aborted");
        runs.awaitOver(run);
        assertThat(engine.getHistoryService()
                        .createHistoricActivityInstanceQuery()
                        .processInstanceId(run)
                        .list())
                .extracting("activityId")
                .contains("Outer_End")
                .doesNotContain("Inner_Start", "End");
    }

    private EngineRest rest() {
        return new EngineRest(port, engine.getIdentityService());
    }

    private DeploymentBuilder builder() {
        return engine.getRepositoryService().createDeployment().name(NAME);
    }

    private long deployments() {
        return engine.getRepositoryService()
                .createDeploymentQuery()
                .deploymentName(NAME)
                .count();
    }
}
