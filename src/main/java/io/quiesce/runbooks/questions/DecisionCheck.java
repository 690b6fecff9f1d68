package io.quiesce.runbooks.questions;

import static io.quiesce.record.transcript.Question.APPROVE_PLAN;
import static io.quiesce.record.transcript.Question.CONFIRM_FORCE;
import static io.quiesce.record.transcript.Question.RESOLVE_FAILURE;
import static io.quiesce.runbooks.questions.TaskVariableOverrides.FORCE;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quiesce.core.basics.Json;
import io.quiesce.core.basics.SamePerson;
import io.quiesce.core.basics.ServiceAccounts;
import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.record.transcript.Answer;
import io.quiesce.record.transcript.Answer.AnsweredTask;
import io.quiesce.record.transcript.DecisionScope;
import io.quiesce.record.transcript.Decisions;
import io.quiesce.record.transcript.ForceToConfirm;
import io.quiesce.record.transcript.ForcefulDecision;
import io.quiesce.record.transcript.Question;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.run.execution.CallActivityInputs;
import io.quiesce.run.execution.Downtimes;
import io.quiesce.run.execution.Work;
import io.quiesce.run.lock.ChildRuns;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.run.step.StepCatalogue;
import io.quiesce.run.step.StepVariables;
import io.quiesce.runbooks.forms.TaskForm;
import io.quiesce.runbooks.questions.DecisionScopes.Covered;
import io.quiesce.runbooks.rules.model.DrawnQuestion;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.camunda.bpm.engine.impl.persistence.entity.TaskEntity;
import org.camunda.spin.plugin.variable.SpinValues;
import org.springframework.stereotype.Component;

/**
 * Checks a person's answer at a user task and records the decision. The record includes the variables that the task's
 * form showed at that moment.
 */
@Component
public final class DecisionCheck {

    private static final String RETRY_ONCE_FIXED = "retryOnceMended";
    private static final String RETRY_ONCE_PASSED = "retryOncePassed";

    private final Transcript transcript;
    private final Decisions decisions;
    private final DecisionScopes scopes;
    private final ForceToConfirm toConfirm;
    private final TaskVariableOverrides taskVariableOverrides;
    private final PlanAtApproval plan;
    private final TaskQuestions questions;
    private final ClusterLocks locks;
    private final List<DecisionRule> rules;
    private final Work work;
    private final StepVariables variables;
    private final SecondApprover secondApprover;
    private final SamePerson same;
    private final ChildRuns children;
    private final Downtimes downtimes;

    DecisionCheck(
            Transcript transcript,
            Decisions decisions,
            DecisionScopes scopes,
            ForceToConfirm toConfirm,
            TaskVariableOverrides taskVariableOverrides,
            PlanAtApproval plan,
            TaskQuestions questions,
            ClusterLocks locks,
            List<DecisionRule> rules,
            Work work,
            StepCatalogue steps,
            SecondApprover secondApprover,
            SamePerson same,
            ChildRuns children,
            Downtimes downtimes) {
        this.transcript = transcript;
        this.decisions = decisions;
        this.scopes = scopes;
        this.toConfirm = toConfirm;
        this.taskVariableOverrides = taskVariableOverrides;
        this.plan = plan;
        this.questions = questions;
        this.locks = locks;
        this.rules = List.copyOf(rules);
        this.work = work;
        this.variables = steps.variables();
        this.secondApprover = secondApprover;
        this.same = same;
        this.children = children;
        this.downtimes = downtimes;
    }

    public void answered(TaskEntity task, Choices choices) {
        String runId = TaskRun.runId(task);
        try {
            checkAndRecord(runId, task, choices, Respondent.current(task.getProcessEngineServices()));
        } catch (RequestRefused refused) {
            throw refused.inRun(runId);
        }
    }

