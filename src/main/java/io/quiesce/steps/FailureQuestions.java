package io.quiesce.steps;

import io.quiesce.json.Json;
import io.quiesce.runbooks.TaskQuestion;
import io.quiesce.runbooks.TaskQuestions;
import io.quiesce.transcript.Transcript;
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
    private static final String RETRY = "retry";

    private final TaskQuestions questions;
    private final TaskService tasks;
    private final FormService forms;
    private final IdentityService identity;
    private final Transcript transcript;

    FailureQuestions(
            TaskQuestions questions,
            TaskService tasks,
            FormService forms,
            IdentityService identity,
            Transcript transcript) {
        this.questions = questions;
        this.tasks = tasks;
        this.forms = forms;
        this.identity = identity;
        this.transcript = transcript;
    }

    boolean isClaimed(String task) {
        return tasks.createTaskQuery().taskId(task).taskAssigned().count() > 0;
    }

    /** False if the form has extra fields, or if a retry needs a second person. */
    boolean offersRetry(String task) {
        Optional<TaskQuestion> question = questions.of(task, "", List.of());
        return question.isPresent()
                && question.get().fields().isEmpty()
                && question.get().choices().stream()
                        .anyMatch(choice -> choice.value().equals(RETRY) && !choice.force());
    }

    /** A retry whose form named no step counts for every step. */
    long automaticRetries(String rootId, String step) {
        return transcript.shownWhen(rootId, RETRY, ITSELF).stream()
                .map(shown -> Json.readTree("what a decision was about", shown))
                .map(form -> form.path("failure").path("step").asText())
                .filter(failedStep -> failedStep.isEmpty() || failedStep.equals(step))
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
