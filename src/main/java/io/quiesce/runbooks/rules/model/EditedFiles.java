package io.quiesce.runbooks.rules.model;

import java.util.List;
import java.util.Optional;
import org.camunda.bpm.model.bpmn.instance.CallActivity;

/**
 * Reports a violation where the editor can correct it. A rule often detects one inside a shipped phase, although its
 * cause is in the diagram that calls the phase, or in an edited phase before it.
 */
public record EditedFiles(Contents contents) {

    /** Moves a violation in a shipped phase to the call of that phase in an edited diagram, if there is one. */
    public Violation blameCaller(Violation violation) {
        if (isEdited(violation.file())) {
            return violation;
        }
        return contents.elements(CallActivity.class).stream()
                .filter(call -> isEdited(call.diagram().file()) && leadsTo(call.element(), violation.file()))
                .findFirst()
                .map(call -> moved(violation, call))
                .orElse(violation);
    }

    /**
     * Moves a violation that was found along a path. Any edited diagram of the run may have caused it, so each is named
     * if no call on the path is the editor's.
     *
     * @param calls those that led to the violation, the innermost first
     */
    public List<Violation> blamePath(Violation violation, List<Located<CallActivity>> calls) {
        List<Diagram> edited =
                contents.all().filter(diagram -> isEdited(diagram.file())).toList();
        if (isEdited(violation.file()) || edited.isEmpty()) {
            return List.of(violation);
        }
        Optional<Violation> atCall = calls.stream()
                .filter(call -> isEdited(call.diagram().file()))
                .findFirst()
                .map(call -> moved(violation, call))
                .or(() -> Optional.of(blameCaller(violation)).filter(found -> !found.equals(violation)));
        return atCall.map(List::of)
                .orElseGet(() -> edited.stream()
                        .map(diagram -> moved(violation, new Located<>(diagram, diagram.process())))
                        .toList());
    }

    private boolean isEdited(String file) {
        return !contents.submission().unedited().contains(file);
    }

    private boolean leadsTo(CallActivity call, String file) {
        return contents.called(call).stream()
                .flatMap(phase -> contents.reachedFrom(phase).stream())
                .anyMatch(phase -> phase.file().equals(file));
    }

    private static Violation moved(Violation violation, Located<?> place) {
        return place.violation(
                violation.rule(),
                "%s This occurs at %s in the shipped %s."
                        .formatted(violation.problem(), violation.element(), violation.file()),
                violation.remedy());
    }
}