    private void checkAndRecord(String runId, TaskEntity task, Choices choices, Respondent person) {
        String choice = Objects.toString(task.getVariable("decision"), "");
        String comment = Objects.toString(task.getVariable("comment"), "").strip();
        choices.refusal(task.getName(), choice, comment).ifPresent(DecisionCheck::refuse);
        Question question = question(task);
        if (question == CONFIRM_FORCE) {
            checkSecondPerson(runId, task, choice, person);
        }
        if (choice.equals(DrawnQuestion.APPROVE)) {
            secondApprover.refusal(runId, person).ifPresent(DecisionCheck::refuse);
        }
        if (choices.forceful().contains(choice) && ServiceAccounts.isServiceAccount(person.groups())) {
            refuse(ServiceAccounts.NO_PERSON);
        }
        Optional<Covered> force =
                choices.forceful().contains(choice) ? Optional.of(scopes.coveredByForce(task)) : Optional.empty();
        DecisionScope scope = force.map(Covered::scope).orElseGet(() -> scopes.scopeOfPlainChoice(task));
        askRules(runId, task, choice, scope, person, force.isEmpty());

        String shown = shownValues(task).toString();
        String label = questions.label(task, choice, person);
        if (question == CONFIRM_FORCE) {
            toConfirm.close(
                    runId,
                    task.getId(),
                    choice.equals(SecondPerson.CONFIRM) ? Optional.of(person.name()) : Optional.empty());
        }
        Optional<String> request = force.map(covered -> forceRequest(task, choices, covered)
                .put("askedBy", person.name())
                .put("choice", choice)
                .put("comment", comment)
                .toString());
        request.ifPresent(text -> task.getExecution()
                .getProcessInstance()
                .setVariable(FORCE, SpinValues.jsonValue(text).create()));
        AnsweredTask answered = new AnsweredTask(
                runId, task.getProcessInstanceId(), task.getId(), task.getTaskDefinitionKey(), question);
        decisions.record(new Answer(answered, person.name(), choice, label, comment, shown, scope, request));
        if (!person.isQuiesce()) {
            downtimes.release(runId);
            if (choice.equals(DrawnQuestion.APPROVE)) {
                locks.markApprovedByPerson(runId);
            }
        }
    }

    private void checkSecondPerson(String runId, TaskEntity task, String choice, Respondent person) {
        SecondPerson second = new SecondPerson(
                task.getName(), toConfirm.findByTask(runId, task.getId()).map(ForcefulDecision::person), same);
        second.refusal(choice, person.name(), person.groups()).ifPresent(DecisionCheck::refuse);
        if (second.isWhoAsked(person.name())) {
            transcript.note(runId, person.name(), "%s withdrew the request for force.".formatted(person.name()));
        }
    }

    private static boolean isServiceAccount(String login, TaskEntity task) {
        return ServiceAccounts.isServiceAccount(
                Respondent.named(login, task.getProcessEngineServices().getIdentityService())
                        .groups());
    }

    private static void refuse(String sentence) {
        throw RequestRefused.wrong(sentence);
    }

    private void askRules(
            String runId, TaskEntity task, String choice, DecisionScope scope, Respondent person, boolean isAlone) {
        Question question = question(task);
        Optional<ClusterLock> lock = locks.findByRun(runId);
        SecondPerson second = new SecondPerson(task.getName(), secondApprover.requester(runId), same);
        String runbook = lock.map(ClusterLock::runbook).orElse("");
        for (DecisionRule rule : rules) {
            if (rule.isFor(question, runbook)) {
                Optional<String> why = rule.needsSecondPerson(runId, choice);
                Optional<String> refusal = second.refusal(choice, person.name(), person.groups());
                if (why.isPresent() && refusal.isPresent()) {
                    throw RequestRefused.wrong(why.get() + " " + refusal.get());
                }
                if (why.isPresent()
                        && lock.filter(held -> isServiceAccount(held.person(), task))
                                .isPresent()) {
                    refuse("%s %s A person must start this run.".formatted(why.get(), ServiceAccounts.NO_PERSON));
                }
                rule.check(runId, choice, scope);
                if (isAlone) {
                    rule.decidedAlone(runId, choice, scope);
                }
                rule.answered(runId, choice, person.name());
            }
        }
    }

