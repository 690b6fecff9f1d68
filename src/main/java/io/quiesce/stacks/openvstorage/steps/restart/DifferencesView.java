package io.quiesce.stacks.openvstorage.steps.restart;

import io.quiesce.core.basics.Excerpt;
import io.quiesce.core.facts.Naming;
import io.quiesce.core.facts.TimeFormat;
import io.quiesce.stacks.openvstorage.plan.RestartComparison.Difference;
import io.quiesce.steps.support.FormRows;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The differences from the state before a shutdown, worded and shortened for the form. */
record DifferencesView(String headline, List<DifferenceRow> rows) {

    private static final int MAX_STATE = 400;

    record DifferenceRow(String where, String subject, String before, String now) {}

    static final DifferencesView WITHOUT_RECORD =
            new DifferencesView("There is no record of the earlier state to compare with.", List.of());

    /**
     * @param all all differences; those with {@link Difference#isMore} appear only in the notes of the run
     * @param shutdown when the first node went down; empty if no node is known to have gone down
     */
    static DifferencesView of(List<Difference> all, Optional<Instant> shutdown) {
        List<Difference> differences =
                all.stream().filter(difference -> !difference.isMore()).toList();

        String when = shutdown.map(moment -> " of " + TimeFormat.text(moment)).orElse("");
        return new DifferencesView(
                summary(differences.size(), all) + " from before the shutdown" + when + ".",
                FormRows.first(differences).stream().map(DifferencesView::row).toList());
    }

    private static String summary(int missing, List<Difference> all) {
        if (missing > 0) {
            return Naming.counted(missing, "thing") + " " + Naming.verb(missing, "differs", "differ");
        }
        return all.isEmpty() ? "No differences" : "Nothing is missing";
    }

    private static DifferenceRow row(Difference difference) {
        return new DifferenceRow(
                difference.where(),
                difference.subject(),
                Excerpt.truncate(difference.before(), MAX_STATE),
                Excerpt.truncate(difference.now(), MAX_STATE));
    }
}
