package io.quiesce.web.evidence;

import io.quiesce.record.transcript.Decision;
import io.quiesce.record.transcript.Question;
import java.util.Optional;

/**
 * A decision to go on although a step had work left.
 *
 * @param instance the process instance that asked the question
 * @param activity the id of the user task in the diagram
 * @param what the remaining amount, such as {@code 3 volumes}; empty if it was not counted
 * @param person who answered; the second person if two had to agree
 */
public record LeftOut(String instance, String activity, Treatment way, String what, String person) {

    /** The decision about the remaining work. */
    enum Treatment {
        /** The work was skipped. */
        leftOut,
        /** The work was done by force. */
        forced,
        /** The problems were accepted as they are. */
        accepted;

        /** Classifies a decision; empty if it leaves nothing out. */
        static Optional<Treatment> of(Decision decision) {
            if (decision.skipsWork() || decision.isConfirmed(Decision.PROCEED)) {
                return Optional.of(leftOut);
            }
            if (decision.confirmedBy().isPresent()) {
                return Optional.of(forced);
            }
            boolean isAboutProblems = decision.question() == Question.RESOLVE_SERVICES
                    || decision.question() == Question.REVIEW_DIFFERENCES;
            return (isAboutProblems && decision.is("accept")) || decision.is(Decision.SKIP)
                    ? Optional.of(accepted)
                    : Optional.empty();
        }
    }
}
