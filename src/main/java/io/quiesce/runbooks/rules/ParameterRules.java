package io.quiesce.runbooks.rules;

import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.FactSyntax;
import io.quiesce.inventory.NodeSelector;
import io.quiesce.run.execution.CallActivityInputs;
import io.quiesce.run.step.InputKind;
import io.quiesce.run.step.StepInput;
import io.quiesce.runbooks.rules.model.Contents;
import io.quiesce.runbooks.rules.model.Diagram;
import io.quiesce.runbooks.rules.model.Expressions;
import io.quiesce.runbooks.rules.model.GivenInputs;
import io.quiesce.runbooks.rules.model.Located;
import io.quiesce.runbooks.rules.model.Rule;
import io.quiesce.runbooks.rules.model.StepTask;
import io.quiesce.runbooks.rules.model.Violation;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.instance.CallActivity;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaIn;

/** Checks the literal inputs of steps, whether from task parameters or from variables with a fixed value. */
final class ParameterRules {

    private static final String DRAIN_LIMIT = "drainLimit";
    private static final Duration MAX_DRAIN = Duration.ofDays(7);

    private ParameterRules() {}

    static Stream<Violation> unknownParameter(StepTask use) {
        List<String> known = use.step().inputs().stream().map(StepInput::name).toList();
        return Diagram.inputs(use.task()).keySet().stream()
                .filter(name -> !known.contains(name))
                .map(name -> use.violation(
                        Rule.UNKNOWN_PARAMETER,
                        "The step '%s' has no parameter '%s'; it has %s."
                                .formatted(
                                        use.step().name(), name, known.isEmpty() ? "none" : String.join(", ", known)),
                        "Remove it or correct its name."));
    }

    /** A template writes a mapping even if its field is empty. The engine's own refusal would not name the field. */
    static Stream<Violation> emptyMapping(Contents contents) {
        return contents.calls()
                .flatMap(call -> Diagram.extensions(call.element(), CamundaIn.class)
                        .filter(in -> in.getCamundaSourceExpression() == null
                                && in.getDomElement().hasAttribute("sourceExpression"))
                        .filter(in -> !CallActivityInputs.MAY_BE_EMPTY.contains(String.valueOf(in.getCamundaTarget())))
                        .map(in -> call.violation(
                                Rule.MISSING_PARAMETER,
                                "The field '%s' of '%s' is empty."
                                        .formatted(labelOf(contents, call, in), Diagram.nameOf(call.element())),
                                "Fill it in, in the Modeler's properties panel.")));
    }

    private static String labelOf(Contents contents, Located<CallActivity> call, CamundaIn in) {
        String name = String.valueOf(in.getCamundaTarget());
        return contents.stepsWithin(call.diagram(), call.element())
                .flatMap(step -> step.input(name).stream())
                .map(StepInput::label)
                .findFirst()
                .orElse(name);
    }

    static Stream<Violation> refusedValue(Contents contents) {
        InputRule ofOne =
                (diagram, input, value) -> input.refusal(value).or(() -> takenName(contents, input, value.strip()));
        CommandRules commands = new CommandRules(contents);
        return Stream.of(
                        refusedInputs(contents, ofOne).map(input -> GivenInputs.refused(input.where(), input.why())),
                        GivenInputs.findAll(contents)
                                .flatMap(given -> Stream.of(
                                                expressionsInCall(given),
                                                given
                                                        .step()
                                                        .check()
                                                        .refusal(given.constants())
                                                        .map(given::refused)
                                                        .stream(),
                                                commands.violations(given))
                                        .flatMap(Function.identity())),
                        drainLimits(contents).map(input -> GivenInputs.refused(input.where(), input.why())))
                .flatMap(Function.identity());
    }

    /** A step reads the inputs of a call as they are written, so the value of an expression would never reach it. */
    private static Stream<Violation> expressionsInCall(GivenInputs given) {
        return given.texts().entrySet().stream()
                .filter(text -> given.isOfCall() && !Expressions.isPlain(text.getValue()))
                .filter(text -> text.getKey().refusal(text.getValue()).isEmpty())
                .map(text -> given.refused(
                        "'%s' is '%s', but in a call it must be a fixed text, not a variable or an expression"
                                .formatted(text.getKey().name(), text.getValue())));
    }

