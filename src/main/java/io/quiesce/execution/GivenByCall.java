package io.quiesce.execution;

import io.quiesce.execution.api.StepContext;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.impl.persistence.entity.ExecutionEntity;
import org.camunda.bpm.model.bpmn.instance.CallActivity;
import org.camunda.bpm.model.bpmn.instance.ExtensionElements;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaIn;

/**
 * Reads the inputs that a call activity passes to its phase. Uses the deployed diagram, as users can write variables.
 */
public final class GivenByCall {

    /** The input that holds the id of the called process instance, which is unique to each call. */
    private static final String CALL = "call";

    private GivenByCall() {}

    /** Returns an id for this call of the step's phase, or the step's id if it is not in a called process. */
    public static String phaseOf(StepContext context) {
        return context.inputs().getOrDefault(CALL, context.step());
    }

    /** Returns the named inputs and the id of the called process instance; empty if the process has no caller. */
    public static Map<String, String> to(DelegateExecution execution, Set<String> names) {
        Map<String, String> given = new TreeMap<>();
        ExecutionEntity caller =
                ((ExecutionEntity) execution).getProcessInstance().getSuperExecution();
        if (caller != null && caller.getBpmnModelElementInstance() instanceof CallActivity call) {
            given.put(CALL, execution.getProcessInstanceId());
            ExtensionElements extensions = call.getExtensionElements();
            Collection<CamundaIn> passed =
                    extensions == null ? List.of() : extensions.getChildElementsByType(CamundaIn.class);
            for (CamundaIn in : passed) {
                if (names.contains(String.valueOf(in.getCamundaTarget())) && in.getCamundaSourceExpression() != null) {
                    given.put(in.getCamundaTarget(), in.getCamundaSourceExpression());
                }
            }
        }
        return given;
    }
}
