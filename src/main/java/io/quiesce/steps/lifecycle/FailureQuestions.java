package io.quiesce.steps.lifecycle;

import static io.quiesce.record.transcript.decisions.Decision.RETRY;

import io.quiesce.core.basics.Json;
import io.quiesce.record.transcript.Decisions;
import io.quiesce.record.transcript.decisions.DecisionScope;
import io.quiesce.run.execution.StepFailures;
import io.quiesce.run.step.Failure;
import io.quiesce.runbooks.questions.TaskQuestion;
import io.quiesce.runbooks.questions.TaskQuestions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.camunda.bpm.engine.FormService;
import org.camunda.bpm.engine.IdentityService;
import org.camunda.bpm.engine.TaskService;
import org.springframework.stereotype.Component;

/** Reads and answers <i>Resolve failure</i> in the name of Quiesce itself. */
@Component
final class FailureQuestions {

    /** The user name and the group under which Quiesce answers. */
    private static final String ITSELF = "Quiesce";

    private static final String OPERATOR = "operator";

    private final TaskQuestions questions;
    private final TaskService tasks;
    private final FormService forms;
    private final IdentityService identity;
    private final Decisions decisions;
    private final StepFailures failures;

    FailureQuestions(
            TaskQuestions questions,
            TaskService tasks,
            FormService forms,
            IdentityService identity,
            Decisions decisions,
            StepFailures failures) {
        this.questions = questions;
        this.tasks = tasks;
        this.forms = forms;
        this.identity = identity;
        this.decisions = decisions;
        this.failures = failures;
    }

    boolean isClaimed(String task) {
        return tasks.createTaskQuery().taskId(task).taskAssigned().count() > 0;
    }

    /** False if the form has extra fields, or if a retry needs a second person. */
    boolean offersRetry(String task) {
        Optional<TaskQuestion> question = questions.findByTask(task, "", List.of());
        return question.isPresent()
                && question.get().fields().isEmpty()
                && question.get().choices().stream()
                        .anyMatch(choice -> choice.value().equals(RETRY) && !choice.force());
    }

    /** Counts the automatic retries of the step that this failure came from. */
    long automaticRetries(String runId, Failure failure) {
        String step = failures.findScope(runId, Json.treeOf(failure))
                .map(DecisionScope::step)
                .orElse("");
        return decisions.findByRun(runId).stream()
                .filter(decision -> decision.is(RETRY) && decision.person().equals(ITSELF))
                .filter(decision -> decision.step().equals(step))
                .count();
    }

    void retry(String task, String comment) {
        identity.setAuthentication(ITSELF, List.of(OPERATOR));
        try {
            forms.submitTaskForm(task, Map.of("decision", RETRY, "comment", comment));
        } finally {
            identity.clearAuthentication();
        }
    }
}
