package io.quiesce.automation.powerfailure;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * An open question of a run for which a power failure was reported.
 *
 * @param asker the run that asks: {@code run} itself, or one of its children
 * @param begunByIt whether a report of the failure started the run; false if a person had started it before
 * @param failure when the failure was first reported; a report after the power came back is a new failure
 * @param reported when the failure was last reported
 * @param back when the power came back; null while it is still out
 */
record PowerFailureQuestion(
        String run,
        String asker,
        String task,
        String name,
        boolean begunByIt,
        String reportedBy,
        Instant failure,
        Instant reported,
        @Nullable Instant back) {}
