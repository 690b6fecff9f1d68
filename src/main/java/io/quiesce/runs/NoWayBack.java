package io.quiesce.runs;

import io.quiesce.plan.Moments;
import io.quiesce.transcript.Transcript.PointOfNoReturn;
import java.util.Optional;

/** Explains in a sentence why an active run can no longer be aborted. Pure. */
final class NoWayBack {

    private NoWayBack() {}

    /**
     * @param passed the point of no return; empty if the run has recorded none
     * @param asks whether a task of the run waits for a person
     */
    static String sentence(Optional<PointOfNoReturn> passed, boolean asks) {
        return passed.map(NoWayBack::pastPointSentence)
                        .orElse("The diagram of this run waits for no abort at this point. The run goes on to its end.")
                + (asks ? " What its tasks ask can still be decided in Tasklist." : "");
    }

    private static String pastPointSentence(PointOfNoReturn passed) {
        return ("This run is past the point of no return: %s was asked to leave at %s; from then on there is no way back,"
                        + " and the run goes on to its end.")
                .formatted(passed.node(), Moments.text(passed.since()));
    }
}
