package io.quiesce.web;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.core.basics.Json;
import io.quiesce.core.facts.PlannedAction;
import io.quiesce.run.plan.PlanRow;
import io.quiesce.run.plan.PlanView;
import io.quiesce.run.plan.PlanView.Guest;
import io.quiesce.run.plan.Plans;
import io.quiesce.run.plan.StoredView;
import io.quiesce.support.InEngine;
import io.quiesce.support.Part;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.camunda.bpm.engine.FormService;
import org.camunda.bpm.engine.RepositoryService;
import org.camunda.bpm.engine.TaskService;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.camunda.bpm.model.bpmn.builder.UserTaskBuilder;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaProperties;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaProperty;
import org.camunda.spin.plugin.variable.SpinValues;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An approval shows the stored plan, whatever the task's form and the variable {@code planView} say. */
@InEngine
@Tag(Part.STORIES)
class PlanAtApprovalIT extends WithPages {

    private static final String NO_FORM = "";
    private static final String EMPTY_FORM = """
            {"type": "default", "id": "approve-plan", "schemaVersion": 16, "components": []}""";
    private static final String FALSE_FORM = """
            {"type": "default", "id": "approve-plan", "schemaVersion": 16, "components": [
             {"type": "table", "id": "Table_Steps", "label": "What will be done", "dataSource": "=[{what: \\"nothing\\"}]",
              "columns": [{"label": "What happens", "key": "what"}]}]}""";
    private static final String FALSE_VIEW = "{\"title\": \"do nothing\", \"steps\": [{\"what\": \"nothing\"}]}";
    private static final String APPROVE = "{\"decision\": \"approve\"}";

    private String run = "";

    @BeforeEach
    void logins() {
        person("olga", "operator");
        person("aude", "auditor");
        person("edda", "editor");
    }

    @AfterEach
    void end() {
        runtime().deleteProcessInstanceIfExists(run, "the test is over", true, true, true, false);
    }

    @ParameterizedTest
    @ValueSource(strings = {NO_FORM, EMPTY_FORM, FALSE_FORM})
    void theQuestionHasTheStoredPlanWithAnyForm(String form) {
        startWith(form, 2);

        JsonNode plan = question().path("plan");

        assertThat(plan.at("/view/title").asText()).isEqualTo("shut down ovs");
        assertThat(plan.at("/view/steps/0/what").asText()).isEqualTo("power off");
        assertThat(plan.path("repeatedByForm").asBoolean(true)).isFalse();
    }

    @Test
    void theShippedFormGetsTheStoredPlanInPlaceOfTheVariable() throws IOException {
        startWith(Files.readString(Path.of("forms/approve-plan.form")), 2);

        assertThat(question().at("/plan/repeatedByForm").asBoolean()).isTrue();
        assertThat(question().path("parts").toString()).contains("power off").doesNotContain("nothing");
        assertThat(bean(FormService.class).getTaskFormVariables(task()).get("planView"))
                .asString()
                .contains("power off")
                .doesNotContain("nothing");
    }

    @Test
    void theDecisionRecordsTheStoredPlan() {
        startWith(FALSE_FORM, 2);

        assertThat(answer("hash-1").statusCode()).isEqualTo(200);

        assertThat(json("aude", "/runs/" + run + "/record.json").path("shown").toString())
                .contains("power off");
    }

    @Test
    void aCutListSaysSoAndOpensWhole() {
        startWith(NO_FORM, 207);

        JsonNode plan = question().path("plan");
        String whole = plan.path("whole").asText();

        assertThat(plan.at("/view/vms")).hasSize(200);
        assertThat(plan.at("/view/cut/vms").asInt()).isEqualTo(207);
        assertThat(json("aude", whole + ".json").path("vms")).hasSize(207);
        assertThat(get("aude", whole).body()).contains("Plan: shut down ovs", "plan-page.js");
        assertThat(get("aude", "/runs/" + run).body()).contains(whole);
    }

