package io.quiesce.runbooks.rules;

import static io.quiesce.runbooks.rules.model.Diagram.has;

import io.quiesce.run.step.VariableRole;
import io.quiesce.runbooks.files.ExtensionProperty;
import io.quiesce.runbooks.rules.model.Contents;
import io.quiesce.runbooks.rules.model.Diagram;
import io.quiesce.runbooks.rules.model.Expressions;
import io.quiesce.runbooks.rules.model.Rule;
import io.quiesce.runbooks.rules.model.Violation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.instance.BoundaryEvent;
import org.camunda.bpm.model.bpmn.instance.CatchEvent;
import org.camunda.bpm.model.bpmn.instance.ConditionalEventDefinition;
import org.camunda.bpm.model.bpmn.instance.EndEvent;
import org.camunda.bpm.model.bpmn.instance.EventBasedGateway;
import org.camunda.bpm.model.bpmn.instance.ExclusiveGateway;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.IntermediateCatchEvent;
import org.camunda.bpm.model.bpmn.instance.MessageEventDefinition;
import org.camunda.bpm.model.bpmn.instance.ReceiveTask;
import org.camunda.bpm.model.bpmn.instance.SequenceFlow;
import org.camunda.bpm.model.bpmn.instance.SignalEventDefinition;
import org.camunda.bpm.model.bpmn.instance.StartEvent;
import org.camunda.bpm.model.bpmn.instance.TerminateEventDefinition;
import org.camunda.bpm.model.bpmn.instance.TimerEventDefinition;
import org.camunda.bpm.model.bpmn.instance.UserTask;
import org.camunda.bpm.model.xml.instance.ModelElementInstance;

/**
 * Checks that each wait ends by itself or asks a person. A wait for an event needs a timeout. A polling loop needs one
 * too, unless each round asks a person or continues only at the request of a step.
 */
final class WaitRules {

    private static final Pattern ONE_VARIABLE = Pattern.compile("[$#]\\{\\s*(\\w+)\\s*}?");

    private static final String ENDLESS_EVENT =
            "It waits for something that may never happen, and nothing ends the wait.";
    private static final String ENDLESS_LOOP = "It waits in a loop that has no timeout.";

    /** The variables by which steps request another round. */
    private final List<String> roundRequests;

    private WaitRules(List<String> roundRequests) {
        this.roundRequests = roundRequests;
    }

    static Stream<Violation> endlessWait(Contents contents) {
        WaitRules rules = new WaitRules(contents.steps().variables().withRole(VariableRole.REQUESTS_ROUND));
        return contents.all().flatMap(rules::endlessWait);
    }

    /** A loop that neither pauses nor asks would repeat its commands as fast as the hosts answer. */
    static Stream<Violation> endlessLoop(Contents contents) {
        WaitRules rules = new WaitRules(contents.steps().variables().withRole(VariableRole.REQUESTS_ROUND));
        return contents.all().flatMap(rules::endlessLoop);
    }

    private Stream<Violation> endlessLoop(Diagram diagram) {
        Function<FlowNode, List<FlowNode>> atOnce = node -> nextAtOnce(diagram, node);
        List<Violation> violations = new ArrayList<>();
        Set<FlowNode> reported = new HashSet<>();
        // a run enters a loop where two arrows meet
        for (FlowNode node : diagram.all(FlowNode.class)
                .filter(one -> diagram.flowsTo(one) > 1)
                .toList()) {
            Set<FlowNode> following = Diagram.reachable(atOnce.apply(node), atOnce);
            if (following.contains(node) && !reported.contains(node) && !isLimitedAround(diagram, node)) {
                reported.addAll(following);
                violations.add(diagram.violation(
                        Rule.ENDLESS_LOOP,
                        node,
                        "The arrows lead back to '%s' without a timer or a question, so a run could go round for ever."
                                .formatted(FlowRules.label(node)),
                        "Lead the arrow that comes back on to the next step, or draw a question into the loop."));
            }
        }
        return violations.stream();
    }

    /** A drain or a wait is no pause: it ends at its first sample if nothing is left. */
    private List<FlowNode> nextAtOnce(Diagram diagram, FlowNode node) {
        boolean mayPause = node instanceof ReceiveTask
                || diagram.subtreeOf(node, CatchEvent.class)
                        .anyMatch(event -> isTimer(event) || waitsForAnEvent(event));
        if (!mayPause) {
            return next(diagram, node);
        }
        return Diagram.reachable(diagram.startsOf(node), inner -> nextAtOnce(diagram, inner)).stream()
                .filter(EndEvent.class::isInstance)
                .flatMap(end -> ExtensionProperty.find(end, "sets").stream())
                .flatMap(sets -> diagram.after(node).stream().flatMap(next -> chosenBy(sets, diagram, next)))
                .toList();
    }

    /** Looks past a gateway, to the branches that test for the value which an end event sets. */
    private static Stream<FlowNode> chosenBy(String sets, Diagram diagram, FlowNode next) {
        String value = "== '%s'".formatted(sets.substring(sets.indexOf('=') + 1).strip());
        return next instanceof ExclusiveGateway && diagram.after(next).size() > 1
                ? diagram.flowsFrom(next).stream()
                        .filter(flow -> Expressions.conditionTexts(flow).anyMatch(text -> text.contains(value)))
                        .map(SequenceFlow::getTarget)
                : Stream.of(next);
    }

