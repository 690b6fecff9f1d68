package io.quiesce.web;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.support.InEngine;
import io.quiesce.support.Part;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import org.camunda.bpm.engine.HistoryService;
import org.camunda.bpm.engine.RepositoryService;
import org.camunda.bpm.engine.TaskService;
import org.camunda.spin.plugin.variable.SpinValues;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/** The questions of a run, read and answered over HTTP. */
@InEngine
@Tag(Part.STORIES)
class QuestionIT extends WithPages {

    private static final String FORCE = "{\"decision\": \"destroy\", \"comment\": \"it hangs\"}";

    @Autowired
    RepositoryService repository;

    @Autowired
    TaskService tasks;

    @Autowired
    HistoryService history;

    private String run = "";

    @BeforeEach
    void start() {
        person("olga", "operator");
        person("arno", "approver");
        person("aude", "auditor");
        person("edda", "editor");
        repository
                .createDeployment()
                .name("ask")
                .addClasspathResource("runs/ask.bpmn20.xml")
                .addClasspathResource("runs/ask.form")
                .enableDuplicateFiltering(false)
                .deploy();
        // asterisks in a name must not be read as Markdown
        var drain = SpinValues.jsonValue("{\"left\": 1, \"rows\": [{\"what\": \"db*01*\", \"node\": \"e1\"}]}")
                .create();
        run = runtime()
                .startProcessInstanceByKey("ask", Map.of("place", "ovs-lab", "drain", drain))
                .getId();
    }

    @AfterEach
    void end() {
        runtime().deleteProcessInstanceIfExists(run, "the test is over", true, true, true, false);
    }

    @Test
    void isToldWithAllThatItsFormShowsAndAsks() {
        JsonNode question = question("olga");

        assertThat(question.at("/task").asText()).isEqualTo(task());
        assertThat(question.at("/name").asText()).isEqualTo("Decide");
        assertThat(question.at("/title").asText()).isEqualTo("ovs-lab: still 1 left");
        assertThat(question.at("/groups").toString()).isEqualTo("[\"approver\",\"operator\"]");
        assertThat(question.at("/person").isNull()).isTrue();
        assertThat(question.at("/mayAnswer").asBoolean()).isTrue();
        assertThat(question.at("/parts/0/lines").toString()).isEqualTo("[\"Nobody has let go.\"]");
        assertThat(question.at("/parts/1/rows").toString()).isEqualTo("[[\"db*01*\",\"e1\"]]");
        assertThat(question.at("/choices").toString())
                .isEqualTo("[{\"value\":\"wait\",\"label\":\"Wait\",\"cost\":\"Ask again later.\",\"force\":false,"
                        + "\"needsComment\":false,\"whyNot\":\"\"},{\"value\":\"destroy\",\"label\":\"Force off\",\"cost\":\"What is not"
                        + " written is lost.\",\"force\":true,\"needsComment\":true,\"whyNot\":\"\"}]");
        assertThat(question.at("/fields/0/key").asText()).isEqualTo("hours");
    }

    @Test
    void isReadByWhoeverLooksAtRuns() {
        assertThat(question("aude").at("/mayAnswer").asBoolean()).isFalse();
        assertThat(question("aude").at("/whyNot").asText()).isNotEmpty();
        assertThat(get("edda", "/runs/" + run + "/questions").statusCode()).isEqualTo(403);
    }

    @Test
    void isAnsweredOnlyByItsGroups() {
        HttpResponse<String> refused = answer("aude", task(), "{\"decision\": \"wait\"}");

        assertThat(refused.statusCode()).isEqualTo(403);
        assertThat(refused.body()).contains("You do not have permission to answer this question.");
        assertThat(decisions()).isEmpty();
    }

    @Test
    void isAnsweredAtOnceWithoutAClaim() {
        String task = task();

        HttpResponse<String> taken = answer("olga", task, "{\"decision\": \"wait\", \"hours\": 3}");

        assertThat(taken.statusCode()).as(taken.body()).isEqualTo(200);
        assertThat(decisions()).containsExactly("olga wait");
        assertThat(runtime().getVariable(run, "more")).isEqualTo(3);
        assertThat(history.createHistoricTaskInstanceQuery()
                        .taskId(task)
                        .singleResult()
                        .getAssignee())
                .isEqualTo("olga");
    }

