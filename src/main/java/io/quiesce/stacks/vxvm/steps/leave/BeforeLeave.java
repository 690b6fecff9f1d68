package io.quiesce.stacks.vxvm.steps.leave;

import io.quiesce.core.command.Reading;
import io.quiesce.stacks.vxvm.cluster.Membership;
import io.quiesce.stacks.vxvm.vcs.Vcs;
import io.quiesce.stacks.vxvm.volumes.VolumeUsage;
import io.quiesce.steps.drain.DrainRow;
import java.util.List;
import java.util.Optional;

/**
 * The probe results and the consent just before a node is asked to leave its cluster.
 *
 * @param own the node's own membership; if that could not be read, the other probes were skipped
 * @param groups the service groups; present only if the node leaves through VCS
 * @param volumeUsage which shared volumes are open on the node
 * @param forced whether two people agreed to cut off the holders
 * @param notAgreed the holders that no consent covers
 * @param moved the service groups that the run has stopped to run them elsewhere, unless a person has skipped that
 */
record BeforeLeave(
        Reading<Membership> own,
        Optional<Reading<Vcs>> groups,
        Reading<VolumeUsage> volumeUsage,
        boolean forced,
        List<DrainRow> notAgreed,
        List<String> moved) {

    BeforeLeave {

        notAgreed = List.copyOf(notAgreed);
        moved = List.copyOf(moved);
    }

    BeforeLeave(
            Reading<Membership> own,
            Optional<Reading<Vcs>> groups,
            Reading<VolumeUsage> volumeUsage,
            boolean forced,
            List<DrainRow> notAgreed) {
        this(own, groups, volumeUsage, forced, notAgreed, List.of());
    }
}
