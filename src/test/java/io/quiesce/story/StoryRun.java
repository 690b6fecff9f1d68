package io.quiesce.story;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.core.api.FinalCheck;
import io.quiesce.core.basics.Json;
import io.quiesce.core.facts.CheckStatus;
import io.quiesce.run.plan.PlanDocument;
import io.quiesce.run.step.FailureAssert;
import io.quiesce.run.step.FailureReason;
import io.quiesce.scenario.Desk;
import io.quiesce.scenario.Run;
import io.quiesce.scenario.ShownFindings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.springframework.jdbc.core.simple.JdbcClient;

/** A run in a story. A method that expects something of the run lets time pass until it happens, or fails the test. */
public final class StoryRun {

    private static final String INSTANCES = "select id_ as id from act_ru_execution where root_proc_inst_id_ = ?";

    private final Run run;
    private final int port;
    private final Timeline time;
    private final JdbcClient jdbc;

    public StoryRun(Run run, int port, Timeline time, JdbcClient jdbc) {
        this.run = run;
        this.port = port;
        this.time = time;
        this.jdbc = jdbc;
    }

    /** An open user task. Answers go through the engine's REST API, with the lab's logins. */
    public final class Question {
        private final String path;

        private Question(String taskId) {
            this.path = "/engine-rest/task/" + taskId;
        }

        public void answer(String choice) {
            answerAs("operator", choice);
        }

        public void answerAs(String person, String choice) {
            Desk.Answer answer = send(person, choice);
            assertThat(answer.status()).as(answer.message()).isEqualTo(204);
        }

        /** Returns whether the operator's answer was taken. */
        public boolean accepts(String choice) {
            return send("operator", choice).ok();
        }

        /** Asserts that the answer is refused, with these words, and that the question stays open. */
        public Question refuses(String person, String choice, String... words) {
            Desk.Answer answer = send(person, choice);
            assertThat(answer.status()).as(answer.message()).isBetween(400, 499);
            List.of(words).forEach(word -> assertThat(answer.message()).contains(word));
            assertThat(new Desk(port, "admin").get(path).ok()).as("still open").isTrue();
            return this;
        }

        /** Asserts that an answer is refused if it also sets this variable. */
        public void refusesWith(String choice, String variable) {
            assertThat(send("operator", Map.of("decision", choice, variable, "made-up"))
                            .status())
                    .isBetween(400, 499);
        }

        /** Returns the HTTP status of an answer through this endpoint of the task. */
        public int statusOf(String endpoint, String choice) {
            return new Desk(port, "approver")
                    .post(path + "/" + endpoint, Desk.variables(Map.of("decision", choice)))
                    .status();
        }

        private Desk.Answer send(String person, String choice) {
            return send(person, Map.of("decision", choice, "comment", "as the story goes"));
        }

        private Desk.Answer send(String person, Map<String, Object> values) {
            return new Desk(port, person).post(path + "/complete", Desk.variables(values));
        }

        /** Asserts the reason of the failure that the question is about. */
        public Question because(FailureReason reason) {
            FailureAssert.assertThatVariable(shows("failure").toString()).hasReason(reason);
            return this;
        }

        /** The current value of a JSON variable that the form shows. */
        public JsonNode shows(String variable) {
            Desk.Answer answer =
                    new Desk(port, "admin").get(path + "/variables/" + variable + "?deserializeValue=false");
            return Json.readTree(variable, answer.body().path("value").asText());
        }
    }

    public String id() {
        return run.id();
    }

    public Question asks(String task) {
        until("the question " + task, () -> questions().contains(task));
        return new Question(
                column("select id_ from act_ru_task t, (%s) i where t.proc_inst_id_ = i.id and task_def_key_ = '%s'"
                                .formatted(INSTANCES, task))
                        .get(0));
    }

    /** The ids of the open user tasks. */
    public List<String> questions() {
        return column(
                "select task_def_key_ from act_ru_task t, (%s) i where t.proc_inst_id_ = i.id".formatted(INSTANCES));
    }

    /** The findings of the plan that waits for its approval. */
    public ShownFindings findings() {
        asks("Task_ApprovePlan");
        return ShownFindings.of(run);
    }

