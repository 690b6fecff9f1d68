package io.quiesce.steps.lifecycle;

import io.quiesce.core.facts.StepKind;
import io.quiesce.record.transcript.RunTranscript.ChangeLine;
import io.quiesce.run.plan.DrawnPlan;
import io.quiesce.run.plan.DrawnRow;
import io.quiesce.run.plan.RowMark;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Names the diagram's changes that stay in effect after an abort. Only its editor knows how to undo them. Pure. */
final class RemainingChanges {

    private RemainingChanges() {}

    /** Returns empty if the run has sent none of these changes. */
    static Optional<String> sentence(List<DrawnRow> rows, Set<ChangeLine> sentLines) {
        List<DrawnRow> changes = rows.stream()
                .filter(row -> row.kind() == StepKind.change && row.mark() != RowMark.REMOVED)
                .toList();
        String steps = changes.stream()
                .filter(row -> sentLines.stream().anyMatch(sent -> matchesRow(row, changes, sent)))
                .map(DrawnRow::step)
                .distinct()
                .collect(Collectors.joining(", "));
        return steps.isEmpty() ? Optional.empty() : Optional.of("These steps are not rolled back: %s".formatted(steps));
    }

    /** Calls of one phase share a task. They are told apart by the command line, up to its first unknown value. */
    private static boolean matchesRow(DrawnRow row, List<DrawnRow> rows, ChangeLine sent) {
        boolean isAlone =
                rows.stream().filter(other -> other.task().equals(row.task())).count() == 1;
        String knownStart = row.what().split(DrawnPlan.GAP, 2)[0];
        return sent.task().equals(row.task()) && (isAlone || sent.line().startsWith(knownStart));
    }
}
