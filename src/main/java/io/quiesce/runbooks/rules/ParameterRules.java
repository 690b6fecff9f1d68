package io.quiesce.runbooks.rules;

import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Facts;
import io.quiesce.inventory.NodeSelector;
import io.quiesce.work.InputKind;
import io.quiesce.work.StepDescription;
import io.quiesce.work.StepInput;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.instance.BaseElement;
import org.camunda.bpm.model.bpmn.instance.ServiceTask;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaInputParameter;

/** Checks the literal inputs of steps, whether from task parameters or from variables with a fixed value. */
final class ParameterRules {

    private static final String DRAIN_LIMIT = "drainLimit";
    private static final Duration LONGEST_DRAIN = Duration.ofDays(7);

    private ParameterRules() {}

    static Stream<Breach> unknownParameter(Contents contents) {
        return contents.all().flatMap(diagram -> contents.stepsOf(diagram).entrySet().stream()
                .flatMap(entry -> Diagram.inputs(entry.getKey()).keySet().stream()
                        .filter(name -> entry.getValue().input(name).isEmpty())
                        .map(name -> diagram.breach(
                                Rule.UNKNOWN_PARAMETER,
                                entry.getKey(),
                                "The step '%s' knows no parameter '%s'; it knows %s."
                                        .formatted(entry.getValue().name(), name, names(entry.getValue())),
                                "Remove it or correct its name."))));
    }

    private static String names(StepDescription step) {
        List<String> names = step.inputs().stream().map(StepInput::name).toList();
        return names.isEmpty() ? "none" : String.join(", ", names);
    }

    static Stream<Breach> refusedValue(Contents contents) {
        return Stream.of(
                        given(contents, (diagram, input, value) -> input.refusal(value)
                                .or(() -> takenName(contents, input, value.strip()))),
                        together(contents),
                        actsAsReads(contents),
                        drainLimits(contents))
                .flatMap(given -> given)
                .map(given -> given.breach(
                        Rule.REFUSED_VALUE, given.why() + ".", "Give it a value of the form that it needs."));
    }

    /** Refuses a reserved name for a step's result. The result would be mistaken for Quiesce's own variable. */
    private static Optional<String> takenName(Contents contents, StepInput input, String name) {
        return input.kind() == InputKind.NAME
                        && (Facts.TAKEN.contains(name)
                                || Variables.ALWAYS.contains(name)
                                || Outcomes.OUTCOME.equals(name)
                                || contents.isOfSteps(name))
                ? Optional.of("'%s' is '%s', a name that Quiesce uses for itself".formatted(input.name(), name))
                : Optional.empty();
    }

    /** Finds acts declared as reads. A read may run before the approval, and is resent when its answer is lost. */
    private static Stream<Given> actsAsReads(Contents contents) {
        return contents.all().flatMap(diagram -> contents.stepsOf(diagram).entrySet().stream()
                .filter(step -> step.getValue().input("acts").isPresent())
                .map(step -> Map.entry(step.getKey(), fixed(step.getKey(), step.getValue())))
                .filter(step -> !step.getValue().getOrDefault("acts", "no").equals("yes"))
                .flatMap(step -> ShellWords.act(step.getValue().getOrDefault("command", "")).stream()
                        .map(program -> new Given(
                                diagram,
                                step.getKey(),
                                "'%s' changes something, and the task says that its command only reads"
                                        .formatted(program)))));
    }

    /** Finds drain limits outside the range that the start of a run also enforces. */
    private static Stream<Given> drainLimits(Contents contents) {
        FixedValues values = new FixedValues(contents);
        return contents.all()
                .flatMap(diagram -> values.of(diagram, DRAIN_LIMIT))
                .filter(given -> isOutOfRange(given.value()))
                .map(given -> new Given(
                        given.diagram(),
                        given.where(),
                        "'%s' is '%s', expected more than nothing and %d days at the most"
                                .formatted(DRAIN_LIMIT, given.value(), LONGEST_DRAIN.toDays())))
                .distinct();
    }

    private static boolean isOutOfRange(String value) {
        try {
            Duration limit = Duration.parse(value);
            return limit.isNegative() || limit.isZero() || limit.compareTo(LONGEST_DRAIN) > 0;
        } catch (DateTimeParseException other) {
            // the check of the step or timer that reads the value reports a malformed duration
            return false;
        }
    }

