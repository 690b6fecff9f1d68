package io.quiesce.vxvm.plan;

import io.quiesce.plan.Naming;
import io.quiesce.vxvm.volumes.ClusterMount;
import io.quiesce.vxvm.volumes.Holder;
import java.util.List;
import java.util.Optional;

/** The sentences of {@link VolumeFindings}. */
final class OpenVolumeSentences {

    static final String KERNEL_OPENER =
            "The volume is open and nobody was found who holds it: kernel opener unknown. Waiting does not "
                    + "close it.";
    static final String UNEXPORT = "unexport it while the run drains, or its file system cannot be unmounted.";
    static final String SWAP_OFF = "take it out of use (swapoff) while the run drains.";
    static final String DETACH = "detach it (losetup -d) while the run drains.";
    static final String UNMOUNT = "unmount it while the run drains, or its file system cannot be unmounted.";

    private OpenVolumeSentences() {}

    static String unreadable(String reason) {
        return "Which shared volumes are open here could not be read: %s.".formatted(reason);
    }

    static String groupsMissing(long read, long listed) {
        return "%d of %d shared disk groups were read volume by volume.".formatted(read, listed);
    }

    static String heldBy(String holders) {
        return "The volume is open: %s.".formatted(holders);
    }

    static String releaseByHand(Holder holder, String advice) {
        return "No run lets go of the %s: %s".formatted(holder.description(), advice);
    }

    static String usedBy(List<String> programs) {
        int count = programs.size();
        String whoUses = count == 1 ? "A program uses" : count + " programs use";
        return ("%s the volume: %s. The node does not leave before %s let go. The run stops only the service groups and"
                        + " applications of this plan: stop any other program yourself.")
                .formatted(whoUses, String.join(", ", programs), Naming.verb(count, "it has", "they have"));
    }

    static String unmountedByRun(ClusterMount mount) {
        return subject(mount) + " is in no group of VCS: the run unmounts it.";
    }

    static String unlocked(ClusterMount mount) {
        return subject(mount) + " is locked; it is unlocked with its key.";
    }

    static String unusableKey(ClusterMount mount) {
        return subject(mount) + " is locked with a key that is not known or cannot be given.";
    }

    static String foreignKey(ClusterMount mount) {
        return subject(mount) + " is locked with a key that is not VCS's own: its group does not go offline until"
                + " somebody has unlocked it.";
    }

    static String primary(ClusterMount mount, Optional<String> successor) {
        String here = "The node is the primary of the file system at " + mount.point();
        return successor.isPresent()
                ? here + "; " + successor.get() + " takes that over."
                : here + ", which VCS has mounted nowhere else: nobody has to take that over.";
    }

    private static String subject(ClusterMount mount) {
        String kind = mount.isCheckpoint() ? "The checkpoint " + mount.checkpoint() : "The file system";
        return kind + " at " + mount.point();
    }
}
