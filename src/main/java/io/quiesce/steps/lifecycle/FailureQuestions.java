package io.quiesce.steps.lifecycle;

import static io.quiesce.record.transcript.Decision.RETRY;

import io.quiesce.core.basics.Json;
import io.quiesce.core.basics.Starter;
import io.quiesce.core.database.DatabaseTrouble;
import io.quiesce.record.transcript.DecisionScope;
import io.quiesce.record.transcript.SupersededException;
import io.quiesce.run.execution.StepFailures;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.runbooks.questions.TaskQuestion;
import io.quiesce.runbooks.questions.TaskQuestions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.camunda.bpm.engine.FormService;
import org.camunda.bpm.engine.IdentityService;
import org.camunda.bpm.engine.TaskService;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/** Reads and answers questions in the name of Quiesce itself. */
@Component
record FailureQuestions(
        TaskQuestions questions,
        TaskService tasks,
        FormService forms,
        IdentityService identity,
        StepFailures failures) {

    private static final Logger log = LoggerFactory.getLogger(FailureQuestions.class);

    /** The user name and the group under which Quiesce answers. */
    static final String ITSELF = "Quiesce";

    private static final String OPERATOR = "operator";

    /** Runs a round of a step that may answer a question. If that fails, the question simply stays open. */
    static Outcome orLeaveToPerson(Run run, Supplier<Outcome> round) {
        try {
            return round.get();
        } catch (RuntimeException e) {
            if (e instanceof SupersededException || DatabaseTrouble.explain(e).isPresent()) {
                throw e;
            }
            log.warn("run {}: a person has to answer, since Quiesce could not: {}", run.id(), e.toString());
            return Outcome.done();
        }
    }

    boolean isClaimed(String task) {
        return tasks.createTaskQuery().taskId(task).taskAssigned().count() > 0;
    }

    /** False if the form has extra fields, or if the answer needs a second person. */
    boolean offers(String task, String answer) {
        Optional<TaskQuestion> question = questions.findByTask(task, "", List.of());
        return question.isPresent()
                && question.get().fields().isEmpty()
                && question.get().choices().stream()
                        .anyMatch(choice -> choice.value().equals(answer) && !choice.force());
    }

    /** Counts the automatic retries of the step that this failure came from. */
    long automaticRetries(Run run, Failure failure) {
        String step = failures.findScope(run.id(), Json.treeOf(failure))
                .map(DecisionScope::step)
                .orElse("");
        return run.decisions().all().stream()
                .filter(decision -> decision.is(RETRY) && decision.person().equals(ITSELF))
                .filter(decision -> decision.step().equals(step))
                .count();
    }

    void answer(String task, String answer, String comment) {
        identity.setAuthentication(ITSELF, List.of(OPERATOR, Starter.QUIESCE));
        try {
            forms.submitTaskForm(task, Map.of("decision", answer, "comment", comment));
        } finally {
            identity.clearAuthentication();
        }
    }
}
