package io.quiesce.run.execution;

import io.quiesce.run.step.Run;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.impl.persistence.entity.ExecutionEntity;
import org.camunda.bpm.model.bpmn.instance.CallActivity;
import org.camunda.bpm.model.bpmn.instance.ExtensionElements;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaIn;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaOut;

/**
 * Reads the inputs that a call activity passes to its phase. Uses the deployed diagram, as users can write variables.
 */
public final class CallActivityInputs {

    /** The input that holds the id of the called process instance, which is unique to each call. */
    private static final String CALL = "call";

    private static final String LABEL = "callLabel";

    /** The input that names a command's answer. A call gives it as the target of the Out mapping of {@link #ANSWER}. */
    public static final String KEEP_AS = "keepAs";

    /** The variable in which a phase returns the answer of its command. */
    public static final String ANSWER = "keptAnswer";

    /** The In mappings that may be empty. A template writes one for each of its fields, filled in or not. */
    public static final Set<String> MAY_BE_EMPTY = Set.of("before", "after", "askOn", "lastByCheck");

    private CallActivityInputs() {}

    /** Returns the name under which a call keeps the answer of its phase; empty if it keeps none. */
    public static Optional<String> answerName(CallActivity call) {
        return Stream.ofNullable(call.getExtensionElements())
                .flatMap(extensions -> extensions.getChildElementsByType(CamundaOut.class).stream())
                .filter(out -> ANSWER.equals(out.getCamundaSource()))
                .flatMap(out -> Stream.ofNullable(out.getCamundaTarget()))
                .filter(name -> !name.isBlank())
                .findFirst();
    }

    /** Returns the name of the call of the step's phase; empty if there is none. */
    public static String labelOf(Run run) {
        return run.inputs().getOrDefault(LABEL, "");
    }

    /** Returns an id for this call of the step's phase, or the step's id if it is not in a called process. */
    public static String phaseOf(Run run) {
        return run.inputs().getOrDefault(CALL, run.step());
    }

    /** Returns the named inputs, the call's label and the called instance's id; empty if the process has no caller. */
    public static Map<String, String> read(DelegateExecution execution, Set<String> names) {
        Map<String, String> given = new TreeMap<>();
        ExecutionEntity caller =
                ((ExecutionEntity) execution).getProcessInstance().getSuperExecution();
        if (caller != null && caller.getBpmnModelElementInstance() instanceof CallActivity call) {
            given.put(CALL, execution.getProcessInstanceId());
            given.put(LABEL, Objects.toString(call.getName(), "").strip().replaceAll("\\s+", " "));
            ExtensionElements extensions = call.getExtensionElements();
            Collection<CamundaIn> passed =
                    extensions == null ? List.of() : extensions.getChildElementsByType(CamundaIn.class);
            for (CamundaIn in : passed) {
                if (names.contains(String.valueOf(in.getCamundaTarget())) && in.getCamundaSourceExpression() != null) {
                    given.put(in.getCamundaTarget(), in.getCamundaSourceExpression());
                }
            }
            answerName(call).filter(any -> names.contains(KEEP_AS)).ifPresent(name -> given.put(KEEP_AS, name));
        }
        return given;
    }
}
