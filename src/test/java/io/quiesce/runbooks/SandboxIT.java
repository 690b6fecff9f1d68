package io.quiesce.runbooks;

import static io.quiesce.runbooks.folder.Xml.flows;
import static io.quiesce.runbooks.folder.Xml.parameters;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quiesce.runbooks.folder.Xml;
import io.quiesce.support.InEngine;
import io.quiesce.support.Part;
import io.quiesce.support.Runs;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.camunda.bpm.engine.ProcessEngine;
import org.camunda.bpm.engine.ProcessEngineException;
import org.camunda.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;
import org.camunda.bpm.engine.impl.persistence.entity.ExecutionEntity;
import org.camunda.bpm.engine.repository.DeploymentBuilder;
import org.camunda.bpm.engine.task.IdentityLink;
import org.camunda.bpm.engine.task.Task;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;

/** The engine itself runs no code of a diagram. The rules do not see these diagrams: see {@link TestDiagrams}. */
@InEngine
@Tag(Part.STORIES)
class SandboxIT {

    private static final String PROCESS = "sandbox";
    private static final String WAIT = "<userTask id='T'/>";

    @Autowired
    ProcessEngine engine;

    @Autowired
    JdbcClient jdbc;

    @Autowired
    Runs runs;

    @TempDir
    Path folder;

    @AfterEach
    void deleteDeployments() {
        var repository = engine.getRepositoryService();
        repository
                .createDeploymentQuery()
                .deploymentName(PROCESS)
                .list()
                .forEach(deployment -> repository.deleteDeployment(deployment.getId(), true));
    }

    @Test
    void neitherAJobPriorityNorAMessageNameCreatesAFile() {
        Path marker = folder.resolve("marker");
        String creates = "${''.getClass().forName('java.io.File').getConstructor(''.getClass()).newInstance('%s')"
                        .formatted(marker)
                + ".createNewFile() ? 1 : 1}";

        deploy(diagram(
                "camunda:jobPriority=\"%s\"".formatted(creates), "<task id='T' camunda:asyncBefore='true'/>", ""));
        // the engine logs the refusal, and gives the job the default priority
        runs.awaitOver(start(Map.of()));
        deploy(diagram("", "<receiveTask id='T' messageRef='M'/>", "<message id='M' name=\"%s\"/>".formatted(creates)));
        assertThatThrownBy(() -> start(Map.of())).hasMessageContaining("may not call the method 'getClass'");

        assertThat(marker).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
                    ${reason.length()}                        | may not call the method 'length'
                    ${reason.class.name}                      | may not read the property 'class'
                    ${reason[true ? 'class' : '']}            | may not read the property 'class'
                    ${dateTime().class}                       | may not read the property 'class'
                    ${dateTime().zone.ID}                     | may not read the property 'zone'
                    ${dateTime().getClass()}                  | may not call the method 'getClass'
                    ${execution.processEngineServices}        | may not read the property 'processEngineServices'
                    ${execution.processInstance.parent}       | may not read the property 'parent'
                    ${execution.processDefinition.activities} | may not read the property 'activities'
                    ${execution.setVariable('reason', 'x')}   | may not call the method 'setVariable'
                    ${execution.variables.clear()}            | may not call the method 'clear'
                    ${runtimeService}                         | Cannot resolve identifier 'runtimeService'
                    ${takeLease}                              | Cannot resolve identifier 'takeLease'
                    """)
    void anExpressionReachesNothingButValues(String expression, String refusal) {
        deploy(diagram("", "<userTask id='T' name=\"%s\"/>".formatted(expression), ""));

        assertThatThrownBy(() -> start(Map.of("reason", "why"))).hasMessageContaining(refusal);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
                    ${reason == 'why' and count + 1 gt 2}                    | true
                    ${execution.processBusinessKey} ${execution.activityId}  | lab T
                    ${execution.processDefinition.key}                       | sandbox
                    ${empty execution.variables.ticket}                      | true
                    ${dateTime().withTimeAtStartOfDay().hourOfDay}           | 0
                    ${hosts[1]}                                              | b
                    """)
    void anExpressionReadsAndComparesValues(String expression, String name) {
        deploy(diagram("", "<userTask id='T' name=\"%s\"/>".formatted(expression), ""));

        Map<String, Object> variables =
                Map.of("reason", "why", "count", 2, "hosts", new ArrayList<>(List.of("a", "b")));
        assertThat(taskOf(start(variables)).getName()).isEqualTo(name);
    }

