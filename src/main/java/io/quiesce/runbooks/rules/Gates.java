package io.quiesce.runbooks.rules;

import io.quiesce.runbooks.rules.model.Diagram;
import java.util.Set;
import org.camunda.bpm.model.bpmn.instance.ServiceTask;
import org.camunda.bpm.model.bpmn.instance.SubProcess;

/**
 * Models gates for the path analysis. A gate is a check that stops the run if it fails. A failed gate marks its path
 * until the check or its sub-process runs again, the run is aborted, or two people agree to continue. The answer
 * {@code abandon} by one person does not clear the mark.
 */
final class Gates {

    /** Holds in a status runbook, whose checks only report. */
    static final String ONLY_REPORTS = "only reports";

    private static final String FAILED = Path.NOT_SEEN + "gate ";

    private Gates() {}

    /** Whether a check on this path can fail. Before the approval of a plan it only yields a finding. */
    static boolean applyTo(Path path) {
        return (path.has(Path.APPROVED) || path.has(PathEffects.NO_PLAN)) && !path.has(ONLY_REPORTS);
    }

    static Path failed(Diagram diagram, ServiceTask check, Path path) {
        return path.without(Set.of(mark(diagram, check)));
    }

    static Path begun(Diagram diagram, ServiceTask check, Path path) {
        return path.dropping(mark(diagram, check)::equals);
    }

    /**
     * Clears the marks of a sub-process that starts again. Its gates will run again, so the changes before them may be
     * repeated.
     */
    static Path begun(Diagram diagram, SubProcess box, Path path) {
        Path begun = path;
        for (ServiceTask task : diagram.subtreeOf(box, ServiceTask.class).toList()) {
            begun = begun(diagram, task, begun);
        }
        return begun;
    }

    static Path cleared(Path path) {
        return path.dropping(fact -> fact.startsWith(FAILED));
    }

    static boolean hasFailed(Diagram diagram, ServiceTask check, Path path) {
        return path.undone().contains(mark(diagram, check)) && !path.passedUnpredictableElement();
    }

    private static String mark(Diagram diagram, ServiceTask check) {
        return FAILED + diagram.id() + "/" + check.getId();
    }
}
