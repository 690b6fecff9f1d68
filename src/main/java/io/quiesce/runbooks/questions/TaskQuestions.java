package io.quiesce.runbooks.questions;

import io.quiesce.core.basics.SamePerson;
import io.quiesce.core.basics.ServiceAccounts;
import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.inventory.ClusterRight;
import io.quiesce.record.transcript.DecisionScope;
import io.quiesce.record.transcript.ForceToConfirm;
import io.quiesce.record.transcript.ForcefulDecision;
import io.quiesce.record.transcript.Question;
import io.quiesce.run.Engine;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.run.lock.ClusterRules;
import io.quiesce.runbooks.forms.AskedForm;
import io.quiesce.runbooks.forms.FormReader;
import io.quiesce.runbooks.forms.FormValues;
import io.quiesce.runbooks.forms.TaskForm;
import io.quiesce.runbooks.rules.model.DrawnQuestion;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.camunda.bpm.engine.ProcessEngine;
import org.camunda.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;
import org.camunda.bpm.engine.impl.interceptor.Command;
import org.camunda.bpm.engine.impl.interceptor.CommandContext;
import org.camunda.bpm.engine.impl.persistence.entity.TaskEntity;
import org.camunda.bpm.engine.variable.VariableMap;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Reads the questions of open tasks from the run's own form and diagram, with current values. Thread-safe. */
@Component
public final class TaskQuestions {

    private static final String WITHDRAW = "Withdraw";

    private final Engine engine;
    private final TaskVariableOverrides force;
    private final ForceToConfirm toConfirm;
    private final ClusterLocks locks;
    private final List<DecisionRule> rules;
    private final SecondApprover secondApprover;
    private final SamePerson same;
    private final ClusterRules clusterRules;
    private final DecisionScopes scopes;
    private final FormReader forms = new FormReader();

    TaskQuestions(
            Engine engine,
            TaskVariableOverrides force,
            ForceToConfirm toConfirm,
            ClusterLocks locks,
            List<DecisionRule> rules,
            SecondApprover secondApprover,
            SamePerson same,
            ClusterRules clusterRules,
            DecisionScopes scopes) {
        this.engine = engine;
        this.force = force;
        this.toConfirm = toConfirm;
        this.locks = locks;
        this.rules = List.copyOf(rules);
        this.secondApprover = secondApprover;
        this.same = same;
        this.clusterRules = clusterRules;
        this.scopes = scopes;
    }

    /**
     * Returns the question as this person sees it; empty if the task has ended. Anyone who may look at runs may read a
     * question. The person's rights decide only whether they may answer.
     */
    public Optional<TaskQuestion> findByTask(String taskId, String person, Collection<String> groups) {
        return readOpenTask(engine.get(), taskId, (task, context) -> {
            boolean mayWork = TaskRights.mayWork(task, context);
            return Optional.of(context.runWithoutAuthorization(
                    () -> question(task, context, mayWork, new Respondent(person, groups))));
        });
    }

    /** Returns a sentence on who cannot approve at this task; an empty one if it is no approval, or excludes nobody. */
    public String whoCannotApprove(String taskId) {
        return readOpenTask(
                        engine.get(),
                        taskId,
                        (task, context) -> AskedQuestion.choices(task)
                                .filter(choices -> choices.allowed().contains(DrawnQuestion.APPROVE))
                                .map(choices -> secondApprover.sentence(TaskRun.runId(task))))
                .orElse("");
    }

    /**
     * Returns empty if the task has ended. The engine loads a task's execution and variables lazily, so a task that
     * ends during the reading fails it in various ways. A second reading then finds no task, while a real fault recurs.
     */
    static <T> Optional<T> readOpenTask(
            ProcessEngine engine, String taskId, BiFunction<TaskEntity, CommandContext, Optional<T>> reader) {
        var configuration = (ProcessEngineConfigurationImpl) engine.getProcessEngineConfiguration();
        Command<Optional<T>> reading =
                context -> Optional.ofNullable(context.getTaskManager().findTaskById(taskId))
                        .flatMap(task -> reader.apply(task, context));
        try {
            return configuration.getCommandExecutorTxRequired().execute(reading);
        } catch (RuntimeException perhapsEnded) {
            return configuration.getCommandExecutorTxRequired().execute(reading);
        }
    }

    /** Returns the label of a choice as this person saw it; empty if the form has none. Call it inside the engine. */
    String label(TaskEntity task, String choice, Respondent person) {
        if (AskedQuestion.identify(task) == Question.CONFIRM_FORCE && isOwnRequest(task, person)) {
            return WITHDRAW;
        }
        return TaskForm.of(task).flatMap(form -> form.labelOfChoice(choice)).orElse("");
    }