    /** Refuses a reserved name for a step's result. The result would be mistaken for Quiesce's own variable. */
    private static Optional<String> takenName(Contents contents, StepInput input, String name) {
        boolean isReserved =
                FactSyntax.TAKEN.contains(name) || Variables.ALWAYS.contains(name) || Outcomes.OUTCOME.equals(name);
        return input.kind() == InputKind.NAME && (isReserved || contents.isOfSteps(name))
                ? Optional.of("'%s' is '%s', which is a reserved name".formatted(input.name(), name))
                : Optional.empty();
    }

    /** Finds drain limits outside the range that the start of a run also enforces. */
    private static Stream<RefusedInput> drainLimits(Contents contents) {
        FixedValues values = new FixedValues(contents);
        return contents.all()
                .flatMap(diagram -> values.find(diagram, DRAIN_LIMIT))
                .filter(given -> isOutOfRange(given.value()))
                .map(given -> new RefusedInput(
                        given.where(),
                        "'%s' is '%s', expected more than zero and at most %d days"
                                .formatted(DRAIN_LIMIT, given.value(), MAX_DRAIN.toDays())))
                .distinct();
    }

    private static boolean isOutOfRange(String value) {
        try {
            Duration limit = Duration.parse(value);
            return limit.isNegative() || limit.isZero() || limit.compareTo(MAX_DRAIN) > 0;
        } catch (DateTimeParseException other) {
            // the check of the step or timer that reads the value reports a malformed duration
            return false;
        }
    }

    /** The run's cluster is not known yet, so it is enough that one possible cluster has the selected nodes. */
    static Stream<Violation> unknownNodes(Contents contents) {
        return refusedInputs(contents, (diagram, input, value) -> selectsNothing(contents, diagram, input, value))
                .map(given -> given.where()
                        .violation(Rule.UNKNOWN_NODES, given.why(), "Select nodes that the inventory has."));
    }

    /** Skips the inventory check if no cluster has the runbook's stack. That runbook cannot be started anyway. */
    private static Optional<String> selectsNothing(Contents contents, Diagram diagram, StepInput input, String nodes) {
        boolean isSelection = input.kind() == InputKind.NODES
                || (input.ofCall() && input.name().equals("nodes"));
        if (!isSelection || !Expressions.isPlain(nodes) || input.refusal(nodes).isPresent()) {
            return Optional.empty();
        }
        if (nodes.strip().equals(NodeSelector.NODE)) {
            return contents.isAboutNoNode(diagram)
                    ? Optional.of("This runbook acts on a whole cluster, so '%s' selects no node."
                            .formatted(NodeSelector.NODE))
                    : Optional.empty();
        }
        List<Cluster> clusters = contents.clustersOf(diagram);
        return clusters.isEmpty() ? Optional.empty() : NodeSelector.refusal(nodes, clusters);
    }

    /** Returns why a step refuses a value; empty if the step accepts it. */
    @FunctionalInterface
    private interface InputRule {
        Optional<String> check(Diagram diagram, StepInput input, String value);
    }

    /** A refused value: the element that supplies it, and the reason. */
    private record RefusedInput(Located<?> where, String why) {}

    /** Checks the texts that tasks and calls give to steps, and the fixed values that reach a step through a variable. */
    private static Stream<RefusedInput> refusedInputs(Contents contents, InputRule refusal) {
        FixedValues values = new FixedValues(contents);
        Set<RefusedInput> refused = new LinkedHashSet<>();
        GivenInputs.findAll(contents)
                .forEach(given -> given.texts()
                        .forEach((input, text) -> refusal.check(given.where().diagram(), input, text)
                                .ifPresent(why -> refused.add(new RefusedInput(given.where(), why)))));
        for (StepTask use : contents.stepTasks().toList()) {
            Set<String> own = Variables.ownInputs(use.task());
            for (StepInput input : use.step().inputs()) {
                if (!input.ofCall() && !own.contains(input.name())) {
                    values.find(use.diagram(), input.name())
                            .forEach(given -> refusal.check(use.diagram(), input, given.value())
                                    .ifPresent(why -> refused.add(new RefusedInput(given.where(), why))));
                }
            }
        }
        return refused.stream();
    }
}