    @Test
    void isAnsweredAlsoWhereSomebodyElseHasItOpen() {
        tasks.claim(task(), "arno");
        assertThat(question("olga").at("/person").asText()).isEqualTo("arno");

        answer("olga", task(), "{\"decision\": \"wait\"}");

        assertThat(decisions()).containsExactly("olga wait");
        assertThat(notes(run)).contains("olga took the task 'Decide' over from arno.");
    }

    @Test
    void refusesAWrongAnswerWithTheSentenceOfTasklistAndStays() {
        HttpResponse<String> refused = answer("olga", task(), "{\"decision\": \"destroy\"}");

        assertThat(refused.statusCode()).isEqualTo(400);
        assertThat(refused.body())
                .contains("The decision 'destroy' at the task 'Decide' needs a comment that says why.");
        assertThat(answer("olga", task(), "{\"decision\": \"wait\", \"drain\": 0}")
                        .body())
                .contains("does not ask for 'drain'");
        assertThat(answer("olga", task(), "[]").statusCode()).isEqualTo(400);
        assertThat(question("olga").at("/person").isNull())
                .as("nobody has it after an answer that does not count")
                .isTrue();
    }

    @Test
    void refusesAnAnswerToAClosedOrUnknownQuestion() {
        String task = task();
        answer("arno", task, "{\"decision\": \"wait\"}");

        HttpResponse<String> late = answer("olga", task, "{\"decision\": \"wait\"}");

        assertThat(late.statusCode()).isEqualTo(409);
        assertThat(late.body()).contains("it was already answered");
        assertThat(answer("olga", "no-such-task", "{}").statusCode()).isEqualTo(404);
    }

    @Test
    void theRequesterOfForceMayWithdrawButNotConfirm() {
        answer("olga", task(), FORCE);

        assertThat(question("olga").at("/choices")).hasSize(1);
        assertThat(question("olga").at("/choices/0/label").asText()).isEqualTo("Withdraw");
        assertThat(question("olga").at("/mayAnswer").asBoolean()).isTrue();
        assertThat(question("arno").at("/choices/0/cost").asText()).contains("What is not written is lost.");
        assertThat(question("arno").at("/choices/0/force").asBoolean()).isTrue();
        assertThat(answer("olga", task(), "{\"decision\": \"confirm\"}").body())
                .contains("needs someone other than olga");

        assertThat(answer("olga", task(), "{\"decision\": \"refuse\"}").statusCode())
                .isEqualTo(200);

        assertThat(notes(run)).contains("olga withdrew the request for force.");
        assertThat(decisions()).containsExactly("olga destroy", "olga refuse");
    }

    @Test
    void closesByItselfWhenItsCauseIsGoneAndSaysSo() {
        answer("olga", task(), FORCE);
        runtime().setVariable(run, "drained", true);

        runtime().createMessageCorrelation("AskDrained").processInstanceId(run).correlate();

        assertThat(notes(run))
                .contains("The question 'Confirm force' closed by itself: the run continues without an answer.");
        assertThat(jdbc().sql("select count(*) from decision where root_id = ? and force_request is not null"
                                + " and (confirm_task_id is null or confirmed_by is not null)")
                        .param(run)
                        .query(Long.class)
                        .single())
                .as("nobody can confirm it any more")
                .isZero();
    }

    private String task() {
        return tasks.createTaskQuery().processInstanceId(run).singleResult().getId();
    }

    private JsonNode question(String person) {
        JsonNode open = json(person, "/runs/" + run + "/questions");
        assertThat(open).hasSize(1);
        return open.get(0);
    }

    private HttpResponse<String> answer(String person, String task, String body) {
        return post(person, "/runs/" + run + "/questions/" + task, body);
    }

    private List<String> decisions() {
        return jdbc().sql("select person || ' ' || choice from decision where root_id = ? order by no")
                .param(run)
                .query(String.class)
                .list();
    }
}
