package io.quiesce.runbooks.rules;

import io.quiesce.run.step.Failure;
import io.quiesce.runbooks.rules.model.Diagram;
import java.util.Optional;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.instance.Error;
import org.camunda.bpm.model.bpmn.instance.ErrorEventDefinition;
import org.camunda.bpm.model.bpmn.instance.Escalation;
import org.camunda.bpm.model.bpmn.instance.EscalationEventDefinition;
import org.camunda.bpm.model.bpmn.instance.FlowNode;

/** An error or an escalation. The code is empty for an event that catches any code. */
record Raised(boolean isError, String code) {

    static final Raised STEP_FAILED = new Raised(true, Failure.CODE);
    static final Raised NOT_SPARED = new Raised(true, Failure.NOT_SPARED);

    boolean isCaughtBy(Raised event) {
        return event.isError == isError && (event.code.isEmpty() || event.code.equals(code));
    }

    /** Returns the error or escalation that an event catches or throws; empty for other events. */
    static Optional<Raised> of(FlowNode event) {
        Stream<Raised> errors = Diagram.definitions(event, ErrorEventDefinition.class)
                .map(one -> Optional.ofNullable(one.getError()).map(Error::getErrorCode))
                .map(code -> new Raised(true, code.orElse("")));
        Stream<Raised> escalations = Diagram.definitions(event, EscalationEventDefinition.class)
                .map(one -> Optional.ofNullable(one.getEscalation()).map(Escalation::getEscalationCode))
                .map(code -> new Raised(false, code.orElse("")));
        return Stream.concat(errors, escalations).findFirst();
    }
}
