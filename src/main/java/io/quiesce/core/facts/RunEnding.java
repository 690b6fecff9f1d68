package io.quiesce.core.facts;

import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Names the cause of a run that did not finish. */
public final class RunEnding {

    private RunEnding() {}

    /** @param outcome the id of the run's end, such as {@code End_PlanWasRejected}; null if the run was deleted */
    public static String label(@Nullable String outcome) {
        if (outcome == null) {
            return "Aborted";
        }
        if (outcome.equals("End_PlanNotApproved")) {
            return "Rejected";
        }
        return Stream.of("Rejected", "Abandoned", "Aborted", "Missed", "Blocked")
                .filter(outcome::endsWith)
                .findFirst()
                .orElse("Failed");
    }
}
