package io.quiesce.run.changes;

import io.quiesce.run.step.StepContext;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.model.bpmn.instance.BaseElement;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaProperties;

/**
 * The extension properties in which a task says what it leaves and what it clears. They reach the step among its
 * inputs, and come only from the deployed diagram.
 */
public final class ChangeProperties {

    private static final String LEAVES = "leaves";
    private static final String CLEARS = "clears";
    private static final String MARK = "property:";

    private ChangeProperties() {}

    /**
     * Replaces whatever the variables say under the names of the properties.
     *
     * @param ofCall whether the step takes its command from the call of its phase, which then has the properties
     */
    public static void putInto(Map<String, String> inputs, DelegateExecution execution, boolean ofCall) {
        Map<String, String> drawn = new HashMap<>();
        DelegateExecution caller = ofCall ? execution.getProcessInstance().getSuperExecution() : null;
        Stream.concat(Stream.of(execution), Stream.ofNullable(caller))
                .map(DelegateExecution::getBpmnModelElementInstance)
                .map(BaseElement::getExtensionElements)
                .flatMap(Stream::ofNullable)
                .flatMap(extensions -> extensions.getChildElementsByType(CamundaProperties.class).stream())
                .flatMap(properties -> properties.getCamundaProperties().stream())
                .forEach(property -> drawn.putIfAbsent(property.getCamundaName(), property.getCamundaValue()));
        for (String name : List.of(LEAVES, CLEARS)) {
            inputs.compute(MARK + name, (same, variable) -> drawn.get(name));
        }
    }

    public static List<String> leaves(StepContext context) {
        return phrases(context, LEAVES);
    }

    public static List<String> clears(StepContext context) {
        return phrases(context, CLEARS);
    }

    private static List<String> phrases(StepContext context, String property) {
        return Arrays.stream(context.inputs().getOrDefault(MARK + property, "").split(","))
                .map(String::strip)
                .filter(phrase -> !phrase.isEmpty())
                .toList();
    }
}
