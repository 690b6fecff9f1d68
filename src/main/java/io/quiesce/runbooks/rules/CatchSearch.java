package io.quiesce.runbooks.rules;

import io.quiesce.runbooks.rules.model.Contents;
import io.quiesce.runbooks.rules.model.Diagram;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;
import org.camunda.bpm.model.bpmn.instance.FlowElement;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.StartEvent;
import org.camunda.bpm.model.xml.instance.ModelElementInstance;

/** Finds out whether an error or escalation is caught at its element, in an enclosing scope, or by a caller. */
record CatchSearch(Contents contents, Predicate<FlowNode> catches, Set<String> visited) {

    /**
     * Whether the error or escalation is caught in every runbook in which it can be raised.
     *
     * @param catches tests whether a boundary event, or the start of an event sub-process, catches it
     */
    static boolean isCaught(Contents contents, Diagram diagram, FlowElement origin, Predicate<FlowNode> catches) {
        return new CatchSearch(contents, catches, new HashSet<>()).isCaughtFrom(diagram, origin);
    }

    private boolean isCaughtFrom(Diagram diagram, FlowElement origin) {
        if (isCaughtInProcess(diagram, origin)) {
            return true;
        }
        if (diagram.isStartable()) {
            return false;
        }
        if (!visited.add(diagram.id())) {
            // the callers of this process have been checked, or are being checked
            return true;
        }
        return contents.callsOf(diagram).stream()
                .filter(call -> contents.reached().contains(call.diagram().id()))
                .allMatch(call -> isCaughtFrom(call.diagram(), call.element()));
    }

    private boolean isCaughtInProcess(Diagram diagram, FlowElement origin) {
        ModelElementInstance inner = origin;
        for (ModelElementInstance scope : diagram.scopesAround(origin)) {
            ModelElementInstance from = inner;
            if (diagram.boundariesOf(from).stream().anyMatch(catches)
                    || diagram.handlersOf(scope)
                            // an event sub-process does not catch its own errors or escalations
                            .filter(handler -> !handler.equals(from))
                            .flatMap(handler -> diagram.childrenOf(handler, StartEvent.class))
                            .anyMatch(catches)) {
                return true;
            }
            inner = scope;
        }
        return false;
    }
}