    @Test
    void anExpressionComputesADate() {
        deploy(diagram(
                "",
                "<userTask id='T' camunda:dueDate='${dateTime().plusHours(count).plusMinutes(30).toDate()}'/>",
                ""));

        Task task = taskOf(start(Map.of("count", 4)));

        assertThat(Duration.between(
                        task.getCreateTime().toInstant(), task.getDueDate().toInstant()))
                .isBetween(Duration.ofMinutes(269), Duration.ofMinutes(275));
    }

    @Test
    void anExpressionSetsNothingAndAScriptDoesNotRun() {
        ProcessEngineConfigurationImpl configuration = configuration();

        assertThatThrownBy(() -> configuration.getCommandExecutorTxRequired().execute(context -> {
                    configuration
                            .getExpressionManager()
                            .createExpression("${reason}")
                            .setValue("x", new ExecutionEntity());
                    return "";
                }))
                .hasMessageContaining("may not set 'reason'");
        assertThatThrownBy(() -> configuration
                        .getCommandExecutorTxRequired()
                        .execute(context -> configuration.getScriptingEngines().getScriptEngineForLanguage("juel")))
                .hasMessageContaining("Scripts are disabled");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "<scriptTask id='T' scriptFormat='juel'><script>${1}</script></scriptTask>",
                "<serviceTask id='T' camunda:class='java.lang.Object'/>",
                "<serviceTask id='T' camunda:expression='${true}'/>",
                "<serviceTask id='T' camunda:type='shell'><extensionElements>"
                        + "<camunda:field name='command' stringValue='true'/></extensionElements></serviceTask>",
                "<serviceTask id='T'><extensionElements><camunda:connector/></extensionElements></serviceTask>",
                "<businessRuleTask id='T' camunda:decisionRef='table'/>",
                "<callActivity id='T' camunda:caseRef='case'/>",
                "<userTask id='T' camunda:formHandlerClass='java.lang.Object'/>",
                "<userTask id='T'><extensionElements><camunda:taskListener event='create' class='java.lang.Object'/>"
                        + "</extensionElements></userTask>"
            })
    void theEngineRefusesAnElementThatRunsCode(String element) {
        assertThatThrownBy(() -> deploy(diagram("", element, "")))
                .isInstanceOf(ProcessEngineException.class)
                .hasMessageContaining("A diagram may not have");
    }

    @Test
    void anEarlierDeploymentWithAClassStillRunsWithoutIt() {
        String deployment = deploy(diagram("", WAIT, ""));
        String run = start(Map.of());
        String earlier = diagram("", "<userTask id='T' camunda:formHandlerClass='no.such.Class'/>", "");
        jdbc.sql("update ACT_GE_BYTEARRAY set BYTES_ = ? where DEPLOYMENT_ID_ = ?")
                .params(earlier.getBytes(StandardCharsets.UTF_8), deployment)
                .update();
        configuration().getDeploymentCache().discardProcessDefinitionCache();

        engine.getTaskService().complete(taskOf(run).getId());

        assertThat(engine.getRuntimeService()
                        .createProcessInstanceQuery()
                        .processInstanceId(run)
                        .count())
                .isZero();
    }

    @Test
    void decisionTablesAndCasesAreOnlyFiles() {
        String id = builder(diagram("", WAIT, ""))
                .addString("table.dmn", "not even XML")
                .addString("case.cmmn", "not even XML")
                .deploy()
                .getId();

        assertThat(engine.getRepositoryService().getDeploymentResourceNames(id)).hasSize(3);
        assertThat(engine.getHistoryService()
                        .createHistoricDecisionInstanceQuery()
                        .count())
                .isZero();
        assertThat(engine.getCaseService().createCaseInstanceQuery().count()).isZero();
        assertThat(engine.getRepositoryService().createDecisionDefinitionQuery().count())
                .isZero();
        assertThat(engine.getRepositoryService().createCaseDefinitionQuery().count())
                .isZero();
    }

    @Test
    void computedTextsAreShortenedToFitTheirColumns() {
        String task = """
                <userTask id='T' name='Go on? ${reason}' camunda:assignee='${reason}' camunda:candidateGroups='operator,${reason}'>
                  <documentation>${reason} ${reason}</documentation>%s</userTask>
                <boundaryEvent id='B' attachedToRef='T'><messageEventDefinition messageRef='M'/></boundaryEvent>
                <boundaryEvent id='C' attachedToRef='T'><signalEventDefinition signalRef='S'/></boundaryEvent>""".formatted(parameters("input", "twice", "${reason}${reason}"));
        deploy(diagram("", task, "<message id='M' name='${reason}'/><signal id='S' name='${reason}'/>"));

        String run = start(Map.of("reason", "\uD83D\uDD27".repeat(1_500)));

        Task asked = taskOf(run);
        assertThat(asked.getName())
                .startsWith("Go on? ")
                .endsWith("\uD83D\uDD27…")
                .hasSize(254);
        assertThat(asked.getDescription()).endsWith("…").hasSizeBetween(3_999, 4_000);
        assertThat(engine.getTaskService().getVariable(asked.getId(), "twice"))
                .asString()
                .endsWith("…");
        assertThat(engine.getTaskService().getIdentityLinksForTask(asked.getId()))
                .extracting(IdentityLink::getGroupId)
                .contains("operator");
        assertThat(engine.getRuntimeService()
                        .createEventSubscriptionQuery()
                        .processInstanceId(run)
                        .list())
                .hasSize(2)
                .allSatisfy(awaited -> assertThat(awaited.getEventName()).endsWith("…"));
    }

    @Test
    void aComputedBusinessKeyIsShortened() {
        String phase = "<startEvent id='S'/><userTask id='Inner'/>" + flows("S", "Inner");
        deploy(diagram(
                "",
                Xml.call("T", "sandbox-phase", "<camunda:in businessKey='${reason}'/>"),
                Xml.process("sandbox-phase", "", phase)));

        String run = start(Map.of("reason", "r".repeat(300)));

        assertThat(engine.getRuntimeService()
                        .createProcessInstanceQuery()
                        .superProcessInstanceId(run)
                        .singleResult()
                        .getBusinessKey())
                .isEqualTo("r".repeat(254) + "…");
    }

    private ProcessEngineConfigurationImpl configuration() {
        return (ProcessEngineConfigurationImpl) engine.getProcessEngineConfiguration();
    }

    private static String diagram(String attributes, String element, String besideProcess) {
        String body = "<startEvent id='Start'/><endEvent id='End'/>" + element + flows("Start", "T", "End");
        return Xml.file(Xml.process(PROCESS, attributes, body) + besideProcess);
    }

    private DeploymentBuilder builder(String diagram) {
        return engine.getRepositoryService().createDeployment().name(PROCESS).addString("test.bpmn", diagram);
    }

    private String deploy(String diagram) {
        return builder(diagram).deploy().getId();
    }

    private String start(Map<String, Object> variables) {
        return engine.getRuntimeService()
                .startProcessInstanceByKey(PROCESS, "lab", variables)
                .getId();
    }

    private Task taskOf(String run) {
        return engine.getTaskService().createTaskQuery().processInstanceId(run).singleResult();
    }
}
