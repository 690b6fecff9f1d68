package io.quiesce.stacks.vxvm.steps.state;

import io.quiesce.record.transcript.Decision;
import io.quiesce.steps.drain.DrainRow;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The holders of shared volumes that two people agreed to cut off.
 *
 * @param confirmedBy the second person; empty if the leave is not forced
 * @param namesNodes whether the questions of the run name the node of each holder
 */
public record ForcedLeaveConsent(Optional<String> confirmedBy, Set<String> holders, boolean namesNodes) {

    /** A retry of these steps starts the drain again, and cancels the earlier consent. */
    private static final Set<String> CLOSING =
            Set.of("sampleOpenVolumes", "sampleMountHolders", "unmountFileSystems", "proveVolumesClosed");

    /** @param decisions the decisions of the run, oldest first */
    static ForcedLeaveConsent of(List<Decision> decisions, boolean namesNodes) {
        ForcedLeaveConsent none = new ForcedLeaveConsent(Optional.empty(), Set.of(), namesNodes);
        ForcedLeaveConsent agreed = none;
        for (Decision decision : decisions) {
            if (decision.isConfirmed("offline-anyway")) {
                agreed = new ForcedLeaveConsent(decision.confirmedBy(), decision.objects(), namesNodes);
            } else if (decision.is(Decision.RETRY) && CLOSING.contains(decision.step())) {
                agreed = none;
            }
        }
        return agreed;
    }

    public boolean isForced() {
        return confirmedBy.isPresent();
    }

    /** Returns the current holders that the consent does not cover. */
    public List<DrainRow> uncovered(List<DrainRow> current) {
        return current.stream()
                .filter(row -> !holders.contains((namesNodes ? HeldVolumes.withNode(row) : row).key()))
                .toList();
    }
}
