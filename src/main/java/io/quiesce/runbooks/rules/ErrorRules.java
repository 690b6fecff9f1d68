package io.quiesce.runbooks.rules;

import io.quiesce.run.step.Failure;
import io.quiesce.run.step.StepDescription;
import io.quiesce.runbooks.rules.model.Contents;
import io.quiesce.runbooks.rules.model.Diagram;
import io.quiesce.runbooks.rules.model.Located;
import io.quiesce.runbooks.rules.model.Rule;
import io.quiesce.runbooks.rules.model.Violation;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.instance.BoundaryEvent;
import org.camunda.bpm.model.bpmn.instance.EndEvent;
import org.camunda.bpm.model.bpmn.instance.Error;
import org.camunda.bpm.model.bpmn.instance.ErrorEventDefinition;
import org.camunda.bpm.model.bpmn.instance.Event;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.ServiceTask;
import org.camunda.bpm.model.bpmn.instance.StartEvent;

/** Whether each error that can be raised is caught, and each that is caught can be raised. */
final class ErrorRules {

    private ErrorRules() {}

    static Stream<Violation> uncaughtError(Contents contents) {
        return contents.elements(FlowNode.class).stream()
                .filter(node -> contents.reached().contains(node.diagram().id()))
                .flatMap(node -> uncaughtAt(contents, node.diagram(), node.element()));
    }

    private static Stream<Violation> uncaughtAt(Contents contents, Diagram diagram, FlowNode node) {
        return raisedBy(contents, node)
                .filter(code -> !CatchSearch.isCaught(contents, diagram, node, event -> catches(event, code)))
                .map(code -> diagram.violation(
                        Rule.UNCAUGHT_ERROR,
                        node,
                        "It may raise the error '%s', and nothing around it catches that: the run would stop with an incident."
                                .formatted(code),
                        "Put it into a sub-process with an error boundary event that leads to Resolve failure."));
    }

    /** Skips an incomplete deployment, because a missing or unreadable process may raise any error. */
    static Stream<Violation> unknownError(Contents contents) {
        if (!contents.isWhole()) {
            return Stream.empty();
        }
        Set<String> raised = new TreeSet<>();
        if (contents.steps().all().stream().anyMatch(StepDescription::raisesStepFailed)) {
            raised.add(Failure.CODE);
            raised.add(Failure.NOT_SPARED);
        }
        contents.elements(EndEvent.class).forEach(end -> codesOf(end.element()).forEach(raised::add));
        return contents.elements(Event.class).stream()
                .filter(event -> event.element() instanceof BoundaryEvent || event.element() instanceof StartEvent)
                .flatMap(event -> neverRaised(event, raised));
    }

    private static Stream<Violation> neverRaised(Located<Event> event, Set<String> raised) {
        return codesOf(event.element())
                .filter(code -> !raised.contains(code))
                .map(code -> event.violation(
                        Rule.UNKNOWN_ERROR,
                        "It waits for the error '%s', which nothing raises.".formatted(code),
                        "Wait for one of %s.".formatted(String.join(", ", raised))));
    }

    private static Stream<String> raisedBy(Contents contents, FlowNode node) {
        if (node instanceof ServiceTask task && contents.mayFail(task)) {
            return Stream.of(Failure.CODE);
        }
        return node instanceof EndEvent end ? codesOf(end) : Stream.empty();
    }

    private static Stream<String> codesOf(FlowNode event) {
        return Diagram.definitions(event, ErrorEventDefinition.class)
                .map(ErrorEventDefinition::getError)
                .filter(error -> error != null)
                .map(Error::getErrorCode)
                .filter(code -> code != null && !code.isEmpty());
    }

    private static boolean catches(FlowNode event, String code) {
        List<String> codes = codesOf(event).toList();
        return Diagram.has(event, ErrorEventDefinition.class) && (codes.isEmpty() || codes.contains(code));
    }
}
