package io.quiesce.run.execution;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.run.step.ChangeProperties;
import io.quiesce.run.step.Failure;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.camunda.bpm.engine.delegate.BpmnError;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.impl.bpmn.behavior.AbstractBpmnActivityBehavior;
import org.camunda.bpm.engine.impl.persistence.entity.ExecutionEntity;
import org.camunda.bpm.engine.impl.pvm.delegate.ActivityExecution;
import org.camunda.bpm.model.bpmn.instance.FlowElement;
import org.camunda.spin.plugin.variable.SpinValues;
import org.jspecify.annotations.Nullable;

/**
 * The Camunda side of a step: queues the work and waits. When the outcome arrives, sets the variables and leaves the
 * task or raises {@code StepFailed}. Stateless.
 */
public final class StepBehavior extends AbstractBpmnActivityBehavior {

    private static final int MAX_INPUT = 4000;

    private final String bean;
    private final Set<String> ofTask;
    private final Set<String> ofCall;
    private final Work work;

    /**
     * @param ofTask inputs read only from the task, because users can write a process variable of the same name
     * @param ofCall inputs read from the call activity, unless the task itself supplies them
     */
    StepBehavior(String bean, Set<String> ofTask, Set<String> ofCall, Work work) {
        this.bean = bean;
        this.ofTask = Set.copyOf(ofTask);
        this.ofCall = Set.copyOf(ofCall);
        this.work = work;
    }

    public String bean() {
        return bean;
    }

    /** Whether a signal carries the outcome of a step. */
    public static boolean isOutcome(@Nullable Object signalData) {
        return signalData instanceof StoredOutcome;
    }

    @Override
    public void execute(ActivityExecution execution) {
        work.begin((ExecutionEntity) execution, execution.getActivityInstanceId(), bean, inputs(execution));
    }

    @Override
    public void signal(ActivityExecution execution, String signalName, @Nullable Object signalData) throws Exception {
        if (!(signalData instanceof StoredOutcome outcome)) {
            throw new IllegalStateException("the step %s waits for its own outcome and cannot be signalled from outside"
                    .formatted(execution.getCurrentActivityName()));
        }
        executeWithErrorPropagation(execution, () -> {
            leaveWith(execution, outcome);
            return null;
        });
    }

    private void leaveWith(ActivityExecution execution, StoredOutcome outcome) throws Exception {
        outcome.variables().forEach(execution::setVariable);
        outcome.shown().forEach((name, value) -> execution.setVariable(name, spin(value)));
        Failure failure = outcome.failure();
        if (failure == null) {
            leave(execution);
        } else {
            execution.setVariable("failure", spin(FailureWords.addTo(failure, label(execution))));
            throw new BpmnError(failure.leadsToReturn() ? Failure.NOT_SPARED : Failure.CODE, failure.text());
        }
    }

    /** A phase that takes its command from its call has the label of that call. */
    private static String label(ActivityExecution execution) {
        DelegateExecution caller = execution.getProcessInstance().getSuperExecution();
        boolean isOfCall = caller != null && execution.getProcessInstance().hasVariableLocal("command");
        FlowElement drawn = (caller != null && isOfCall ? caller : execution).getBpmnModelElementInstance();
        return Objects.requireNonNullElse(drawn.getName(), drawn.getId())
                .strip()
                .replaceAll("\\s+", " ");
    }

    private static Object spin(JsonNode value) {
        return SpinValues.jsonValue(value.toString()).create();
    }

    /**
     * Collects the step's inputs. A variable is silently left out if it is not a string, number or boolean, or has more
     * than {@value #MAX_INPUT} characters.
     */
    private Map<String, String> inputs(ActivityExecution execution) {
        Map<String, String> inputs = new TreeMap<>();
        for (String name : execution.getVariableNames()) {
            Object value = ofTask.contains(name) ? execution.getVariableLocal(name) : execution.getVariable(name);
            if (value instanceof String || value instanceof Number || value instanceof Boolean) {
                String text = value.toString();
                if (text.length() <= MAX_INPUT) {
                    inputs.put(name, text);
                }
            }
        }
        Set<String> fromCall = new TreeSet<>(ofCall);
        fromCall.removeIf(
                name -> ofTask.contains(name) && !inputs.getOrDefault(name, "").isBlank());
        if (!fromCall.isEmpty()) {
            inputs.keySet().removeAll(fromCall);
            inputs.putAll(CallActivityInputs.read(execution, fromCall));
        }
        ChangeProperties.putInto(inputs, execution, fromCall.contains("command"));
        return inputs;
    }
}