    /** Finds values that are valid individually, but that the step refuses in combination. */
    private static Stream<Given> together(Contents contents) {
        return contents.all().flatMap(diagram -> contents.stepsOf(diagram).entrySet().stream()
                .flatMap(step -> step.getValue().check().refusal(fixed(step.getKey(), step.getValue())).stream()
                        .map(why -> new Given(diagram, step.getKey(), why))));
    }

    private static Map<String, String> fixed(ServiceTask task, StepDescription step) {
        Map<String, String> fixed = new TreeMap<>();
        step.inputs().forEach(input -> Optional.ofNullable(Diagram.inputs(task).get(input.name()))
                .flatMap(ParameterRules::text)
                .map(String::strip)
                .filter(value -> !value.isEmpty() && Expressions.isPlain(value))
                .filter(value -> input.refusal(value).isEmpty())
                .ifPresent(value -> fixed.put(input.name(), value)));
        return fixed;
    }

    /** The run's cluster is not known yet, so it is enough that one possible cluster has the selected nodes. */
    static Stream<Breach> unknownNodes(Contents contents) {
        return given(
                        contents,
                        (diagram, input, value) -> input.kind() == InputKind.NODES
                                        && Expressions.isPlain(value)
                                        && input.refusal(value).isEmpty()
                                ? selectsNothing(contents, diagram, value)
                                : Optional.empty())
                .map(given -> given.breach(Rule.UNKNOWN_NODES, given.why(), "Select nodes that the inventory has."));
    }

    /** Skips the inventory check if no cluster has the runbook's stack. That runbook cannot be started anyway. */
    private static Optional<String> selectsNothing(Contents contents, Diagram diagram, String nodes) {
        if (nodes.strip().equals(NodeSelector.NODE)) {
            return contents.isAboutNoNode(diagram)
                    ? Optional.of("Its runs are about a whole cluster, so there is no node that '%s' stands for."
                            .formatted(NodeSelector.NODE))
                    : Optional.empty();
        }
        List<Cluster> clusters = contents.clustersOf(diagram);
        return clusters.isEmpty() ? Optional.empty() : NodeSelector.refusal(nodes, clusters);
    }

    /** Returns why a step refuses a value; empty if the step accepts it. */
    @FunctionalInterface
    private interface Refusal {
        Optional<String> of(Diagram diagram, StepInput input, String value);
    }

    /** A refused value: the element that supplies it, and the reason. */
    private record Given(Diagram diagram, BaseElement where, String why) {
        Breach breach(Rule rule, String problem, String remedy) {
            return diagram.breach(rule, where, problem, remedy);
        }
    }

    private static Stream<Given> given(Contents contents, Refusal refusal) {
        FixedValues values = new FixedValues(contents);
        return contents.all()
                .flatMap(diagram -> contents.stepsOf(diagram).entrySet().stream()
                        .flatMap(step -> Stream.concat(
                                byTask(diagram, step.getKey(), step.getValue(), refusal),
                                step.getValue().inputs().stream()
                                        .flatMap(input -> byVariable(values, diagram, step.getKey(), input, refusal)))))
                .distinct();
    }

    private static Stream<Given> byTask(Diagram diagram, ServiceTask task, StepDescription step, Refusal refusal) {
        return Diagram.inputs(task).entrySet().stream()
                .flatMap(entry -> step.input(entry.getKey()).stream()
                        .flatMap(input -> text(entry.getValue())
                                .filter(value -> !value.isBlank())
                                .flatMap(value -> refusal.of(diagram, input, value))
                                .stream()))
                .map(why -> new Given(diagram, task, why));
    }

    /** The text of a parameter; none if it is a script, a list or a map. */
    static Optional<String> text(CamundaInputParameter input) {
        return input.getDomElement().getChildElements().isEmpty()
                ? Optional.of(input.getTextContent())
                : Optional.empty();
    }

    /** Checks the fixed values that reach a step's input through a variable. */
    private static Stream<Given> byVariable(
            FixedValues values, Diagram diagram, ServiceTask task, StepInput input, Refusal refusal) {
        return hasOwn(task, input.name())
                ? Stream.empty()
                : values.of(diagram, input.name()).flatMap(given -> refusal.of(diagram, input, given.value()).stream()
                        .map(why -> new Given(given.diagram(), given.where(), why)));
    }

    /** Whether the task sets the input itself, rather than passing on the variable of the same name. */
    private static boolean hasOwn(ServiceTask task, String name) {
        return Diagram.inputs(task).containsKey(name) && !Variables.handsOn(task, name);
    }
}
