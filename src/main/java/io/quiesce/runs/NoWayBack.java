package io.quiesce.runs;

import io.quiesce.plan.Moments;
import io.quiesce.transcript.Transcript.PointOfNoReturn;
import java.util.Optional;

/** Explains in a sentence why an active run can no longer be aborted. Pure. */
final class NoWayBack {

    private static final String PAST_THE_POINT = "This run is past the point of no return: %s was asked to leave at %s;"
            + " from then on there is no way back, and the run goes on to its end.";

    private NoWayBack() {}

    /**
     * @param passed the point of no return; empty if the run has recorded none
     * @param asks whether a task of the run waits for a person
     */
    static String sentence(Optional<PointOfNoReturn> passed, boolean asks) {
        String reason = passed.map(point -> PAST_THE_POINT.formatted(point.node(), Moments.text(point.since())))
                .orElse("The diagram of this run waits for no abort at this point. The run goes on to its end.");
        return reason + (asks ? " What its tasks ask can still be decided in Tasklist." : "");
    }
}
