package io.quiesce.runbooks.rules;

import io.quiesce.work.Failure;
import java.util.Optional;
import org.camunda.bpm.model.bpmn.instance.Error;
import org.camunda.bpm.model.bpmn.instance.ErrorEventDefinition;
import org.camunda.bpm.model.bpmn.instance.Escalation;
import org.camunda.bpm.model.bpmn.instance.EscalationEventDefinition;
import org.camunda.bpm.model.bpmn.instance.FlowNode;

/** An error or an escalation. The code is empty for an event that catches any code. */
record Raised(boolean isError, String code) {

    static final Raised STEP_FAILED = new Raised(true, Failure.CODE);

    boolean isCaughtBy(Raised event) {
        return event.isError == isError && (event.code.isEmpty() || event.code.equals(code));
    }

    /** Returns the error or escalation that an event catches or throws; empty for other events. */
    static Optional<Raised> of(FlowNode event) {
        Optional<Raised> error = Diagram.definitions(event, ErrorEventDefinition.class).stream()
                .map(definition -> new Raised(
                        true,
                        Optional.ofNullable(definition.getError())
                                .map(Error::getErrorCode)
                                .orElse("")))
                .findFirst();
        return error.or(() -> Diagram.definitions(event, EscalationEventDefinition.class).stream()
                .map(definition -> new Raised(
                        false,
                        Optional.ofNullable(definition.getEscalation())
                                .map(Escalation::getEscalationCode)
                                .orElse("")))
                .findFirst());
    }
}
