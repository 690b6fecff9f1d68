package io.quiesce.runbooks.rules;

import static io.quiesce.runbooks.rules.model.Expressions.quotes;

import io.quiesce.runbooks.files.ExtensionProperty;
import io.quiesce.runbooks.rules.model.Contents;
import io.quiesce.runbooks.rules.model.Diagram;
import io.quiesce.runbooks.rules.model.Located;
import io.quiesce.runbooks.rules.model.Rule;
import io.quiesce.runbooks.rules.model.Violation;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.instance.CallActivity;
import org.camunda.bpm.model.bpmn.instance.EndEvent;
import org.camunda.bpm.model.bpmn.instance.ErrorEventDefinition;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaOut;

/**
 * Checks that callers understand each outcome of a phase. A caller that tests only for abandonment, or for nothing,
 * treats an unknown outcome as success. If one end sets a usual outcome, even callers that test nothing are checked.
 */
final class Outcomes {

    static final String OUTCOME = "outcome";

    /** The outcomes that every caller is expected to know. */
    private static final Set<String> USUAL = Set.of("done", "skipped", "abandoned");

    private Outcomes() {}

    static Stream<Violation> unknownOutcome(Contents contents) {
        return contents.all()
                // the outcome of a runbook is simply the id of its end event
                .filter(diagram -> !diagram.isStartable())
                .flatMap(phase -> unknownOutcomes(contents, phase));
    }

    private static Stream<Violation> unknownOutcomes(Contents contents, Diagram diagram) {
        boolean setsUsual = diagram.ends().anyMatch(end -> isUnderstood(end, List.of()));
        List<List<String>> readers = contents.callsOf(diagram).stream()
                .map(Outcomes::readers)
                .filter(texts -> setsUsual || !texts.isEmpty())
                .distinct()
                .toList();
        return diagram.ends()
                .filter(end -> !Diagram.has(end, ErrorEventDefinition.class))
                .filter(end -> !readers.stream().allMatch(texts -> isUnderstood(end, texts)))
                .map(end -> diagram.violation(
                        Rule.UNKNOWN_OUTCOME,
                        end,
                        problem(value(end)),
                        "Give it the property 'sets' with outcome=done, outcome=skipped or outcome=abandoned."));
    }

    private static String problem(Optional<String> outcome) {
        return outcome.map(word ->
                        "Its outcome is '%s', which a caller does not test and treats as success.".formatted(word))
                .orElse("It sets no outcome, but a caller tests one.");
    }

    /** Returns the caller's expressions that read the outcome of the call. */
    private static List<String> readers(Located<CallActivity> call) {
        return takenBack(call).stream()
                .flatMap(target -> call.diagram().readersOf(target).stream())
                .map(Diagram.Reader::expression)
                .toList();
    }

    /** Returns the caller's variables that receive the outcome through out mappings. */
    static List<String> takenBack(Located<CallActivity> call) {
        return Diagram.extensions(call.element(), CamundaOut.class)
                .filter(out -> OUTCOME.equals(out.getCamundaSource()))
                .map(CamundaOut::getCamundaTarget)
                .filter(Objects::nonNull)
                .toList();
    }

    private static boolean isUnderstood(EndEvent end, List<String> readers) {
        return value(end).stream()
                .anyMatch(word -> USUAL.contains(word) || readers.stream().anyMatch(text -> quotes(text, word)));
    }

    /** Returns the variable that an end event names in {@code sets}, or else {@code outcome}. */
    static String variable(EndEvent end) {
        return ExtensionProperty.find(end, "sets")
                .map(sets -> sets.split("=", 2)[0].strip())
                .orElse(OUTCOME);
    }

    /** The outcome that an end of a process sets, if it sets one. */
    static Optional<String> value(EndEvent end) {
        return variable(end).equals(OUTCOME) ? Optional.of(assignedValue(end).orElse(end.getId())) : Optional.empty();
    }

    static Optional<String> assignedValue(EndEvent end) {
        return ExtensionProperty.find(end, "sets")
                .map(sets -> sets.substring(sets.indexOf('=') + 1).strip());
    }
}
