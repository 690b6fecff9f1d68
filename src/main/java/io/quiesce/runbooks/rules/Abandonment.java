package io.quiesce.runbooks.rules;

import io.quiesce.runbooks.rules.model.Contents;
import io.quiesce.runbooks.rules.model.Diagram;
import io.quiesce.runbooks.rules.model.Located;
import io.quiesce.runbooks.rules.model.Rule;
import io.quiesce.runbooks.rules.model.Violation;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.instance.Activity;
import org.camunda.bpm.model.bpmn.instance.BoundaryEvent;
import org.camunda.bpm.model.bpmn.instance.CallActivity;
import org.camunda.bpm.model.bpmn.instance.EndEvent;
import org.camunda.bpm.model.bpmn.instance.Escalation;
import org.camunda.bpm.model.bpmn.instance.EscalationEventDefinition;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.SequenceFlow;
import org.camunda.bpm.model.bpmn.instance.StartEvent;

/**
 * Checks that a runbook stops when a person abandons a phase. The diagram must catch the phase's escalation, or test
 * the outcome at a gateway after the call. Otherwise the run goes on as if the phase had done its work.
 */
final class Abandonment {

    private static final String ABANDONED = "abandoned";

    private Abandonment() {}

    static Stream<Violation> ignored(Contents contents) {
        return contents.all()
                .filter(phase -> !phase.isStartable())
                .flatMap(phase -> contents.callsOf(phase).stream())
                .flatMap(call ->
                        firstUncaught(contents, call).filter(any -> !isAskedFor(call) && goesOn(call)).stream());
    }

    private static Optional<Violation> firstUncaught(Contents contents, Located<CallActivity> call) {
        Diagram phase = contents.called(call.element()).orElseThrow();
        return phase.ends()
                .filter(end -> Outcomes.value(end).equals(Optional.of(ABANDONED)) && !isCaught(contents, call, end))
                .findFirst()
                .map(end -> call.violation(
                        Rule.ABANDONMENT_IGNORED,
                        "The run would continue after somebody has abandoned '%s', at its end %s."
                                .formatted(phase.id(), end.getId()),
                        "Put the call into a sub-process with an escalation boundary event for 'Abandoned',"
                                + " which that end must raise. Or test the outcome at a gateway after the call."));
    }

    /** Whether any activity follows the call. The next iteration of the call's own loop counts too. */
    private static boolean goesOn(Located<CallActivity> call) {
        return call.element().getLoopCharacteristics() != null
                || call.diagram().laterThan(call.element()).stream().anyMatch(Activity.class::isInstance);
    }

    /** Whether a sequence flow after the call tests the outcome of the phase. */
    private static boolean isAskedFor(Located<CallActivity> call) {
        Set<FlowNode> after = call.diagram().laterThan(call.element());
        return Outcomes.takenBack(call).stream()
                .flatMap(outcome -> call.diagram().readersOf(outcome).stream())
                .anyMatch(reader -> reader.element() instanceof SequenceFlow flow && after.contains(flow.getSource()));
    }

    private static boolean isCaught(Contents contents, Located<CallActivity> call, EndEvent end) {
        return codesOf(end)
                .anyMatch(code -> CatchSearch.isCaught(
                        contents, call.diagram(), call.element(), event -> interrupts(event) && catches(event, code)));
    }

    private static boolean interrupts(FlowNode event) {
        return event instanceof BoundaryEvent boundary
                ? boundary.cancelActivity()
                : event instanceof StartEvent start && start.isInterrupting();
    }

    /** An event without a code catches every escalation. */
    private static boolean catches(FlowNode event, String code) {
        return Diagram.has(event, EscalationEventDefinition.class)
                && codesOf(event).allMatch(code::equals);
    }

    private static Stream<String> codesOf(FlowNode event) {
        return Diagram.definitions(event, EscalationEventDefinition.class)
                .map(EscalationEventDefinition::getEscalation)
                .filter(escalation -> escalation != null)
                .map(Escalation::getEscalationCode)
                .filter(code -> code != null && !code.isEmpty());
    }
}
