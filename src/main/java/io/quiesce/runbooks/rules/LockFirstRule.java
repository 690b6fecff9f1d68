package io.quiesce.runbooks.rules;

import io.quiesce.runbooks.rules.model.Diagram;
import io.quiesce.runbooks.rules.model.Rule;
import io.quiesce.runbooks.rules.model.Violation;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.instance.EventBasedGateway;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.Gateway;
import org.camunda.bpm.model.bpmn.instance.LinkEventDefinition;
import org.camunda.bpm.model.bpmn.instance.ServiceTask;
import org.camunda.bpm.model.bpmn.instance.StartEvent;
import org.camunda.bpm.model.bpmn.instance.SubProcess;

/** Checks that a runbook takes its cluster lock first, in the transaction that starts the run, and only once. */
final class LockFirstRule {

    private LockFirstRule() {}

    /** A runbook that takes no lock at all breaks another rule. */
    static Stream<Violation> lockNotFirst(Diagram diagram) {
        Set<FlowNode> start = startOf(diagram);
        return Stream.concat(
                start.stream().flatMap(node -> tooEarly(diagram, node)),
                start.stream()
                        .filter(ProcessRules::isLockStep)
                        .flatMap(lock -> secondLocks(diagram, lock))
                        .distinct());
    }

    /** Returns the elements from the start up to and including the first one that does something. */
    private static Set<FlowNode> startOf(Diagram diagram) {
        return Diagram.reachable(diagram.startsOf(diagram.process()), node -> {
            if (node instanceof SubProcess) {
                return diagram.startsOf(node);
            }
            return onlyLeadsOn(node) ? diagram.after(node) : List.of();
        });
    }

    private static boolean onlyLeadsOn(FlowNode node) {
        return node instanceof StartEvent
                || (node instanceof Gateway && !(node instanceof EventBasedGateway))
                || Diagram.has(node, LinkEventDefinition.class);
    }

    private static Stream<Violation> tooEarly(Diagram diagram, FlowNode node) {
        if (ProcessRules.isLockStep(node)) {
            return Stream.empty();
        }
        if (!onlyLeadsOn(node) && !(node instanceof SubProcess)) {
            return Stream.of(diagram.violation(
                    Rule.LEASE_NOT_FIRST,
                    node,
                    "A run reaches it before locking the cluster.",
                    "Make Lock cluster the first task of %s, with nothing but gateways before it."
                            .formatted(diagram.id())));
        }
        return node.isCamundaAsyncBefore() || node.isCamundaAsyncAfter()
                ? Stream.of(diagram.violation(
                        Rule.LEASE_NOT_FIRST,
                        node,
                        "It is asynchronous, so a run would start before Lock cluster can refuse it.",
                        "Clear 'Asynchronous before' and 'Asynchronous after'."))
                : Stream.empty();
    }

    /** Reports each task where a run would take the lock a second time. */
    private static Stream<Violation> secondLocks(Diagram diagram, FlowNode lock) {
        Set<FlowNode> later = diagram.laterThan(lock);
        return diagram.all(ServiceTask.class)
                .filter(ProcessRules::isLockStep)
                .filter(task -> later.contains(task)
                        || diagram.scopesAround(task).stream().anyMatch(later::contains))
                .map(task -> diagram.violation(
                        Rule.LEASE_NOT_FIRST,
                        task,
                        "A run can reach it again while holding the cluster lock, and would be refused.",
                        "Connect the loop to the step after Lock cluster."));
    }
}