    /**
     * Offers <i>Confirm force</i> also to the person who asked for force, who can withdraw the request there. For a
     * failure that may be temporary, starts background work that checks whether it has passed.
     */
    public void opened(TaskEntity task) {
        // the variable may still hold a failure that is fixed, while the task asks about something else
        if (question(task) == RESOLVE_FAILURE && DecisionScopes.showsFailure(task)) {
            JsonNode failure = ShownValues.variable(task, "failure");
            Map<String, String> inputs = Map.of("task", task.getId(), "failure", failure.toString());
            if (!failure.path("silent").isEmpty() || !failure.path("notDown").isEmpty()) {
                work.beginBeside(task.getExecution(), RETRY_ONCE_FIXED, inputs);
            } else if (!failure.path("passing").isEmpty()) {
                work.beginBeside(task.getExecution(), RETRY_ONCE_PASSED, inputs);
            }
        }
        if (question(task) == APPROVE_PLAN && children.find(TaskRun.runId(task)).isPresent()) {
            work.beginBeside(task.getExecution(), RETRY_ONCE_PASSED, Map.of("task", task.getId()));
        }
        if (question(task) == CONFIRM_FORCE) {
            toConfirm.assign(TaskRun.runId(task), task.getProcessInstanceId(), task.getId());
            toConfirm
                    .findByTask(TaskRun.runId(task), task.getId())
                    .map(ForcefulDecision::person)
                    .filter(person -> !person.isEmpty())
                    .ifPresent(task::addCandidateUser);
        }
    }

    /** Handles a task that closes unanswered. Writes a transcript note if the cause of the question has gone. */
    public void withdrawn(TaskEntity task) {
        String runId = TaskRun.runId(task);
        work.endBeside(task.getExecution(), RETRY_ONCE_FIXED);
        work.endBeside(task.getExecution(), RETRY_ONCE_PASSED);
        if (question(task) == CONFIRM_FORCE) {
            toConfirm.close(runId, task.getId(), Optional.empty());
        }
        List<String> closedBy =
                AskedQuestion.choices(task).map(Choices::closedBy).orElse(List.of());
        if (closedBy.stream().anyMatch(gone -> Boolean.TRUE.equals(task.getVariable(gone)))) {
            transcript.note(
                    runId,
                    "The question '%s' closed by itself: the run continues without an answer."
                            .formatted(task.getName()));
        }
    }

    /**
     * Returns the task's question. An approval counts as an editor's own question if no pre-flight checks have made a
     * plan.
     */
    static Question question(TaskEntity task) {
        Question question = AskedQuestion.identify(task);
        return question == APPROVE_PLAN && task.getVariable("planHash") == null ? Question.CUSTOM : question;
    }

    private static ObjectNode forceRequest(TaskEntity task, Choices choices, Covered covered) {
        return Json.object()
                .put(
                        "cost",
                        CallActivityInputs.read(task.getExecution(), Set.of("cost"))
                                .getOrDefault("cost", choices.cost()))
                .put("question", choices.question().orElse(task.getName()))
                .put("note", covered.note())
                .set("what", withDisks(covered.rows()));
    }

    /** Puts the disk's name before each volume. Both people who decide know a volume by its disk. */
    private static JsonNode withDisks(JsonNode rows) {
        for (JsonNode row : rows) {
            String disk = row.path("disk").asText();
            if (!disk.isEmpty() && row instanceof ObjectNode volume) {
                volume.put("what", disk + ", " + row.path("what").asText());
            }
            if (row.has("file") && !row.has("size") && row instanceof ObjectNode volume) {
                // an empty cell would read as nothing to lose
                volume.put("size", "unknown");
            }
        }
        return rows;
    }

    private ObjectNode shownValues(TaskEntity task) {
        Optional<TaskForm> form = TaskForm.of(task);
        ObjectNode shown = ShownValues.collect(form, task, variables);
        plan.variable(task).ifPresent(view -> shown.set(PlanAtApproval.VARIABLE, view));
        if (question(task) == CONFIRM_FORCE) {
            taskVariableOverrides.text(task).ifPresent(text -> shown.set(FORCE, Json.readTree(FORCE, text)));
        }
        // the variables hold more than the form shows, so record the form's tables too
        form.map(TaskForm::tables)
                .filter(tables -> !tables.isEmpty())
                .ifPresent(tables -> shown.set(ShownValues.TABLES, tables));
        return shown;
    }
}
