package io.quiesce.runbooks.questions;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.core.facts.TimeFormat;
import io.quiesce.record.transcript.Question;
import io.quiesce.run.Engine;
import io.quiesce.run.lock.WaitingRun;
import io.quiesce.run.lock.WaitingRuns;
import io.quiesce.runbooks.folder.ShippedFiles;
import io.quiesce.runbooks.forms.TaskForm;
import java.time.Clock;
import java.util.Optional;
import org.camunda.bpm.engine.impl.persistence.entity.TaskEntity;
import org.springframework.stereotype.Component;

/** Supplies an approval task with the stored plan of its run, whatever its form and its variables say. Thread-safe. */
@Component
public final class PlanAtApproval {

    /** The variable that forms of plans show. */
    static final String VARIABLE = "planView";

    private final Engine engine;
    private final PlanViews views;
    private final String shippedForm;
    private final WaitingRuns waiting;
    private final Clock clock;

    PlanAtApproval(Engine engine, PlanViews views, ShippedFiles shipped, WaitingRuns waiting, Clock clock) {
        this.engine = engine;
        this.views = views;
        this.waiting = waiting;
        this.clock = clock;
        this.shippedForm = shipped.readForms().texts().getOrDefault("approve-plan.form", "");
    }

    /** Returns the value that replaces the variable; empty for other tasks. */
    Optional<JsonNode> variable(TaskEntity task) {
        return runOfApproval(task).flatMap(runId -> views.findStored(runId).map(view -> view.forForm(runId)));
    }

    /** Returns empty unless the task is open and approves a plan. The caller checks the right to look at the run. */
    public Optional<QuestionPlan> findByTask(String taskId) {
        return TaskQuestions.readOpenTask(
                engine.get(), taskId, (task, context) -> context.runWithoutAuthorization(() -> findByTask(task)));
    }

    private Optional<QuestionPlan> findByTask(TaskEntity task) {
        return runOfApproval(task)
                .flatMap(runId -> views.findOrRebuild(runId)
                        .map(view -> new QuestionPlan(
                                view.shortened(), "/runs/%s/plan".formatted(runId), formRepeats(task), starts(runId))));
    }

    /** A plan that is approved after its time starts at once. */
    private String starts(String runId) {
        return waiting.find(runId)
                .map(WaitingRun::notBefore)
                .filter(clock.instant()::isBefore)
                .map(time -> "at " + TimeFormat.text(time))
                .orElse("now");
    }

    private boolean formRepeats(TaskEntity task) {
        return TaskForm.of(task).map(TaskForm::text).filter(shippedForm::equals).isPresent()
                && views.findStored(TaskRun.runId(task)).isPresent();
    }

    private static Optional<String> runOfApproval(TaskEntity task) {
        return AskedQuestion.identify(task) == Question.APPROVE_PLAN
                ? Optional.of(TaskRun.runId(task))
                : Optional.empty();
    }
}
