package io.quiesce.stacks.vxvm.plan;

import static io.quiesce.core.facts.Finding.blocks;
import static io.quiesce.core.facts.Finding.informs;
import static io.quiesce.core.facts.Finding.needsConsent;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Reading.NotRead;
import io.quiesce.core.facts.Finding;
import io.quiesce.stacks.vxvm.cluster.Member;
import io.quiesce.stacks.vxvm.volumes.ClusterMount;
import io.quiesce.stacks.vxvm.volumes.DiskGroup;
import io.quiesce.stacks.vxvm.volumes.Holder;
import io.quiesce.stacks.vxvm.volumes.HolderKind;
import io.quiesce.stacks.vxvm.volumes.MountObstacle;
import io.quiesce.stacks.vxvm.volumes.Mounts;
import io.quiesce.stacks.vxvm.volumes.VolumeUsage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Makes the findings about a leaving node's open volumes, their holders and its mounts. */
final class VolumeFindings {

    /** The key with which VCS locks its own mounts. */
    private static final String KEY_OF_VCS = "VCS";

    private final LeavePlan plan;
    private final List<Finding> findings = new ArrayList<>();
    private final StoppedPrograms stopped;

    VolumeFindings(LeavePlan plan, StoppedPrograms stopped) {
        this.plan = plan;
        this.stopped = stopped;
    }

    List<Finding> all(Member member, Reading<VolumeUsage> reading) {
        if (reading instanceof NotRead<VolumeUsage> failed) {
            return List.of(blocks(plan.node(), OpenVolumeCode.UNREADABLE, failed.why()));
        }
        VolumeUsage volumeUsage = reading.orElseThrow();
        checkEveryGroupWasRead(member, volumeUsage);
        volumeUsage.open().forEach(volume -> checkHolders(volumeUsage, volume.key()));
        volumeUsage.mounts().forEach(mount -> checkMount(mount, volumeUsage));
        return findings;
    }

    /** Blocks unless every shared disk group was read. Missing output must not count as "nothing is open". */
    private void checkEveryGroupWasRead(Member member, VolumeUsage volumeUsage) {
        long listed = member.groups().stream().filter(DiskGroup::shared).count();
        if (listed != volumeUsage.groups()) {
            findings.add(blocks(plan.node(), OpenVolumeCode.GROUPS_MISSING, volumeUsage.groups(), listed));
        }
    }

    private void checkHolders(VolumeUsage volumeUsage, String volume) {
        List<Holder> holders = volumeUsage.holders().getOrDefault(volume, List.of());
        if (holders.isEmpty() || holders.stream().anyMatch(holder -> holder.kind() == HolderKind.UNKNOWN)) {
            findings.add(blocks(volume, OpenVolumeCode.KERNEL_OPENER));
            return;
        }
        List<String> programs = holders.stream()
                .filter(holder -> holder.kind() == HolderKind.PROCESS && !stopped.contains(holder))
                .map(Holder::name)
                .toList();
        findings.add(
                programs.isEmpty()
                        ? informs(volume, OpenVolumeCode.HELD_BY, volumeUsage.holdersText(volume))
                        : programsFinding(volume, programs));
        for (Holder holder : holders) {
            advice(holder).ifPresent(code -> findings.add(needsConsent(volume, code, holder.description())));
        }
    }

    /**
     * A process that the run does not stop keeps the node in the cluster after
     * the service groups have moved. Processes come and go, so the consent applies to the volume.
     */
    private static Finding programsFinding(String volume, List<String> programs) {
        return needsConsent(volume, OpenVolumeCode.USED_BY_PROGRAMS, programs).withKind("used by programs");
    }

    /** Tells the operator how to release a holder; empty if the run releases it or the drain waits for it. */
    private Optional<OpenVolumeCode> advice(Holder holder) {
        return switch (holder.kind()) {
            case NFS_EXPORT -> stopped.contains(holder) ? Optional.empty() : Optional.of(OpenVolumeCode.HELD_BY_EXPORT);
            case SUBMOUNT -> Optional.of(OpenVolumeCode.HELD_BY_SUBMOUNT);
            case SWAP -> Optional.of(OpenVolumeCode.HELD_BY_SWAP);
            case LOOP -> Optional.of(OpenVolumeCode.HELD_BY_LOOP_DEVICE);
            case CHECKPOINT ->
                plan.mounts().stream().map(Holder::of).anyMatch(holder::equals)
                        ? Optional.empty()
                        : Optional.of(OpenVolumeCode.HELD_BY_CHECKPOINT);
            case PROCESS, MOUNT, UNKNOWN -> Optional.empty();
        };
    }

    private void checkMount(ClusterMount mount, VolumeUsage volumeUsage) {
        boolean isUnmountedByRun = plan.mounts().contains(mount);
        MountObstacle obstacle = volumeUsage.obstacles().get(mount.point());
        // VCS knows the sources of its own bind mounts, but it cannot reach a covered mount either
        if (obstacle != null && (isUnmountedByRun || obstacle == MountObstacle.COVERED)) {
            Finding blocker = blocks(plan.node(), codeOf(obstacle), mount.point());
            if (!findings.contains(blocker)) {
                findings.add(blocker);
            }
        } else if (!mount.isBind()) {
            checkOrdinaryMount(mount);
        } else if (isUnmountedByRun) {
            findings.add(informs(plan.node(), OpenVolumeCode.BIND_MOUNT, mount.point(), mount.bindSource()));
        }
    }

    private static OpenVolumeCode codeOf(MountObstacle obstacle) {
        return switch (obstacle) {
            case SOURCE_UNREACHABLE -> OpenVolumeCode.BIND_SOURCE_UNREACHABLE;
            case COVERED -> OpenVolumeCode.MOUNT_COVERED;
            case PROPAGATED -> OpenVolumeCode.MOUNT_PROPAGATED;
        };
    }

    private void checkOrdinaryMount(ClusterMount mount) {
        if (plan.mounts().contains(mount)) {
            findings.add(informs(plan.node(), OpenVolumeCode.UNMOUNTED_BY_RUN, mount.point(), mount.checkpoint()));
            checkLock(mount);
        } else if (!mount.lockKey().isEmpty() && !mount.lockKey().equals(KEY_OF_VCS)) {
            findings.add(needsConsent(plan.node(), OpenVolumeCode.FOREIGN_KEY, mount.point(), mount.checkpoint()));
        }
        if (!mount.isCheckpoint() && mount.primary().isEmpty()) {
            findings.add(informs(plan.node(), OpenVolumeCode.PRIMARY_UNKNOWN, mount.point()));
        }
        if (!mount.isCheckpoint() && mount.primary().equals(plan.host())) {
            findings.add(nextPrimary(mount)
                    .map(next -> informs(plan.node(), OpenVolumeCode.PRIMARY_MOVES, mount.point(), next))
                    .orElseGet(() -> informs(plan.node(), OpenVolumeCode.PRIMARY_NOT_NEEDED, mount.point())));
        }
    }

    private void checkLock(ClusterMount mount) {
        if (!Mounts.canUnmount(mount)) {
            findings.add(blocks(plan.node(), OpenVolumeCode.UNUSABLE_KEY, mount.point(), mount.checkpoint()));
        } else if (mount.lock()) {
            findings.add(informs(plan.node(), OpenVolumeCode.UNLOCKED, mount.point(), mount.checkpoint()));
        }
    }

    private Optional<String> nextPrimary(ClusterMount mount) {
        return plan.primaries().stream()
                .filter(primary -> primary.point().equals(mount.point()))
                .map(PrimaryMove::toNode)
                .findFirst();
    }
}
