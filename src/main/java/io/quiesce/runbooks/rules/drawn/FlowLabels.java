package io.quiesce.runbooks.rules.drawn;

import io.quiesce.runbooks.rules.drawn.FlowGraph.Edge;
import io.quiesce.runbooks.rules.model.Condition;
import io.quiesce.runbooks.rules.model.Diagram;
import io.quiesce.runbooks.rules.model.Expressions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.camunda.bpm.model.bpmn.instance.ErrorEventDefinition;
import org.camunda.bpm.model.bpmn.instance.EventBasedGateway;
import org.camunda.bpm.model.bpmn.instance.EventDefinition;
import org.camunda.bpm.model.bpmn.instance.ExclusiveGateway;
import org.camunda.bpm.model.bpmn.instance.FlowElement;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.MultiInstanceLoopCharacteristics;
import org.camunda.bpm.model.bpmn.instance.ParallelGateway;
import org.camunda.bpm.model.bpmn.instance.SequenceFlow;
import org.camunda.bpm.model.xml.instance.ModelElementInstance;
import org.jspecify.annotations.Nullable;

/** Puts conditions and repetitions into words. An editor's label is always followed by what the engine evaluates. */
final class FlowLabels {

    private FlowLabels() {}

    /** Says when a run takes an edge; empty if it always does. */
    static Optional<String> describe(Diagram diagram, Edge edge) {
        SequenceFlow flow = edge.flow();
        if (edge.isBoundary()) {
            return Optional.of(
                    Diagram.has(edge.to(), ErrorEventDefinition.class)
                            ? "'%s' fails".formatted(name(edge.from()))
                            : "%s during '%s'".formatted(event(edge.to()), name(edge.from())));
        }
        if (edge.from() instanceof EventBasedGateway) {
            return Optional.of(event(edge.to()) + " comes first");
        }
        if (flow == null || edge.from() instanceof ParallelGateway) {
            return Optional.empty();
        }
        String label = flow.getDocumentations().stream()
                .map(sentence -> sentence.getTextContent().strip().replaceAll("\\s+", " "))
                .filter(sentence -> !sentence.isEmpty())
                .findFirst()
                .orElseGet(() -> (label(edge.from()) + " " + label(flow)).strip());
        return Optional.of(condition(diagram, flow))
                .filter(text -> !text.isEmpty())
                .map(text -> label.isEmpty() ? text : "%s [%s]".formatted(label, text));
    }

    /** An exclusive gateway takes the first flow that holds, and a default flow is taken if no other holds. */
    static String condition(Diagram diagram, SequenceFlow flow) {
        List<SequenceFlow> all = diagram.flowsFrom(flow.getSource());
        List<SequenceFlow> rivals = List.of();
        if (isDefault(flow)) {
            rivals = all;
        } else if (flow.getSource() instanceof ExclusiveGateway) {
            rivals = all.subList(0, all.indexOf(flow));
        }
        Optional<String> own = expression(flow);
        List<String> parts = new ArrayList<>(own.stream().toList());
        rivals.stream()
                .filter(rival -> !isDefault(rival))
                .map(rival -> expression(rival).orElse("${true}"))
                .filter(rival -> own.isEmpty() || !(excludes(own.get(), rival) || excludes(rival, own.get())))
                .forEach(rival -> parts.add("not " + rival));
        return String.join(" and ", parts);
    }

    private static boolean excludes(String one, String other) {
        return Condition.of(other).value(Condition.of(one).impliedValues(true)).equals(Optional.of("false"));
    }

    static boolean isDefault(SequenceFlow flow) {
        return flow.getId().equals(flow.getSource().getAttributeValue("default"));
    }

    static Optional<String> expression(SequenceFlow flow) {
        return Expressions.conditionTexts(flow).filter(text -> !text.isEmpty()).findFirst();
    }

    /** Names an event with its trigger, such as {@code 'Too late' [timer PT5M]}. */
    static String event(FlowNode event) {
        String trigger = Diagram.definitions(event, EventDefinition.class)
                .map(definition -> definition.getElementType().getTypeName().replace("EventDefinition", " ")
                        + definition.getTextContent().strip())
                .collect(Collectors.joining(", "));
        return "'%s' [%s]".formatted(name(event), trigger.strip());
    }

    /** Says how often a multi-instance activity runs. */
    static String describe(MultiInstanceLoopCharacteristics loop) {
        String count = text(loop.getLoopCardinality());
        String collection = Optional.ofNullable(loop.getCamundaCollection())
                .orElseGet(() -> text(loop.getUniqueChildElementByNameNs(
                        loop.getElementType().getTypeNamespace(), "loopDataInputRef")));
        String until = text(loop.getCompletionCondition());
        return (count.isEmpty() ? "once for each of " + collection : count + " times")
                + (loop.isSequential() ? " in a row" : " in parallel")
                + (until.isEmpty() ? "" : ", or until " + until);
    }

    private static String text(@Nullable ModelElementInstance element) {
        return element == null ? "" : element.getTextContent().strip();
    }

    /** Returns the label on one line, or the id if there is none. */
    static String name(FlowElement element) {
        return label(element).isEmpty() ? element.getId() : label(element);
    }

    private static String label(FlowElement element) {
        return element.getName() == null ? "" : element.getName().strip().replaceAll("\\s+", " ");
    }
}