    private Stream<Violation> endlessWait(Diagram diagram) {
        List<Violation> violations = new ArrayList<>();
        Set<ModelElementInstance> reportedScopes = new HashSet<>();
        for (FlowNode node : diagram.all(FlowNode.class).toList()) {
            if (waitsForAnEvent(node) && !hasLimit(diagram, node)) {
                violations.add(violation(diagram, node, ENDLESS_EVENT));
                reportedScopes.add(node.getParentElement());
            }
        }
        loops(diagram)
                .filter(timer -> !reportedScopes.contains(timer.getParentElement()))
                .forEach(timer -> violations.add(violation(diagram, timer, ENDLESS_LOOP)));
        return violations.stream();
    }

    private static Violation violation(Diagram diagram, FlowNode node, String problem) {
        return diagram.violation(
                Rule.ENDLESS_WAIT,
                node,
                problem,
                "Add a timer: an event-based gateway, a boundary event, or a branch of its own that leads to a person.");
    }

    private static boolean waitsForAnEvent(FlowNode node) {
        return node instanceof ReceiveTask
                || (node instanceof IntermediateCatchEvent
                        && (has(node, MessageEventDefinition.class)
                                || has(node, SignalEventDefinition.class)
                                || has(node, ConditionalEventDefinition.class)));
    }

    private static boolean isTimer(FlowNode node) {
        return has(node, TimerEventDefinition.class);
    }

    private static boolean hasLimit(Diagram diagram, FlowNode node) {
        return isRacedByATimer(diagram, node) || isLimitedAtBorder(diagram, node) || isLimitedAround(diagram, node);
    }

    private static boolean isRacedByATimer(Diagram diagram, FlowNode node) {
        return diagram.all(EventBasedGateway.class)
                .map(diagram::after)
                .filter(raced -> raced.contains(node))
                .anyMatch(raced -> raced.stream().anyMatch(WaitRules::isTimer));
    }

    private static boolean isLimitedAtBorder(Diagram diagram, ModelElementInstance node) {
        return diagram.boundariesOf(node).stream()
                .filter(WaitRules::isTimer)
                .anyMatch(event -> event.cancelActivity() || leadsToPersonOrTermination(diagram, event));
    }

    /** Whether a boundary timer or a timer event sub-process limits one of the enclosing scopes. */
    private static boolean isLimitedAround(Diagram diagram, FlowNode node) {
        List<ModelElementInstance> around = diagram.scopesAround(node);
        return around.stream()
                .anyMatch(scope -> isLimitedAtBorder(diagram, scope)
                        || diagram.handlersOf(scope)
                                .filter(handler -> !around.contains(handler))
                                .filter(handler -> diagram.interrupts(handler) || asks(diagram, handler))
                                .flatMap(handler -> diagram.childrenOf(handler, StartEvent.class))
                                .anyMatch(WaitRules::isTimer));
    }

    /** Whether the given node leads to a user task or to a terminate end event. */
    private static boolean leadsToPersonOrTermination(Diagram diagram, FlowNode from) {
        return diagram.reachableFrom(from).stream()
                .anyMatch(node -> asks(diagram, node) || has(node, TerminateEventDefinition.class));
    }

    private static boolean asks(Diagram diagram, FlowNode node) {
        return diagram.subtreeOf(node, UserTask.class).findAny().isPresent();
    }

    /** Returns the timers, and the sub-processes with a timer, that are in an unlimited loop. */
    private Stream<FlowNode> loops(Diagram diagram) {
        return diagram.all(FlowNode.class)
                .filter(node -> (node instanceof BoundaryEvent && isTimer(node))
                        || diagram.subtreeOf(node, IntermediateCatchEvent.class).anyMatch(WaitRules::isTimer))
                .filter(node ->
                        comesBack(diagram, node) && !isLimitedAround(diagram, node) && !isLimitedBeside(diagram, node));
    }

    /** Whether a user task or timer on another branch leads to a person or to a terminate end event. */
    private boolean isLimitedBeside(Diagram diagram, FlowNode node) {
        Set<FlowNode> reachableFromStart = diagram.childrenOf(node.getParentElement(), StartEvent.class)
                .flatMap(start -> diagram.reachableFrom(start).stream())
                .collect(Collectors.toSet());
        var timers = diagram.all(IntermediateCatchEvent.class).filter(WaitRules::isTimer);
        return Stream.concat(diagram.all(UserTask.class), timers)
                .filter(reachableFromStart::contains)
                .filter(other -> !diagram.reachableFrom(node).contains(other)
                        && !diagram.reachableFrom(other).contains(node))
                .anyMatch(other -> leadsToPersonOrTermination(diagram, other) && !comesBack(diagram, other));
    }

    /** Whether a run can loop back to the node without asking a person, and without a step requesting the round. */
    private boolean comesBack(Diagram diagram, FlowNode node) {
        return Diagram.reachable(next(diagram, node), one -> next(diagram, one)).contains(node);
    }

    /** Returns the successors that a run reaches without a person's answer or a step's request. */
    private List<FlowNode> next(Diagram diagram, FlowNode node) {
        List<FlowNode> next = new ArrayList<>();
        if (!asks(diagram, node)) {
            next.addAll(diagram.after(node));
            diagram.flowsFrom(node).stream()
                    .filter(this::isRequestedRound)
                    .forEach(flow -> next.remove(flow.getTarget()));
        }
        if (!(node instanceof UserTask)) {
            next.addAll(diagram.boundariesOf(node));
        }
        return next;
    }

    /** Whether the flow is taken only while a step requests another round. */
    private boolean isRequestedRound(SequenceFlow flow) {
        return Expressions.conditionTexts(flow)
                        .map(ONE_VARIABLE::matcher)
                        .anyMatch(condition -> condition.matches() && roundRequests.contains(condition.group(1)))
                && !(flow.getSource() instanceof ExclusiveGateway gateway && flow.equals(gateway.getDefault()));
    }
}