    private boolean isOwnRequest(TaskEntity task, Respondent person) {
        return toConfirm
                .findByTask(TaskRun.runId(task), task.getId())
                .map(ForcefulDecision::person)
                .filter(asked -> same.isSame(asked, person.name()))
                .isPresent();
    }

    private TaskQuestion question(TaskEntity task, CommandContext context, boolean mayWork, Respondent reader) {
        Map<String, @Nullable Object> values = values(task, context);
        AskedForm form = TaskForm.of(task)
                .map(deployed -> forms.read(deployed.form(), values))
                .orElse(AskedForm.NONE);
        Optional<DecisionScope> failure = scopes.failure(task);
        List<OfferedChoice> choices = new OfferedChoices(AskedQuestion.choices(task), form.choices())
                .all().stream()
                        .map(choice -> withRuleRefusal(choice, task, failure, reader))
                        .toList();
        Optional<String> whyNot = mayWork ? Optional.empty() : Optional.of(whyNoRight(task, reader));
        if (AskedQuestion.identify(task) == Question.CONFIRM_FORCE) {
            SecondPerson second = new SecondPerson(
                    task.getName(),
                    toConfirm.findByTask(TaskRun.runId(task), task.getId()).map(ForcefulDecision::person),
                    same);
            String cost = cost(values.get(TaskVariableOverrides.FORCE));
            choices = choices.stream()
                    .map(choice -> withCostIfConfirming(choice, cost))
                    .toList();
            if (second.isWhoAsked(reader.name())) {
                choices = toWithdraw(choices);
            } else if (mayWork) {
                whyNot = second.refusal(SecondPerson.CONFIRM, reader.name(), reader.groups());
            }
        }
        if (ServiceAccounts.isServiceAccount(reader.groups())) {
            choices = choices.stream()
                    .map(choice -> choice.force() ? choice.refusedBecause(ServiceAccounts.NO_PERSON) : choice)
                    .toList();
        }
        return TaskQuestion.of(AskedQuestion.id(task), form, choices, whyNot, AskedQuestion.helpPath(task));
    }

    private String whyNoRight(TaskEntity task, Respondent reader) {
        return clusterRules
                .findByRun(TaskRun.runId(task))
                .refusal(ClusterRight.ANSWER, reader.groups())
                .orElse("You do not have permission to answer this question.");
    }

    /** Adds the reason to a choice that a rule currently forbids. */
    private OfferedChoice withRuleRefusal(
            OfferedChoice choice, TaskEntity task, Optional<DecisionScope> failure, Respondent reader) {
        String runId = TaskRun.runId(task);
        Question question = DecisionCheck.question(task);
        String runbook = locks.findByRun(runId).map(ClusterLock::runbook).orElse("");
        return rules.stream()
                .filter(rule -> rule.isFor(question, runbook))
                .flatMap(rule -> rule
                        .whyNot(runId, choice.value())
                        .or(() -> failure.flatMap(scope -> refusal(rule, runId, choice.value(), scope)))
                        .stream())
                .findFirst()
                .or(() -> choice.value().equals(DrawnQuestion.APPROVE)
                        ? secondApprover.whyNot(runId, reader)
                        : Optional.empty())
                .map(choice::refusedBecause)
                .orElse(choice);
    }

    private static Optional<String> refusal(DecisionRule rule, String runId, String choice, DecisionScope scope) {
        try {
            rule.check(runId, choice, scope);
            return Optional.empty();
        } catch (RequestRefused refused) {
            return Optional.ofNullable(refused.getMessage());
        }
    }

    private static OfferedChoice withCostIfConfirming(OfferedChoice choice, String cost) {
        String fullCost = (choice.cost() + " " + cost).strip();
        return choice.value().equals(SecondPerson.CONFIRM)
                ? new OfferedChoice(choice.value(), choice.label(), fullCost, true, choice.needsComment())
                : choice;
    }

    /** Returns the only choice for the person who asked for force: to withdraw the request. */
    private static List<OfferedChoice> toWithdraw(List<OfferedChoice> choices) {
        return choices.stream()
                .filter(choice -> choice.value().equals(SecondPerson.REFUSE))
                .map(choice -> new OfferedChoice(choice.value(), WITHDRAW, choice.cost(), false, choice.needsComment()))
                .toList();
    }

    private static String cost(@Nullable Object force) {
        return force instanceof Map<?, ?> kept && kept.get("cost") instanceof String cost ? cost : "";
    }

    /** Returns the task's variables as Tasklist passes them to the form. */
    private Map<String, @Nullable Object> values(TaskEntity task, CommandContext context) {
        VariableMap variables = FormValues.withVisibleText(TaskVariableOverrides.overridden(
                task.getVariablesTyped(false), null, force.overridesAt(task.getId(), context)));
        Map<String, @Nullable Object> values = new TreeMap<>();
        variables.keySet().forEach(name -> values.put(name, FormValues.plain(variables.getValueTyped(name))));
        return values;
    }
}
