package io.quiesce.runs.web;

import io.quiesce.basics.Json;
import io.quiesce.lease.ChildRun;
import io.quiesce.lease.ChildRuns;
import io.quiesce.runbooks.questions.PlanAtApproval;
import io.quiesce.runbooks.questions.TaskQuestions;
import io.quiesce.runbooks.refusals.Refusal;
import io.quiesce.runs.history.ActivityQueries;
import io.quiesce.runs.history.OpenTask;
import io.quiesce.runs.history.RunList;
import io.quiesce.runs.visitor.RunRefused;
import io.quiesce.runs.visitor.Visitor;
import io.quiesce.runs.web.RunRefusals.RefusalBody;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.camunda.bpm.engine.AuthorizationException;
import org.camunda.bpm.engine.FormService;
import org.camunda.bpm.engine.rest.exception.RestException;
import org.camunda.spin.plugin.variable.SpinValues;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.http.converter.HttpMessageNotReadableException;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Serves a run's questions as JSON and accepts answers. Answers pass the same checks as in Tasklist. */
@RestController
final class QuestionApi {

    private final ActivityQueries activityQueries;
    private final RunList runs;
    private final TaskQuestions questions;
    private final PlanAtApproval plans;
    private final FormService forms;
    private final ChildRuns children;

    QuestionApi(
            ActivityQueries activityQueries,
            RunList runs,
            TaskQuestions questions,
            PlanAtApproval plans,
            FormService forms,
            ChildRuns children) {
        this.activityQueries = activityQueries;
        this.runs = runs;
        this.questions = questions;
        this.plans = plans;
        this.forms = forms;
        this.children = children;
    }

    /** Returns the open questions, the oldest first. Those of a series are followed by those of its current child. */
    @GetMapping("/runs/{runId}/questions")
    List<OpenQuestion> open(@PathVariable String runId, Visitor visitor) {
        if (runs.rootOf(runId).isEmpty()) {
            throw runs.unknown(runId);
        }
        List<OpenQuestion> open = openIn(runId, "", visitor);
        runs.facts(children.activeIds(runId))
                .forEach(child -> open.addAll(
                        openIn(child.id(), child.node().isEmpty() ? child.cluster() : child.node(), visitor)));
        return open;
    }

    private List<OpenQuestion> openIn(String runId, String node, Visitor visitor) {
        List<OpenQuestion> open = new ArrayList<>();
        for (OpenTask task : activityQueries.tasks(runId)) {
            questions
                    .of(task.id(), visitor.person(), visitor.groups())
                    .ifPresent(question -> open.add(new OpenQuestion(
                            runId, node, task, question, plans.of(task.id()).orElse(null), visitor.mayStart())));
        }
        return open;
    }

    /** Confirms that an answer was accepted. */
    record AnswerReceipt(String run, String task, String text) {}

    /**
     * Answers a question, even if another person has claimed it.
     *
     * @param answer {@code decision}, {@code comment} and the other fields of the form, by name
     * @param plan the fingerprint of the plan that the person read; the answer is refused if the run has another now
     */
    @PostMapping(path = "/runs/{runId}/questions/{taskId}", consumes = MediaType.APPLICATION_JSON_VALUE)
    AnswerReceipt answer(
            @PathVariable String runId,
            @PathVariable String taskId,
            @RequestParam Optional<String> plan,
            @RequestBody Map<String, @Nullable Object> answer) {
        Optional<String> runOfTask = runs.task(taskId).map(task -> task.getRootProcessInstanceId());
        Optional<String> itsSeries = runOfTask.flatMap(children::of).map(ChildRun::parentId);
        if (!runOfTask.equals(Optional.of(runId)) && !itsSeries.equals(Optional.of(runId))) {
            throw RunRefused.unknown("question in this run", taskId);
        }
        plan.ifPresent(read -> requireSamePlan(taskId, read));
        Map<String, Object> variables = new TreeMap<>();
        answer.forEach((name, value) -> variables.put(name, variable(value)));
        forms.submitTaskForm(taskId, variables);
        return new AnswerReceipt(runId, taskId, "Your answer was taken.");
    }

    private void requireSamePlan(String taskId, String read) {
        plans.of(taskId)
                .map(plan -> plan.view().path("hash").asText())
                .filter(current -> !current.equals(read))
                .ifPresent(current -> {
                    throw RunRefused.notNow(
                            "The plan has changed since you read it: its fingerprint is %s, not %s. Read it again."
                                    .formatted(current, read));
                });
    }

    /** Converts lists and objects to JSON variables, as a form in Tasklist does. */
    @SuppressWarnings("NullAway") // the engine takes null for no value
    private Object variable(@Nullable Object value) {
        return value instanceof Collection<?> || value instanceof Map<?, ?>
                ? SpinValues.jsonValue(Json.treeOf(value).toString()).create()
                : value;
    }

    /** Does not record the refused attempt, because that has already happened inside the engine. */
    @ExceptionHandler
    ResponseEntity<RefusalBody> refused(RestException refused) {
        HttpStatus status = Objects.requireNonNullElse(
                HttpStatus.resolve(refused.getStatus().getStatusCode()), HttpStatus.BAD_REQUEST);
        String sentence = Refusal.among(refused).map(Refusal::getMessage).orElse(refused.getMessage());
        return RunRefusals.refusal(status, String.valueOf(sentence));
    }

    @ExceptionHandler
    ResponseEntity<RefusalBody> withoutRight(AuthorizationException noRight) {
        return RunRefusals.refusal(HttpStatus.FORBIDDEN, "You may read this question, not answer it.");
    }

    @ExceptionHandler
    ResponseEntity<RefusalBody> unreadable(HttpMessageNotReadableException unreadable) {
        return RunRefusals.refusal(
                HttpStatus.BAD_REQUEST,
                "The body is not the JSON that was expected: {\"decision\": \"…\", \"comment\": \"…\"}.");
    }
}
