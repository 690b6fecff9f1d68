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
    public Violation blameCaller(Violation breach) {
        if (isEdited(breach.file())) {
            return breach;
        }
        return contents.elements(CallActivity.class).stream()
                .filter(call -> isEdited(call.diagram().file()) && leadsTo(call.element(), breach.file()))
                .findFirst()
                .map(call -> moved(breach, call))
                .orElse(breach);
    }

    /**
     * Moves a violation that was found along a path. Any edited diagram of the run may have caused it, so each is named
     * if no call on the path is the editor's.
     *
     * @param calls those that led to the violation, the innermost first
     */
    public List<Violation> blamePath(Violation breach, List<Located<CallActivity>> calls) {
        List<Diagram> edited =
                contents.all().filter(diagram -> isEdited(diagram.file())).toList();
        if (isEdited(breach.file()) || edited.isEmpty()) {
            return List.of(breach);
        }
        Optional<Violation> atCall = calls.stream()
                .filter(call -> isEdited(call.diagram().file()))
                .findFirst()
                .map(call -> moved(breach, call))
                .or(() -> Optional.of(blameCaller(breach)).filter(found -> !found.equals(breach)));
        return atCall.map(List::of).orElseGet(() -> edited.stream()
                .map(diagram -> moved(breach, new Located<>(diagram, diagram.process())))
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

    private static Violation moved(Violation breach, Located<?> place) {
        return place.violation(
                breach.rule(),
                "%s This occurs at %s in the shipped %s.".formatted(breach.problem(), breach.element(), breach.file()),
                breach.remedy());
    }
}
