package io.quiesce.stacks.vxvm.plan;

import io.quiesce.core.facts.FindingCode;
import io.quiesce.core.facts.FindingTemplate;
import java.util.List;

/** The findings about the open volumes and the mounts of a leaving node. */
public enum OpenVolumeCode implements FindingCode {
    KERNEL_OPENER("The volume is open but no process holds it: kernel opener unknown. Waiting does not close it."),
    UNREADABLE("Cannot list the open shared volumes: {reason}.", "reason"),
    GROUPS_MISSING("{read} of {listed} shared disk groups were read volume by volume.", "read", "listed"),
    HELD_BY("The volume is open: {holders}.", "holders"),
    USED_BY_PROGRAMS(
            "{programs|A program uses|# programs use} the volume: {programs}. The node does not leave before"
                    + " {programs|it has|they have} closed it. Do not kill a program that a service group"
                    + " of this plan may own: VCS stops it. Any other must end, or be stopped by you.",
            "programs"),
    HELD_BY_EXPORT(
            "No run lets go of the {holder}: unexport it while the run drains, or its file system cannot be"
                    + " unmounted.",
            "holder"),
    HELD_BY_SWAP("No run lets go of the {holder}: take it out of use (swapoff) while the run drains.", "holder"),
    HELD_BY_LOOP_DEVICE("No run lets go of the {holder}: detach it (losetup -d) while the run drains.", "holder"),
    HELD_BY_CHECKPOINT(
            "No run lets go of the {holder}: unmount it while the run drains, or its file system cannot be"
                    + " unmounted.",
            "holder"),
    HELD_BY_SUBMOUNT(
            "The {holder} keeps the volume's file system busy, and the run does not unmount it. Unmount it while the"
                    + " run drains, and mount it again after the rejoin.",
            "holder"),
    BIND_MOUNT(
            "{mountPoint} is a bind mount of {source}. The run unmounts it, and the rejoin binds it again.",
            "mountPoint",
            "source"),
    BIND_SOURCE_UNREACHABLE(
            "The bind mount at {mountPoint} could not be restored: its source is deleted, hidden by another mount, or"
                    + " not mounted. Unmount it yourself, and start again.",
            "mountPoint"),
    MOUNT_COVERED(
            "A later mount hides the file system at {mountPoint}, so the run can neither unmount nor restore it."
                    + " Unmount the later one, which findmnt shows, and start again.",
            "mountPoint"),
    MOUNT_PROPAGATED(
            "The mount at {mountPoint} is a propagated copy, so unmounting it can also unmount the original. Run"
                    + " mount --make-rprivate on the bind mount that contains it, unmount the copy, and start again.",
            "mountPoint"),
    UNMOUNTED_BY_RUN(
            "The {checkpoint|checkpoint|file system}[ {checkpoint}] at {mountPoint} is not managed by VCS: the run"
                    + " unmounts it.",
            "mountPoint",
            "checkpoint"),
    UNLOCKED(
            "The {checkpoint|checkpoint|file system}[ {checkpoint}] at {mountPoint} is locked; it is unlocked"
                    + " with its key.",
            "mountPoint",
            "checkpoint"),
    UNUSABLE_KEY(
            "The {checkpoint|checkpoint|file system}[ {checkpoint}] at {mountPoint} is locked with a key that is"
                    + " unknown or unusable.",
            "mountPoint",
            "checkpoint"),
    FOREIGN_KEY(
            "The {checkpoint|checkpoint|file system}[ {checkpoint}] at {mountPoint} is locked with a key that is"
                    + " not VCS's own: its group does not go offline until somebody has unlocked it.",
            "mountPoint",
            "checkpoint"),
    PRIMARY_UNKNOWN(
            "fsclustadm -v showprimary names no primary of {mountPoint}, so the run does not move that role."
                    + " If the command is only slow, raise quiesce.probe.timeout.",
            "mountPoint"),
    PRIMARY_MOVES(
            "The node is the primary of the file system at {mountPoint}; {successor} takes that over.",
            "mountPoint",
            "successor"),
    PRIMARY_NOT_NEEDED(
            "The node is the primary of the file system at {mountPoint}, which VCS has mounted nowhere else: no new"
                    + " primary is needed.",
            "mountPoint");

    private final FindingTemplate template;

    OpenVolumeCode(String sentence, String... names) {
        template = new FindingTemplate(sentence, List.of(names));
    }

    @Override
    public boolean isNoteOnBattery() {
        return this == HELD_BY_SUBMOUNT;
    }

    @Override
    public String prefix() {
        return "vxvm.volume";
    }

    @Override
    public FindingTemplate template() {
        return template;
    }
}
