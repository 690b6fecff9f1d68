package io.quiesce.runbooks;

import org.camunda.bpm.engine.ProcessEngineException;
import org.camunda.bpm.engine.delegate.ExecutionListener;
import org.camunda.bpm.engine.impl.persistence.entity.ProcessDefinitionEntity;
import org.camunda.bpm.engine.impl.pvm.process.ActivityImpl;
import org.camunda.bpm.engine.impl.pvm.process.ScopeImpl;
import org.camunda.bpm.engine.impl.util.xml.Element;
import org.jspecify.annotations.Nullable;

/** Sets a variable when a run reaches an end event, before the event terminates or escalates anything. */
final class ReachedEnd {

    private ReachedEnd() {}

    /** An end with the property {@code sets} sets that variable. Any other end of a process sets {@code outcome} to its own id. */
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

    private static void setOnArrival(ActivityImpl end, String variable, String value) {
        end.addBuiltInListener(ExecutionListener.EVENTNAME_START, (ExecutionListener)
                execution -> execution.setVariable(variable, value));
    }
}
