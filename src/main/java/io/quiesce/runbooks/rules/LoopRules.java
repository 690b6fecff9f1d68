package io.quiesce.runbooks.rules;

import io.quiesce.inventory.NodeSelector;
import io.quiesce.run.execution.CallActivityInputs;
import io.quiesce.run.step.InputKind;
import io.quiesce.runbooks.rules.model.Contents;
import io.quiesce.runbooks.rules.model.Diagram;
import io.quiesce.runbooks.rules.model.GivenInputs;
import io.quiesce.runbooks.rules.model.Located;
import io.quiesce.runbooks.rules.model.Rule;
import io.quiesce.runbooks.rules.model.Violation;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.instance.Activity;
import org.camunda.bpm.model.bpmn.instance.CallActivity;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.MultiInstanceLoopCharacteristics;
import org.camunda.bpm.model.bpmn.instance.ServiceTask;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaIn;
import org.jspecify.annotations.Nullable;

/**
 * Refuses the ways to loop over hosts that cannot work. A step takes its node from the start of its run, and never from
 * a variable. Any other loop, and any other use of a variable {@code node}, stays allowed.
 */
final class LoopRules {

    private static final String REMEDY = "Draw a runbook for one node, and run it from a second runbook with the"
            + " template 'Run a runbook on each node'. See /manual/edit-runbooks.";

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{\\{\\s*node\\s*}}");

    private LoopRules() {}

    static Stream<Violation> loopOverHosts(Contents contents) {
        return contents.elements(Activity.class).stream()
                .flatMap(activity -> Diagram.loops(activity.element())
                        .flatMap(loop -> faultOfLoop(contents, activity, loop).stream())
                        .findFirst()
                        .or(() -> faultOfMapping(contents, activity))
                        .map(problem -> activity.violation(Rule.LOOP_OVER_HOSTS, problem, REMEDY))
                        .stream());
    }

    private static Optional<String> faultOfLoop(
            Contents contents, Located<Activity> activity, MultiInstanceLoopCharacteristics loop) {
        String collection = variableOf(loop.getCamundaCollection());
        if (answers(contents, activity.diagram()).anyMatch(collection::equals)) {
            return Optional.of("It loops over '%s', but a host's output is text, not a list.".formatted(collection));
        }
        return NodeSelector.NODE.equals(loop.getCamundaElementVariable()) && usesNodeOfRun(contents, activity)
                ? Optional.of(
                        "It loops with the variable 'node', but its steps would act on the run's own node each time.")
                : Optional.empty();
    }

    private static Optional<String> faultOfMapping(Contents contents, Located<Activity> activity) {
        return Diagram.extensions(activity.element(), CamundaIn.class)
                .filter(in -> NodeSelector.NODE.equals(in.getCamundaTarget()) && !passesNodeOn(in))
                .findFirst()
                .filter(any -> usesNodeOfRun(contents, activity))
                .map(
                        any ->
                                "It has an In mapping for 'node', but the steps that it calls would act on the run's own node.");
    }

    private static boolean passesNodeOn(CamundaIn in) {
        String expression = String.valueOf(in.getCamundaSourceExpression()).strip();
        return NodeSelector.NODE.equals(in.getCamundaSource())
                || (!expression.equals(NodeSelector.NODE)
                        && variableOf(expression).equals(NodeSelector.NODE));
    }

    /** Returns x for both {@code x} and <code>${x}</code>. */
    private static String variableOf(@Nullable String text) {
        return text == null ? "" : text.strip().replaceFirst("^[$#]\\{\\s*(\\w+)\\s*}$", "$1");
    }

    /** Returns the names under which a diagram keeps the answers of hosts. */
    private static Stream<String> answers(Contents contents, Diagram diagram) {
        return Stream.concat(
                diagram.all(ServiceTask.class).flatMap(task -> contents.namedBy(task).stream()),
                diagram.all(CallActivity.class).flatMap(call -> CallActivityInputs.answerName(call).stream()));
    }

    private static boolean usesNodeOfRun(Contents contents, Located<Activity> activity) {
        Diagram diagram = activity.diagram();
        Set<FlowNode> inside =
                diagram.subtreeOf(activity.element(), FlowNode.class).collect(Collectors.toSet());
        Set<Diagram> called = diagram.subtreeOf(activity.element(), CallActivity.class)
                .flatMap(call -> contents.called(call).stream())
                .flatMap(phase -> contents.reachedFrom(phase).stream())
                .collect(Collectors.toSet());
        return GivenInputs.findAll(contents)
                .filter(given -> inside.contains(given.where().element())
                        || called.contains(given.where().diagram()))
                .flatMap(given -> given.texts().entrySet().stream())
                .anyMatch(input -> PLACEHOLDER.matcher(input.getValue()).find()
                        || ((input.getKey().kind() == InputKind.NODES
                                        || input.getKey().name().equals("nodes"))
                                && input.getValue().strip().equals(NodeSelector.NODE)));
    }
}
