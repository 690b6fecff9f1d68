package io.quiesce.steps.power;

import io.quiesce.core.command.Target;
import io.quiesce.record.transcript.Decision;
import io.quiesce.run.step.FailureReason;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Collects unexpected changes on nodes, such as failed systemd units, that a person may accept. <i>Skip</i> accepts
 * exactly the changes that the question names, and leaves no node out. Not thread-safe.
 */
final class UnexpectedChanges {

    private final Set<String> accepted;
    private final NodeProblems problems = new NodeProblems();
    private final List<String> objects = new ArrayList<>();

    UnexpectedChanges(Run run) {
        this.accepted = run.decisions().skipped();
    }

    /**
     * Adds the changes that nobody has accepted yet. Returns false if there is none.
     *
     * @param sentence describes those changes, without a full stop
     */
    boolean add(Target target, FailureReason reason, List<String> changes, Function<List<String>, String> sentence) {
        Function<String, String> object = change -> "%s%s: %s".formatted(Decision.ACCEPTED, target.node(), change);
        List<String> open = changes.stream()
                .filter(change -> !accepted.contains(object.apply(change)))
                .toList();
        if (!open.isEmpty()) {
            open.stream().map(object).forEach(objects::add);
            problems.add(target, reason, sentence.apply(open));
        }
        return !open.isEmpty();
    }

    /** Returns empty if there is nothing to ask. */
    Optional<Outcome> outcome(String step, String accepting) {
        return problems.outcome(
                step,
                accepting,
                failure -> failure.withObjects(objects).withSentence("Retry checks again. Skip accepts this."));
    }
}