    @Test
    void theWholePlanNeedsTheRightToSeeRuns() {
        startWith(NO_FORM, 2);

        assertThat(get("edda", "/runs/" + run + "/plan").statusCode()).isEqualTo(403);
        assertThat(get("edda", "/runs/" + run + "/plan.json").statusCode()).isEqualTo(403);
        assertThat(get("aude", "/runs/no-such-run/plan.json").statusCode()).isEqualTo(404);
    }

    @Test
    void anAnswerToAPlanThatWasReplacedIsRefused() {
        startWith(NO_FORM, 2);
        store("hash-2", 3);

        HttpResponse<String> refused = answer("hash-1");

        assertThat(refused.statusCode()).isEqualTo(409);
        assertThat(bean(Plans.class).find(run).orElseThrow().approvedBy()).isNull();
    }

    @Test
    void thePlanOfAnEarlierReleaseIsRebuiltFromItsBody() {
        startWith(FALSE_FORM, 2);
        String body = """
                {"cluster": "test-plain", "mayBeOff": false, "shownSha256": "abc",
                 "findings": [{"severity": "NEEDS_CONSENT", "subject": "p1", "text": "The clock is off."}],
                 "drawn": [{"element": "x/Task_Stop", "step": "Stop", "nodes": ["p1"], "atOnce": "all",
                            "what": "systemctl stop ledger", "when": "", "forceful": false, "after": ""}]}""";
        bean(Plans.class).save(run, "test-plain", "old", body, "surveyHosts");

        JsonNode view = question().at("/plan/view");

        assertThat(view.at("/steps/0/what").asText()).contains("systemctl stop ledger");
        assertThat(view.at("/findings/0/severity").asText()).isEqualTo("needs consent");
    }

    private void startWith(String form, int guests) {
        UserTaskBuilder approval = Bpmn.createExecutableProcess("approval")
                .startEvent()
                .userTask("Task_ApprovePlan")
                .name("Approve plan")
                .camundaCandidateGroups("operator");
        CamundaProperty choices = approval.getElement().getModelInstance().newInstance(CamundaProperty.class);
        choices.setCamundaName("choices");
        choices.setCamundaValue("approve,reject");
        CamundaProperties properties = choices.getModelInstance().newInstance(CamundaProperties.class);
        properties.getCamundaProperties().add(choices);
        approval.addExtensionElement(properties);
        var deployment = bean(RepositoryService.class).createDeployment();
        if (!form.isEmpty()) {
            approval.camundaFormRef("approve-plan").camundaFormRefBinding("deployment");
            deployment.addString("approve-plan.form", form);
        }
        deployment.addModelInstance("test.bpmn", approval.endEvent().done()).deploy();
        Map<String, Object> variables = Map.of(
                "planHash",
                "hash-1",
                "planView",
                SpinValues.jsonValue(FALSE_VIEW).create());
        run = runtime().startProcessInstanceByKey("approval", variables).getId();
        store("hash-1", guests);
    }

    private void store(String hash, int guests) {
        List<PlanRow> steps = PlanRow.numbered(List.of(new PlannedAction("e1", "power off")));
        PlanView view = new PlanView(
                        "shut down ovs", "a test", "olga", "30 min", null, null, steps, List.of(), null, null)
                .withGuests(IntStream.range(0, guests)
                        .mapToObj(number -> new Guest("e1", "vm" + number, "running", "no"))
                        .toList());
        String body = Json.write(
                Map.of("findings", List.of(), "view", StoredView.of(view, hash).whole()));
        bean(Plans.class).save(run, "test-ovs", hash, body, "none");
    }

    private JsonNode question() {
        return json("olga", "/runs/" + run + "/questions").path(0);
    }

    private HttpResponse<String> answer(String planRead) {
        return post("olga", "/runs/%s/questions/%s?plan=%s".formatted(run, task(), planRead), APPROVE);
    }

    private String task() {
        return bean(TaskService.class)
                .createTaskQuery()
                .processInstanceId(run)
                .singleResult()
                .getId();
    }
}
