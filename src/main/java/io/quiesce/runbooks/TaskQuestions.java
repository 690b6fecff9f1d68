package io.quiesce.runbooks;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quiesce.lease.Lease;
import io.quiesce.lease.Leases;
import io.quiesce.runbooks.TaskQuestion.Choice;
import io.quiesce.runbooks.forms.AskedForm;
import io.quiesce.runbooks.forms.FormReader;
import io.quiesce.transcript.ForceToConfirm;
import io.quiesce.transcript.ForceToConfirm.ForcefulDecision;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.camunda.bpm.engine.AuthorizationException;
import org.camunda.bpm.engine.ProcessEngine;
import org.camunda.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;
import org.camunda.bpm.engine.impl.interceptor.CommandContext;
import org.camunda.bpm.engine.impl.persistence.entity.TaskEntity;
import org.camunda.bpm.engine.variable.VariableMap;
import org.camunda.bpm.engine.variable.value.SerializableValue;
import org.camunda.bpm.engine.variable.value.TypedValue;
import org.camunda.spin.plugin.variable.value.JsonValue;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;

/** Reads the questions of open tasks from the run's own form and diagram, with current values. Thread-safe. */
@Component
public final class TaskQuestions {

    private final ObjectProvider<ProcessEngine> engine;
    private final KeptForce force;
    private final ForceToConfirm toConfirm;
    private final Leases leases;
    private final List<DecisionRule> rules;
    private final ObjectMapper json;
    private final FormReader forms = new FormReader();

    TaskQuestions(
            ObjectProvider<ProcessEngine> engine,
            KeptForce force,
            ForceToConfirm toConfirm,
            Leases leases,
            List<DecisionRule> rules,
            ObjectMapper json) {
        this.engine = engine;
        this.force = force;
        this.toConfirm = toConfirm;
        this.leases = leases;
        this.rules = List.copyOf(rules);
        this.json = json;
    }

    /**
     * Returns the question as this person sees it; empty if the task has ended. Anyone who may look at runs may read a
     * question. The person's rights decide only whether they may answer.
     */
    public Optional<TaskQuestion> of(String taskId, String person, Collection<String> groups) {
        ProcessEngineConfigurationImpl configuration =
                (ProcessEngineConfigurationImpl) engine.getObject().getProcessEngineConfiguration();
        return configuration.getCommandExecutorTxRequired().execute(context -> {
            TaskEntity task = context.getTaskManager().findTaskById(taskId);
            if (task == null) {
                return Optional.empty();
            }
            boolean mayWork = mayWork(task, context);
            return Optional.of(context.runWithoutAuthorization(
                    () -> question(task, context, mayWork, new Visitor(person, groups))));
        });
    }

    private record Visitor(String person, Collection<String> groups) {}

    private static boolean mayWork(TaskEntity task, CommandContext context) {
        try {
            context.getProcessEngineConfiguration().getCommandCheckers().forEach(rights -> rights.checkTaskWork(task));
            return true;
        } catch (AuthorizationException noRight) {
            return false;
        }
    }

    private TaskQuestion question(TaskEntity task, CommandContext context, boolean mayWork, Visitor visitor) {
        Map<String, @Nullable Object> values = values(task, context);
        AskedForm form = TaskForm.of(task)
                .map(text -> forms.read(text.text(), values))
                .orElseGet(() -> new AskedForm("", List.of(), List.of(), "", List.of()));
        List<Choice> choices = new OfferedChoices(AskedQuestion.choices(task), form.choices())
                .all().stream().map(choice -> told(choice, task)).toList();
        Optional<String> whyNot =
                mayWork ? Optional.empty() : Optional.of("You may read this question, not answer it.");
        String question = AskedQuestion.of(task);
        if (question.equals(AskedQuestion.CONFIRM_FORCE)) {
            SecondPerson second = new SecondPerson(
                    task.getName(), toConfirm.of(TaskRun.of(task)).map(ForcefulDecision::person));
            choices = ForceChoices.of(choices, cost(values.get(KeptForce.FORCE)));
            if (second.isWhoAsked(visitor.person())) {
                choices = ForceChoices.toWithdraw(choices);
            } else if (mayWork) {
                whyNot = second.refusal(SecondPerson.CONFIRM, visitor.person(), visitor.groups());
            }
        }
        return new TaskQuestion(
                question,
                whyNot.isEmpty(),
                whyNot.orElse(""),
                form.title(),
                form.parts(),
                choices,
                form.comment(),
                form.fields());
    }

    /** Adds the reason to a choice that a rule currently forbids. */
    private Choice told(Choice choice, TaskEntity task) {
        String rootId = TaskRun.of(task);
        String question = DecisionCheck.question(task);
        String runbook = leases.ofRunIfAny(rootId).map(Lease::runbook).orElse("");
        return rules.stream()
                .filter(rule -> rule.isFor(question, runbook))
                .flatMap(rule -> rule.whyNot(rootId, choice.value()).stream())
                .findFirst()
                .map(why -> new Choice(
                        choice.value(), choice.label(), choice.cost(), choice.force(), choice.needsComment(), why))
                .orElse(choice);
    }

    private static String cost(@Nullable Object force) {
        return force instanceof Map<?, ?> kept && kept.get("cost") instanceof String cost ? cost : "";
    }

    /** Returns the task's variables as Tasklist passes them to the form. */
    private Map<String, @Nullable Object> values(TaskEntity task, CommandContext context) {
        VariableMap variables = FormValues.shown(
                KeptForce.over(task.getVariablesTyped(false), null, force.shownAt(task.getId(), context)));
        Map<String, @Nullable Object> values = new TreeMap<>();
        for (String name : variables.keySet()) {
            TypedValue value = variables.getValueTyped(name);
            values.put(name, value instanceof JsonValue tree ? tree(tree.getValueSerialized()) : plain(value));
        }
        return values;
    }

    /** Returns null for a serialized object. Deserializing it would run code of its class. */
    private static @Nullable Object plain(TypedValue value) {
        return value instanceof SerializableValue ? null : value.getValue();
    }

    private @Nullable Object tree(@Nullable String text) {
        try {
            return text == null ? null : json.readValue(text, Object.class);
        } catch (JsonProcessingException unreadable) {
            return null;
        }
    }
}