    /** Each reads like "db-2 [ledger]": the subject, and the objects that the approver accepts. */
    public List<String> checkWarnings() {
        asks("Task_ApprovePlan");
        return PlanDocument.parse(
                        column("select body from plan where root_id = ?").get(0))
                .checks()
                .stream()
                .flatMap(check -> check.results().stream())
                .filter(result -> result.status() != CheckStatus.OK)
                .map(result -> result.subject() + " " + result.objectNames())
                .toList();
    }

    public StoryRun approve() {
        asks("Task_ApprovePlan").answer("approve");
        return this;
    }

    /** The operator chooses a forceful way at this task, and the approver confirms it. */
    public void force(String task, String choice) {
        asks(task).answer(choice);
        asks("Task_ConfirmForce").answerAs("approver", "confirm");
    }

    /** Expects the step of this id in the diagram to fail; if objects are given, for exactly these. */
    public Question failsAt(String step, String... objects) {
        Question question = asks("Task_ResolveFailure");
        JsonNode failure = question.shows("failure");
        List<String> failedSteps =
                column("select step from work where root_id = ? and outcome like '%\"failure\":{%' order by ended_at");
        assertThat(failedSteps).as(failure.toString()).endsWith(step);
        if (objects.length > 0) {
            assertThat(failure.path("objects"))
                    .as(failure.toString())
                    .map(JsonNode::asText)
                    .containsExactlyInAnyOrder(objects);
        }
        return question;
    }

    /** Expects the run to reach this end event and to release its cluster lock. */
    public void endsAt(String end) {
        reaches(end);
        assertThat(isLocked()).as("cluster lock held").isFalse();
    }

    /** Expects the run to reach this end event, and to keep the cluster locked because an effect is unknown. */
    public void endsLockedAt(String end) {
        reaches(end);
        assertThat(column("select state from lease where root_id = ?")).containsExactly("unknown");
    }

    private void reaches(String end) {
        until(end, () -> column(INSTANCES).isEmpty());
        assertThat(run.outcome()).as(this::state).isEqualTo(end);
    }

    /** Lets time pass until the run or one of its phases has reached this element. */
    public void passes(String element) {
        until(
                element,
                () -> column("select act_id_ from act_hi_actinst where root_proc_inst_id_ = ?")
                        .contains(element));
    }

    public boolean isLocked() {
        return !column("select cluster from lease where root_id = ?").isEmpty();
    }

    /** Lets time pass until the last sample of the named drain lists this object. */
    public void waitsFor(String drain, String object) {
        until("a wait for " + object, () -> lastSample(drain).contains(object));
    }

    public String lastSample(String drain) {
        List<String> samples =
                column("select rest from sample where root_id = ? and drain = '%s' order by no".formatted(drain));
        return samples.isEmpty() ? "" : samples.get(samples.size() - 1);
    }

    public void until(String expected, BooleanSupplier condition) {
        assertThat(time.runUntil(condition))
                .withFailMessage(() -> "expected %s, but %s".formatted(expected, state()))
                .isTrue();
    }

    public void abort() {
        assertThat(run.abort("operator", "the work was called off").status()).isEqualTo(202);
    }

    /** An administrator releases the cluster lock that the run has kept. */
    public void giveBack() {
        Desk.Answer answer = new Desk(port, "admin").post("/runs/" + id() + "/give-back", Map.of("reason", "checked"));
        assertThat(answer.status()).as(answer.message()).isEqualTo(200);
        assertThat(column("select comment_text from audit_event where run_id = ? and kind = 'lock-released'"))
                .containsExactly("checked");
    }

    /** Deletes the run as Cockpit does, and expects the clean-up to release the cluster lock. */
    public void delete() {
        new Desk(port, "admin").delete("/engine-rest/process-instance/" + id() + "?skipCustomListeners=true");
        // a real timer notices the deletion
        await().atMost(Duration.ofMinutes(1)).pollInSameThread().until(() -> time.runUntil(() -> !isLocked()));
    }

