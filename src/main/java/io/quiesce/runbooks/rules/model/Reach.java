package io.quiesce.runbooks.rules.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.camunda.bpm.model.bpmn.instance.Activity;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.SubProcess;
import org.camunda.bpm.model.xml.instance.ModelElementInstance;

/** Finds the elements that a run can get to, whatever the conditions say. Pure. */
public final class Reach {

    private Reach() {}

    /** Includes the elements of sub-processes, boundary events, and the handlers of events and of compensation. */
    public static Set<FlowNode> reachable(Diagram diagram) {
        return Diagram.reachable(entries(diagram, diagram.process()), node -> {
            List<FlowNode> next = new ArrayList<>(diagram.after(node));
            next.addAll(diagram.boundariesOf(node));
            if (node instanceof SubProcess) {
                next.addAll(entries(diagram, node));
            }
            return next;
        });
    }

    /** Returns the elements of a scope that need no incoming flow. */
    private static List<FlowNode> entries(Diagram diagram, ModelElementInstance scope) {
        List<FlowNode> entries = new ArrayList<>(diagram.startsOf(scope));
        diagram.handlersOf(scope).forEach(entries::add);
        diagram.childrenOf(scope, Activity.class)
                .filter(Activity::isForCompensation)
                .forEach(entries::add);
        return entries;
    }
}
