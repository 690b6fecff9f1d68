package io.quiesce.runbooks.questions;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.basics.Json;
import io.quiesce.record.transcript.ListedObject;
import io.quiesce.support.InEngine;
import io.quiesce.support.Part;
import io.quiesce.support.Runs;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.camunda.bpm.engine.ProcessEngine;
import org.camunda.bpm.engine.repository.DeploymentBuilder;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.camunda.bpm.model.bpmn.instance.UserTask;
import org.camunda.spin.plugin.variable.SpinValues;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;

@InEngine
@Tag(Part.STORIES)
class ShownValuesIT {

    @Autowired
    Runs runs;

    @Autowired
    ProcessEngine engine;

    @Autowired
    JdbcClient jdbc;

    private final Map<String, Object> variables = new HashMap<>(Map.of(
            "rack", "r9",
            "nodes", json("{'headline': 'one is off', 'updated': '12:00'}"),
            "ticket", json("{'number': 7, 'pin': 'secret'}"),
            "logins", json("[{'user': 'olga', 'password': 'secret'}]"),
            "drain", json("{'left': 1, 'rows': []}"),
            "failure", json("{}"),
            "force", json("{}")));

    private String run = "";

    @AfterEach
    void close() {
        engine.getRuntimeService().deleteProcessInstance(run, "the test is over");
    }

    @Test
    void holdOnlyThePartOfAVariableThatIsPrinted() {
        assertThat(recordedWith("{'text': '{{rack}}: {{ ticket.number }} {{unset}} {{rack.x}}'}"))
                .isEqualTo("{'rack':'r9','ticket':{'number':7}}");
    }

    @Test
    void holdOnlyTheColumnsOfATable() {
        assertThat(recordedWith("{'type': 'table', 'dataSource': '=logins', 'columns': [{'key': 'user'}]}"))
                .isEqualTo("{'logins':[{'user':'olga'}],'tables':[{'rows':'logins','columns':[{'key':'user'}]}]}");
    }

    @Test
    void holdNothingThatTheFormMayHide() {
        assertThat(recordedWith(
                        "{'text': 'rack {{#if false}}{{rack}}{{/if}} {{count(logins)}}'}",
                        "{'conditional': {'hide': '=true'}, 'components': [{'text': '{{ticket.pin}}'}]}"))
                .isEqualTo("{}");
    }

    @Test
    void holdAValueThatHasAFallback() {
        assertThat(recordedWith("{'text': '{{if rack = null then \\'none\\' else rack}}'}"))
                .isEqualTo("{'rack':'r9'}");
    }

    @Test
    void holdOnlyThePrintedPartOfTheAwaitedNodes() {
        assertThat(recordedWith("{'text': '{{nodes.headline}}'}")).isEqualTo("{'nodes':{'headline':'one is off'}}");
    }

    @Test
    void holdNoAnswer() {
        assertThat(recordedWith("{'text': '{{decision}} {{rack}}'}", "{'type': 'textfield', 'key': 'rack'}"))
                .isEqualTo("{}");
    }

    @Test
    void holdAllOfADrainThatTheFormMentions() {
        assertThat(recordedWith("{'text': '{{drain.left}}'}")).isEqualTo("{'drain':{'left':1,'rows':[]}}");
    }

    @Test
    void holdTheEvidenceOfStepsIfTheFormIsMissing() {
        assertThat(recordedWith()).isEqualTo("{'drain':{'left':1,'rows':[]},'failure':{},'force':{}}");
    }

    /** An editor has added a field for "what went wrong?", and does not know that steps use its key. */
    @Test
    void holdTheEvidenceThoughAFieldHasItsName() {
        Map<String, Object> answer = Map.of("decision", "wait", "failure", "a cable", "drain", "slow");

        assertThat(recordedAfter(answer, "{'key': 'failure'}", "{'key': 'drain'}"))
                .isEqualTo("{'drain':{'left':1,'rows':[]},'failure':{}}");
        assertThat(engine.getRuntimeService().getVariable(run, "drain")).isEqualTo("slow");
    }

    @Test
    void holdEvidenceThatIsLongerThanAColumnOfTheEngine() {
        String failure = "{'output':'%s'}".formatted("x".repeat(5000));
        variables.put("failure", json(failure));

        assertThat(recordedAfter(Map.of("decision", "wait", "failure", "a cable"), "{'key': 'failure'}"))
                .contains(failure);
    }

    /** An editor has added a field for "which nodes did you look at?", and does not know that steps use its key. */
    @ParameterizedTest
    @CsvSource({"drain, rows", "nodes, rows", "rabbit, what"})
    void nameTheTargetsOfForceThoughAFieldHasTheirName(String variable, String list) {
        variables.remove("drain");
        variables.put(variable, json("{'%s': [{'node': 'n1'}]}".formatted(list)));

        recordedAfter(
                Map.of("decision", "destroy", "comment", "it hangs", variable, "all of them"),
                "{'key': '%s'}".formatted(variable));

        assertThat(engine.getRuntimeService().getVariable(run, "force"))
                .asString()
                .contains("\"what\":[{\"node\":\"n1\"}]");
    }

    private String recordedWith(String... components) {
        return recordedAfter(Map.of("decision", "wait"), components);
    }

    /** Answers a task and returns the record. Without components, the task's form is not deployed. */
    private String recordedAfter(Map<String, Object> answer, String... components) {
        BpmnModelInstance diagram =
                Bpmn.readModelFromStream(getClass().getResourceAsStream("/engine/decide.bpmn20.xml"));
        UserTask task = diagram.getModelElementById("Task_Decide");
        task.setCamundaFormRef("own");
        task.setCamundaFormRefBinding("deployment");
        DeploymentBuilder deployment =
                engine.getRepositoryService().createDeployment().addModelInstance("test.bpmn", diagram);
        if (components.length > 0) {
            deployment.addString(
                    "own.form", ("{'id': 'own', 'components': " + List.of(components) + "}").replace('\'', '"'));
        }
        String process = deployment
                .deployWithResult()
                .getDeployedProcessDefinitions()
                .get(0)
                .getId();
        run = engine.getRuntimeService()
                .startProcessInstanceById(process, variables)
                .getId();
        variables.keySet().forEach(this::storeList);
        engine.getTaskService().complete(runs.awaitTask(run, "Task_Decide").getId(), answer);
        return jdbc.sql("select shown from decision where root_id = ?")
                .param(run)
                .query(String.class)
                .single()
                .replace('"', '\'');
    }

    /** Stores the list behind a variable, as a step does. */
    private void storeList(String variable) {
        String objects = Json.write(List.of(ListedObject.of("n1", Map.of("node", "n1"))));
        jdbc.sql("insert into object_list (objects, changed_at, name, root_id, instance_id, step)"
                        + " values (?, current_timestamp, ?, ?, ?, 'step')")
                .params(objects, variable, run, run)
                .update();
    }

    private static Object json(String text) {
        return SpinValues.jsonValue(text.replace('\'', '"')).create();
    }
}