    /** Starts the runbook that this run's page offers next. */
    public StoryRun next(String runbook) {
        return new StoryRun(run.next(runbook), port, time, jdbc);
    }

    public void write(Map<String, ?> variables) {
        run.write(variables);
    }

    public String variable(String name) {
        return run.variable(name);
    }

    /** The summary on the run's page. */
    public String ending() {
        return run.ending();
    }

    /** Reads a route of the run's page, such as {@code live}. */
    public JsonNode page(String route) {
        return new Desk(port, "operator")
                .get("/runs/%s/%s".formatted(id(), route))
                .body();
    }

    /** The HTTP status with which a route of the run's page answers an auditor. */
    public int statusOf(String route) {
        return new Desk(port, "auditor")
                .get("/runs/%s/%s".formatted(id(), route))
                .status();
    }

    /** What the run's page lists as still in effect. Each entry reads like "db-1 application". */
    public List<String> openChanges() {
        List<String> listed = new ArrayList<>();
        page("live")
                .at("/cluster/openChanges")
                .forEach(change -> listed.add(
                        change.path("node").asText() + " " + change.path("kind").asText()));
        return listed;
    }

    /** The choices that the open question shows with a reason why they cannot be chosen. */
    public List<String> refusedChoices() {
        List<String> refused = new ArrayList<>();
        for (JsonNode choice : page("questions").at("/0/choices")) {
            if (!choice.path("whyNot").asText("").isEmpty()) {
                refused.add(choice.path("value").asText());
            }
        }
        return refused;
    }

    public List<String> notes() {
        return column("select text from note where root_id = ? order by no");
    }

    /** Each entry reads like "operator approve". */
    public List<String> decisions() {
        return column("select person || ' ' || choice from decision where root_id = ? order by no");
    }

    /** The first column of a query whose only parameter is the run's id. */
    public List<String> column(String sql) {
        return jdbc.sql(sql).param(id()).query(String.class).list();
    }

    private String state() {
        return "the run has the outcome '%s' and asks %s%nproblems: %s%nfailures: %s%nnotes: %s"
                .formatted(
                        run.outcome(),
                        questions(),
                        column("select problem from work where root_id = ? and problem is not null"),
                        column("select step || outcome from work where root_id = ? and outcome like '%\"failure\":{%'"),
                        notes());
    }

    /** The rows of the final check that have this verdict, as the API gives them. Each reads like "application ledger db-1". */
    public List<String> compared(FinalCheck.Verdict verdict) {
        JsonNode check =
                new Desk(port, "auditor").get("/api/v1/runs/" + id()).body().path("finalCheck");
        assertThat(check.isObject()).as("the run has made a final check").isTrue();
        return Json.read("a final check", check.toString(), FinalCheck.class).rows().stream()
                .filter(row -> row.verdict() == verdict)
                .map(row -> String.join(" ", row.kind(), row.name(), row.node()).strip())
                .toList();
    }

    /** Expects this end, and a final check that has compared something and does not warn. */
    public StoryRun endsWithoutLossAt(String end) {
        endsAt(end);
        assertThat(column("select things from debt where root_id = ? and kind = 'FINAL_CHECK'"))
                .isEmpty();
        assertThat(compared(FinalCheck.Verdict.same)).isNotEmpty();
        return this;
    }

    /** Expects this end, with a warning whose headline has these words. */
    public void endsWithWarningAt(String end, String... words) {
        endsAt(end);
        JsonNode answer = page("live").path("answer");
        assertThat(answer.path("tone").asText()).isEqualTo("remarks");
        assertThat(answer.path("headline").asText()).contains(words);
    }

    /** Returns the summaries of the results that have reached the audit log. */
    public List<String> loggedResults() {
        return column("select text from audit_event where run_id = ? and kind = 'step-result' order by no");
    }

    /** Returns the rows of the exported results that are OK, or the others, each as its node and its sentence. */
    public List<String> evidence(boolean ok) {
        return page("record.json").path("results").findParents("cells").stream()
                .filter(row -> row.path("ok").asBoolean() == ok)
                .map(row -> row.path("node").asText() + " " + row.path("text").asText())
                .toList();
    }
}
