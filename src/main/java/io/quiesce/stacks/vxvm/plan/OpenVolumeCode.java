package io.quiesce.stacks.vxvm.plan;

import io.quiesce.core.facts.FindingCode;
import io.quiesce.core.facts.FindingTemplate;
import java.util.List;

/** The findings about the open volumes and the mounts of a leaving node. */
public enum OpenVolumeCode implements FindingCode {
    KERNEL_OPENER("The volume is open and nobody was found who holds it: kernel opener unknown. Waiting does not close"
            + " it."),
    UNREADABLE("Which shared volumes are open here could not be read: {reason}.", "reason"),
    GROUPS_MISSING("{read} of {listed} shared disk groups were read volume by volume.", "read", "listed"),
    HELD_BY("The volume is open: {holders}.", "holders"),
    USED_BY_PROGRAMS(
            "{programs|A program uses|# programs use} the volume: {programs}. The node does not leave before"
                    + " {programs|it has|they have} let go. The run stops only the service groups and applications of this"
                    + " plan: stop any other program yourself.",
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
    UNMOUNTED_BY_RUN(
            "The {checkpoint|checkpoint|file system}[ {checkpoint}] at {mountPoint} is in no group of VCS: the"
                    + " run unmounts it.",
            "mountPoint",
            "checkpoint"),
    UNLOCKED(
            "The {checkpoint|checkpoint|file system}[ {checkpoint}] at {mountPoint} is locked; it is unlocked"
                    + " with its key.",
            "mountPoint",
            "checkpoint"),
    UNUSABLE_KEY(
            "The {checkpoint|checkpoint|file system}[ {checkpoint}] at {mountPoint} is locked with a key that is"
                    + " not known or cannot be given.",
            "mountPoint",
            "checkpoint"),
    FOREIGN_KEY(
            "The {checkpoint|checkpoint|file system}[ {checkpoint}] at {mountPoint} is locked with a key that is"
                    + " not VCS's own: its group does not go offline until somebody has unlocked it.",
            "mountPoint",
            "checkpoint"),
    PRIMARY_UNKNOWN(
            "fsclustadm -v showprimary names no primary of {mountPoint}, so the run does not move that role.",
            "mountPoint"),
    PRIMARY_MOVES(
            "The node is the primary of the file system at {mountPoint}; {successor} takes that over.",
            "mountPoint",
            "successor"),
    PRIMARY_NOT_NEEDED(
            "The node is the primary of the file system at {mountPoint}, which VCS has mounted nowhere else:"
                    + " nobody has to take that over.",
            "mountPoint");

    private final FindingTemplate template;

    OpenVolumeCode(String sentence, String... names) {
        template = new FindingTemplate(sentence, List.of(names));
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
