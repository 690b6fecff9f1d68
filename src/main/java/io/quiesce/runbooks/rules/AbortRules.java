package io.quiesce.runbooks.rules;

import io.quiesce.runbooks.rules.model.Diagram;
import io.quiesce.runbooks.rules.model.Rule;
import io.quiesce.runbooks.rules.model.Violation;
import java.util.List;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.instance.BoundaryEvent;
import org.camunda.bpm.model.bpmn.instance.CatchEvent;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.Message;
import org.camunda.bpm.model.bpmn.instance.MessageEventDefinition;
import org.camunda.bpm.model.bpmn.instance.ReceiveTask;
import org.camunda.bpm.model.bpmn.instance.StartEvent;
import org.camunda.bpm.model.bpmn.instance.SubProcess;
import org.camunda.bpm.model.xml.instance.ModelElementInstance;

/** Checks that no abort handler stands within the scope of another. Only the outer one would ever run. */
final class AbortRules {

    private static final String MESSAGE = "Abort";

    private AbortRules() {}

    static Stream<Violation> secondHandler(Diagram runbook) {
        List<FlowNode> handlers =
                runbook.all(FlowNode.class).filter(AbortRules::awaitsAbort).toList();
        return handlers.stream()
                .flatMap(inner -> handlers.stream()
                        .filter(outer -> !outer.equals(inner) && encloses(runbook, outer, inner))
                        .limit(1)
                        .map(outer -> runbook.violation(
                                Rule.SECOND_ABORT_HANDLER,
                                inner,
                                "It waits for the message 'Abort' while %s does too, and an abort reaches only one of them."
                                        .formatted(outer.getId()),
                                "Remove one of the two, and draw all that an abort has to do in the other.")));
    }

    private static boolean awaitsAbort(FlowNode node) {
        Stream<Message> awaited = node instanceof ReceiveTask task
                ? Stream.ofNullable(task.getMessage())
                : Diagram.definitions(node, MessageEventDefinition.class)
                        .filter(any -> node instanceof CatchEvent)
                        .flatMap(definition -> Stream.ofNullable(definition.getMessage()));
        return awaited.anyMatch(message -> MESSAGE.equals(message.getName()));
    }

    private static boolean encloses(Diagram runbook, FlowNode outer, FlowNode inner) {
        ModelElementInstance scope = scopeOf(outer);
        return scope.equals(scopeOf(inner))
                || runbook.scopesAround(scopeOf(inner)).contains(scope);
    }

    /** Returns the element during which the handler waits. */
    private static ModelElementInstance scopeOf(FlowNode handler) {
        if (handler instanceof BoundaryEvent event && event.getAttachedTo() != null) {
            return event.getAttachedTo();
        }
        return handler instanceof StartEvent && handler.getParentElement() instanceof SubProcess box
                ? box.getParentElement()
                : handler;
    }
}
