package io.quiesce.stacks.openvstorage.steps.shutdown;

import io.quiesce.record.transcript.Decision;
import io.quiesce.stacks.openvstorage.steps.flush.FlushConsent;
import io.quiesce.stacks.openvstorage.steps.state.SecondFlushState;
import io.quiesce.stacks.openvstorage.steps.vms.RunningGuests;
import java.util.Set;
import java.util.TreeSet;

/**
 * Decides what one round of {@link SecondDrain} has to do. Pure.
 *
 * @param askedOff the nodes that the run has told to power off
 * @param lastAnswer the choice at the latest question about the power-off, patch or reboot; empty if there was none
 * @param recovered the nodes that missed the drain, and answer again
 */
record SecondDrainRules(
        boolean isFirstRound, boolean isPatched, Set<String> askedOff, String lastAnswer, Set<String> recovered) {

    /**
     * Whether a second flush is needed although no writer was seen: after a retry, or when a node has come back. No
     * probe runs while a question is open, so a guest may have started, written and stopped meanwhile.
     */
    boolean mayHaveMissedWrites() {
        return isFirstRound && askedOff.isEmpty() && (isRetry() || !recovered.isEmpty());
    }

    boolean mustFlush(SecondFlushState state) {
        return state == SecondFlushState.DUE || (state == SecondFlushState.NOT_DUE && isPatched);
    }

    /** Returns the nodes, vPools and volumes that need no second flush. */
    Set<String> excused(Set<String> leftOut, FlushConsent consent) {
        Set<String> excused = new TreeSet<>(leftOut);
        excused.removeAll(recovered);
        excused.addAll(askedOff);
        excused.addAll(consent.covered());
        return excused;
    }

    static boolean mayWrite(RunningGuests guests) {
        return !guests.running().isEmpty() || !guests.failed().isEmpty();
    }

    /** A snapshot lacks what is written after it, so one from an earlier try does not count. */
    boolean needsNewSnapshots(RunningGuests guests) {
        return mayWrite(guests) || (isFirstRound && (!recovered.isEmpty() || !lastAnswer.isEmpty()));
    }

    /** A guest that a person has started is stopped only after a <i>Retry</i>. */
    boolean mayStop(RunningGuests guests) {
        return guests.failed().isEmpty() && (isPatched || isRetry());
    }

    SecondFlushState afterFlush() {
        return isPatched ? SecondFlushState.DONE_AFTER_PATCH : SecondFlushState.NOT_DUE;
    }

    private boolean isRetry() {
        return lastAnswer.equals(Decision.RETRY);
    }
}
