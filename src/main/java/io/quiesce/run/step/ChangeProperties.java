package io.quiesce.run.step;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.model.bpmn.instance.BaseElement;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaProperties;

/**
 * Reads the BPMN extension properties of a task: which open changes it {@code leaves} and {@code clears}, and which
 * nodes it applies to. They are passed with the step's inputs, but come only from the deployed diagram.
 */
public final class ChangeProperties {

    private static final String LEAVES = "leaves";
    private static final String CLEARS = "clears";
    private static final String REPAIRED_BY = "repairedBy";
    private static final String ONLY_WHERE_OPEN = "onlyWhereOpen";
    private static final String ONLY_WHERE_LEFT = "onlyWhereLeft";
    private static final String LAST_BY_CHECK = "lastByCheck";
    private static final String STARTS_FIRST = "startsFirst";
    public static final String STOPS_SERVICES = "stopsServices";
    private static final String MARK = "property:";

    private ChangeProperties() {}

    /**
     * Copies the properties into the inputs, replacing any process variable that imitates one.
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
        for (String name : List.of(
                LEAVES,
                CLEARS,
                REPAIRED_BY,
                ONLY_WHERE_OPEN,
                ONLY_WHERE_LEFT,
                LAST_BY_CHECK,
                STARTS_FIRST,
                STOPS_SERVICES)) {
            inputs.compute(MARK + name, (same, variable) -> drawn.get(name));
        }
    }

    /** Converts the {@code clears} property of a task in another diagram into an input for the current step. */
    public static Map<String, String> clearsAsInput(Map<String, String> properties) {
        return Map.of(MARK + CLEARS, properties.getOrDefault(CLEARS, ""));
    }

    public static List<String> leaves(Run run) {
        return phrases(run, LEAVES);
    }

    public static List<String> clears(Run run) {
        return phrases(run, CLEARS);
    }

    /** @param properties those of a task in a diagram */
    public static List<String> clears(Map<String, String> properties) {
        return phrases(properties.getOrDefault(CLEARS, ""));
    }

    /**
     * Returns the open changes that limit a wait: it polls only nodes that have had one of them during this run. If the
     * list is empty, it polls all selected nodes.
     */
    public static List<String> onlyWhereLeft(Run run) {
        return phrases(run, ONLY_WHERE_LEFT);
    }

    /** Returns the id of the runbook that undoes the task's open changes. */
    public static Optional<String> repairedBy(Run run) {
        return value(run, REPAIRED_BY);
    }

    /** Whether the command is sent only to nodes that have one of the open changes listed in {@code clears}. */
    public static boolean isOnlyWhereOpen(Run run) {
        return value(run, ONLY_WHERE_OPEN).equals(Optional.of("true"));
    }

    /** Returns the label of an earlier check. The nodes that this check reports get the command last. */
    public static Optional<String> lastByCheck(Run run) {
        return value(run, LAST_BY_CHECK);
    }

    /** Whether the change stands for the reboot in a restart of services. */
    public static boolean stopsServices(Run run) {
        return value(run, STOPS_SERVICES).equals(Optional.of("true"));
    }

    /** Whether a check names the node that starts first, or a command goes to that node before the others. */
    public static boolean startsFirst(Run run) {
        return value(run, STARTS_FIRST).equals(Optional.of("true"));
    }

    private static Optional<String> value(Run run, String property) {
        return Optional.ofNullable(run.inputs().get(MARK + property))
                .map(String::strip)
                .filter(text -> !text.isEmpty());
    }

    private static List<String> phrases(Run run, String property) {
        return phrases(run.inputs().getOrDefault(MARK + property, ""));
    }

    private static List<String> phrases(String text) {
        return Arrays.stream(text.split(","))
                .map(String::strip)
                .filter(phrase -> !phrase.isEmpty())
                .toList();
    }
}
