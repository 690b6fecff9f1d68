package io.quiesce.runbooks;

import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.camunda.bpm.engine.ProcessEngineException;
import org.camunda.bpm.engine.delegate.ExecutionListener;
import org.camunda.bpm.engine.impl.persistence.entity.ExecutionEntity;
import org.camunda.bpm.engine.impl.persistence.entity.ProcessDefinitionEntity;
import org.camunda.bpm.engine.impl.pvm.delegate.ActivityBehavior;
import org.camunda.bpm.engine.impl.pvm.process.ActivityImpl;
import org.camunda.bpm.engine.impl.pvm.process.ScopeImpl;
import org.camunda.bpm.engine.impl.util.xml.Element;
import org.jspecify.annotations.Nullable;

/** Notices where a token ends: at an end event, or at an element that no arrow leaves. */
final class ReachedEnd {

    private ReachedEnd() {}

    /**
     * An end with the property {@code sets} sets that variable. Any other end of a process sets {@code outcome} to its
     * own id. Both happen before the event terminates or escalates anything.
     */
    static void addListener(Element element, ScopeImpl scope, ActivityImpl end) {
        @Nullable String sets = ElementProperties.read(element).get("sets");
        if (sets != null) {
            String[] assignment = sets.split("=", 2);
            if (assignment.length != 2) {
                throw new ProcessEngineException(
                        "The end %s has the property sets='%s', expected variable=value.".formatted(end.getId(), sets));
            }
            setOnArrival(end, assignment[0].trim(), assignment[1].trim());
        } else if (scope instanceof ProcessDefinitionEntity) {
            setOnArrival(end, "outcome", end.getId());
        }
    }

    /**
     * Leads each element without an outgoing flow to an activity that reports the token, with the element's name. A
     * token whose scope goes on in a parallel branch just ends.
     */
    static void catchDeadEnds(Element scope, ScopeImpl process, BiConsumer<ExecutionEntity, String> stoppedShort) {
        Set<String> sources = scope.elements("sequenceFlow").stream()
                .map(flow -> flow.attribute("sourceRef"))
                .collect(Collectors.toSet());
        for (Element element : scope.elements()) {
            String id = element.attribute("id");
            ActivityImpl activity = id == null ? null : process.findActivity(id);
            if (activity == null || isSideHandler(element)) {
                continue;
            }
            catchDeadEnds(element, process, stoppedShort);
            if (!sources.contains(id) && !element.getTagName().equals("endEvent") && !activity.isTriggeredByEvent()) {
                String name = element.attribute("name", id).strip().replaceAll("\\s+", " ");
                ActivityImpl last = activity.isMultiInstance() ? (ActivityImpl) activity.getFlowScope() : activity;
                ActivityImpl stop = last.getFlowScope().createActivity(id + "#deadEnd");
                stop.setActivityBehavior((ActivityBehavior) token -> {
                    if (token.isConcurrent()) {
                        token.end(true);
                    } else {
                        stoppedShort.accept((ExecutionEntity) token, name);
                    }
                });
                last.createOutgoingTransition().setDestination(stop);
            }
        }
    }

    /** Compensation and non-interrupting event sub-processes work beside the flow, so their ends decide nothing. */
    private static boolean isSideHandler(Element element) {
        return "true".equals(element.attribute("isForCompensation"))
                || (element.getTagName().equals("boundaryEvent")
                        && element.element("compensateEventDefinition") != null)
                || element.elements("startEvent").stream()
                        .anyMatch(start -> "false".equals(start.attribute("isInterrupting")));
    }

    private static void setOnArrival(ActivityImpl end, String variable, String value) {
        end.addBuiltInListener(ExecutionListener.EVENTNAME_START, (ExecutionListener)
                execution -> execution.setVariable(variable, value));
    }
}
