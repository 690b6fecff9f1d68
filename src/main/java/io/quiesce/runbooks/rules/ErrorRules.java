package io.quiesce.runbooks.rules;

import io.quiesce.work.Failure;
import io.quiesce.work.StepDescription;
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

    static Stream<Breach> uncaughtError(Contents contents) {
        return contents.all()
                .filter(diagram -> contents.reached().contains(diagram.id()))
                .flatMap(diagram -> diagram.all(FlowNode.class).flatMap(node -> raisedBy(contents, node)
                        .filter(code -> !Caught.onTheWayUp(contents, diagram, node, event -> catches(event, code)))
                        .map(code -> diagram.breach(
                                Rule.UNCAUGHT_ERROR,
                                node,
                                "It may raise the error '%s', and nothing around it catches that: the run would stop with an incident."
                                        .formatted(code),
                                "Put it into a sub-process with an error boundary"
                                        + " event that leads to Resolve failure."))));
    }

    /** Skips an incomplete deployment, because a missing or unreadable process may raise any error. */
    static Stream<Breach> unknownError(Contents contents) {
        if (!contents.isWhole()) {
            return Stream.empty();
        }
        Set<String> raised = new TreeSet<>(
                contents.steps().all().stream().anyMatch(StepDescription::raisesStepFailed)
                        ? Set.of(Failure.CODE)
                        : Set.of());
        contents.all()
                .flatMap(diagram -> diagram.all(EndEvent.class))
                .flatMap(ErrorRules::codesOf)
                .forEach(raised::add);
        return contents.all().flatMap(diagram -> diagram.all(Event.class)
                .filter(event -> event instanceof BoundaryEvent || event instanceof StartEvent)
                .flatMap(event -> codesOf(event)
                        .filter(code -> !raised.contains(code))
                        .map(code -> diagram.breach(
                                Rule.UNKNOWN_ERROR,
                                event,
                                "It waits for the error '%s', which nothing raises.".formatted(code),
                                "Wait for one of %s.".formatted(String.join(", ", raised))))));
    }

    private static Stream<String> raisedBy(Contents contents, FlowNode node) {
        if (node instanceof ServiceTask task) {
            return contents.step(task).filter(step -> step.raisesStepFailed() && !step.refusesOnly()).stream()
                    .map(step -> Failure.CODE);
        }
        return node instanceof EndEvent end ? codesOf(end) : Stream.empty();
    }

    private static Stream<String> codesOf(FlowNode event) {
        return Diagram.definitions(event, ErrorEventDefinition.class).stream()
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
