package io.quiesce.runbooks.rules;

import io.quiesce.run.step.StepDescription;
import io.quiesce.runbooks.rules.model.Contents;
import io.quiesce.runbooks.rules.model.Diagram;
import io.quiesce.runbooks.rules.model.Located;
import io.quiesce.runbooks.rules.model.Rule;
import io.quiesce.runbooks.rules.model.Violation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.camunda.bpm.model.bpmn.instance.Activity;
import org.camunda.bpm.model.bpmn.instance.CallActivity;
import org.camunda.bpm.model.bpmn.instance.ServiceTask;
import org.camunda.bpm.model.bpmn.instance.SubProcess;

/**
 * Reports a step that comes before its prerequisite. Names both by the labels that an editor sees in the diagram.
 *
 * @param calls those that lead to the step, the innermost first
 */
record UnmetNeed(Contents contents, Located<ServiceTask> step, List<Located<CallActivity>> calls) {

    /** @param need the bean names of which one would be enough */
    Violation violation(Set<String> need, Path path) {
        for (Located<? extends Activity> early : outermostFirst()) {
            Optional<String> needed = otherBox(early.diagram(), other -> need.contains(other.bean()));
            if (needed.isPresent()) {
                Optional<String> undoing = otherBox(
                                early.diagram(),
                                other -> !Collections.disjoint(other.order().undoes(), need))
                        .filter(any -> !Collections.disjoint(path.undone(), need));
                return violation(early, needed.get(), undoing);
            }
        }
        String missing = need.stream()
                .sorted()
                .flatMap(bean -> contents.steps().find(bean).stream())
                .map(StepDescription::name)
                .collect(Collectors.joining("' or '"));
        return violation(outermostFirst().get(0), missing, Optional.empty());
    }

    private Violation violation(Located<? extends Activity> early, String needed, Optional<String> undoing) {
        String label = Diagram.nameOf(early.element());
        String undone = undoing.map(", or after '%s' has made that work obsolete"::formatted)
                .orElse("");
        String after = undoing.map("follow '%s', and "::formatted).orElse("");
        return step.violation(
                Rule.STEP_TOO_EARLY,
                "A run can reach '%s' before '%s' has done its work%s.".formatted(label, needed, undone),
                "'%s' must %scome before '%s' on every path.".formatted(needed, after, label));
    }

    private List<Located<? extends Activity>> outermostFirst() {
        List<Located<? extends Activity>> boxes = new ArrayList<>(calls);
        Collections.reverse(boxes);
        boxes.add(step);
        return boxes;
    }

    /** Returns the label of the first task or call that holds such a step, and does not hold the early one. */
    private Optional<String> otherBox(Diagram diagram, Predicate<StepDescription> wanted) {
        return diagram.all(Activity.class)
                .filter(box -> !(box instanceof SubProcess)
                        && contents.stepsWithin(diagram, box).anyMatch(wanted))
                .filter(box -> contents.tasksWithin(diagram, box).noneMatch(step.element()::equals))
                .map(Diagram::nameOf)
                .findFirst();
    }
}
