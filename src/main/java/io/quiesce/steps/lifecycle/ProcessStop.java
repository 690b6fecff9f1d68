package io.quiesce.steps.lifecycle;

import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.steps.support.Sighting;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One attempt to end the processes of a run on a node. Pure.
 *
 * @param sighting the result of a probe; null unless the node was silent
 * @param askedToGoOff when the run asked the node to shut down; null if it never did
 * @param hasUnfinishedJob whether the end of a job on this node is unknown
 */
record ProcessStop(
        String node,
        CommandResult result,
        @Nullable Sighting sighting,
        @Nullable Instant askedToGoOff,
        boolean hasUnfinishedJob) {

    enum ProcessVerdict {
        NOT_IN_INVENTORY,
        PROVED_OFF,
        OFF_AS_ASKED,
        GOING_OFF,
        ALL_ENDED,
        MAY_REMAIN
    }

    /** @param overdueBefore a node that was asked to go off before this moment is no longer waited for */
    ProcessVerdict verdict(Instant overdueBefore) {
        if (result instanceof NotStarted notStarted && notStarted.reason() == Reason.NO_SUCH_NODE) {
            return ProcessVerdict.NOT_IN_INVENTORY;
        }
        if (sighting != null && sighting.isProvedOff()) {
            return ProcessVerdict.PROVED_OFF;
        }
        if (sighting != null && sighting.isDown() && askedToGoOff != null) {
            return ProcessVerdict.OFF_AS_ASKED;
        }
        if (askedToGoOff != null && askedToGoOff.isAfter(overdueBefore)) {
            return ProcessVerdict.GOING_OFF;
        }
        return processCount().equals(Optional.of("0")) ? ProcessVerdict.ALL_ENDED : ProcessVerdict.MAY_REMAIN;
    }

    /** Whether a job may still have an effect. A shutdown request counts too, since it may take effect later. */
    boolean hasOpenJob() {
        return hasUnfinishedJob || askedToGoOff != null;
    }

    /** Returns the number of remaining processes as the node printed it; empty if the stop failed. */
    Optional<String> processCount() {
        if (result instanceof Exited exited && exited.ok()) {
            List<String> lines = exited.out().lines();
            return Optional.of(lines.isEmpty() ? "" : lines.getLast().strip());
        }
        return Optional.empty();
    }
}
