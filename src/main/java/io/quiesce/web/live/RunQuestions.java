package io.quiesce.web.live;

import io.quiesce.access.ReservedRightException;
import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.run.lock.ChildRun;
import io.quiesce.run.lock.ChildRuns;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.runbooks.forms.FormField;
import io.quiesce.runbooks.forms.FormPart;
import io.quiesce.runbooks.questions.PlanAtApproval;
import io.quiesce.runbooks.questions.QuestionPlan;
import io.quiesce.runbooks.questions.TaskQuestions;
import io.quiesce.web.control.ClusterPrivileges;
import io.quiesce.web.control.GivenValues;
import io.quiesce.web.history.ActivityQueries;
import io.quiesce.web.history.OpenTask;
import io.quiesce.web.history.RunList;
import io.quiesce.web.visitor.Visitor;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.camunda.bpm.engine.AuthorizationException;
import org.camunda.bpm.engine.FormService;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Lists a run's questions and accepts answers. Answers pass the same checks as in Tasklist. Thread-safe. */
@Component
public final class RunQuestions {

    private final ActivityQueries activityQueries;
    private final RunList runs;
    private final TaskQuestions questions;
    private final PlanAtApproval plans;
    private final FormService forms;
    private final ChildRuns children;
    private final ClusterPrivileges privileges;
    private final ClusterLocks locks;
    private final QuestionContexts questionContexts;
    private final SeriesField seriesField;
    private final NewerScripts newerScripts;

    RunQuestions(
            ActivityQueries activityQueries,
            RunList runs,
            TaskQuestions questions,
            PlanAtApproval plans,
            FormService forms,
            ChildRuns children,
            ClusterPrivileges privileges,
            ClusterLocks locks,
            QuestionContexts questionContexts,
            SeriesField seriesField,
            NewerScripts newerScripts) {
        this.newerScripts = newerScripts;
        this.seriesField = seriesField;
        this.questionContexts = questionContexts;
        this.activityQueries = activityQueries;
        this.runs = runs;
        this.questions = questions;
        this.plans = plans;
        this.forms = forms;
        this.children = children;
        this.privileges = privileges;
        this.locks = locks;
    }

    /** Returns the open questions, the oldest first. Those of a series are followed by those of its current child. */
    public List<OpenQuestion> findOpen(String runId, Visitor visitor) {
        if (runs.rootOf(runId).isEmpty()) {
            throw runs.unknown(runId);
        }
        List<OpenQuestion> open = openIn(runId, "", visitor);
        runs.facts(children.activeIds(runId))
                .forEach(child -> open.addAll(
                        openIn(child.id(), child.node().isEmpty() ? child.cluster() : child.node(), visitor)));
        return open;
    }

    /** @throws RequestRefused if the task does not belong to the run, or is no longer open */
    public OpenQuestion requireOpen(String runId, String taskId, Visitor visitor) {
        requireTaskOf(runId, taskId);
        return findOpen(runId, visitor).stream()
                .filter(question -> question.task().equals(taskId))
                .findFirst()
                .orElseThrow(
                        () -> RequestRefused.notNow("This question is already closed. Your answer was not recorded."));
    }

    private List<OpenQuestion> openIn(String runId, String node, Visitor visitor) {
        List<OpenQuestion> open = new ArrayList<>();
        for (OpenTask task : activityQueries.tasks(runId)) {
            String cluster = locks.findByRun(runId).map(ClusterLock::cluster).orElse("");
            QuestionPlan plan = plans.findByTask(task.id()).orElse(null);
            List<FormPart> situation = Stream.of(cluster)
                    .filter(its -> plan == null && !its.isEmpty())
                    .flatMap(its -> questionContexts.describe(runId, its, task).stream())
                    .toList();
            questions
                    .findByTask(task.id(), visitor.person(), visitor.groups())
                    .map(question -> newerScripts.addTo(question, runId, visitor))
                    .ifPresent(question -> open.add(new OpenQuestion(
                            runId,
                            node,
                            task,
                            question,
                            plan,
                            privileges.mayStart(visitor, cluster),
                            privileges.whoMayAnswer(cluster, task),
                            situation,
                            seriesField.find(runId, cluster, question, visitor).orElse(null))));
        }
        return open;
    }

    /**
     * Answers a question, even if another person has claimed it.
     *
     * @param plan the fingerprint of the plan that the person read; the answer is refused if the run has another now
     * @param answer {@code decision}, {@code comment} and the other fields of the form, by name
     */
    public void answer(
            String runId, String taskId, Optional<String> plan, Map<String, @Nullable Object> answer, Visitor visitor) {
        String asking = requireTaskOf(runId, taskId);
        plan.ifPresent(read -> requireSamePlan(taskId, read));
        if (NewerScripts.REPLAN.equals(answer.get("decision"))
                && requireOpen(runId, taskId, visitor).choices().stream()
                        .anyMatch(choice -> choice.value().equals(NewerScripts.REPLAN))) {
            newerScripts.replan(asking, visitor);
            return;
        }
        Optional<FormField> offered = Optional.ofNullable(answer.get(SeriesField.KEY))
                .map(any -> requireOpen(runId, taskId, visitor).skipField());
        if (offered.isPresent()) {
            seriesField.answer(asking, offered.get(), answer, visitor, rest -> submit(taskId, rest));
        } else {
            submit(taskId, answer);
        }
    }

    private void submit(String taskId, Map<String, @Nullable Object> answer) {
        try {
            forms.submitTaskForm(taskId, GivenValues.variables(answer));
        } catch (AuthorizationException noRight) {
            String why = noRight instanceof ReservedRightException reserved
                    ? reserved.getMessage()
                    : "You do not have permission to answer this question.";
            throw RequestRefused.notAllowed(why).asRecorded();
        }
    }

    /** Returns the id of the run that asks. */
    private String requireTaskOf(String runId, String taskId) {
        Optional<String> runOfTask = runs.task(taskId).map(task -> task.getRootProcessInstanceId());
        Optional<String> itsSeries = runOfTask.flatMap(children::find).map(ChildRun::parentId);
        if (!runOfTask.equals(Optional.of(runId)) && !itsSeries.equals(Optional.of(runId))) {
            throw RequestRefused.unknown("question in this run", taskId);
        }
        return runOfTask.orElseThrow();
    }

    private void requireSamePlan(String taskId, String read) {
        plans.findByTask(taskId)
                .map(plan -> plan.view().path("hash").asText())
                .filter(current -> !current.equals(read))
                .ifPresent(current -> {
                    throw RequestRefused.notNow(
                            "The plan has changed since you read it: its fingerprint is %s, not %s. Read it again."
                                    .formatted(current, read));
                });
    }
}
