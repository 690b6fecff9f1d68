package io.quiesce.stacks.vxvm.cluster;

import io.quiesce.core.command.Reading;
import io.quiesce.stacks.vxvm.vcs.ServiceGroup;
import io.quiesce.stacks.vxvm.vcs.Vcs;
import io.quiesce.stacks.vxvm.volumes.DiskGroup;
import io.quiesce.stacks.vxvm.volumes.Layout;
import io.quiesce.stacks.vxvm.volumes.RecoveryTask;
import io.quiesce.stacks.vxvm.volumes.SharedVolume;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;

/**
 * One node's view of itself and the cluster. {@code MemberProbe} reads it with one command.
 *
 * @param node the node's name in the inventory
 * @param host the node's host name, as CVM and VCS know it
 * @param fencing whether a node is being fenced out, or fencing is otherwise unsettled
 * @param protocol the cluster protocol version; empty if not reported
 * @param volumes the volumes of all shared disk groups, as this node sees them
 * @param layout the mirrors of these volumes, and the disks that this node reaches by itself
 * @param tasks the tasks that run on this node
 * @param recoveryBlocks the blocks read and written for resynchronisation, by volume ({@code group/name}); empty if not
 *     reported. They come from {@code vxstat -f b}, the second source of progress.
 * @param vcs empty if VCS is not installed or does not answer, see {@link #actor}
 * @param unread why probes that the caller can do without could not be read; their facts are empty here
 */
public record Member(
        String node,
        String host,
        Membership membership,
        IdMap ids,
        ClusterMode mode,
        boolean fencing,
        OptionalInt protocol,
        List<DiskGroup> groups,
        List<SharedVolume> volumes,
        Layout layout,
        List<RecoveryTask> tasks,
        Map<String, Long> recoveryBlocks,
        GabPorts ports,
        Actor actor,
        Optional<Vcs> vcs,
        List<String> unread) {

    public Member {
        groups = List.copyOf(groups);
        volumes = List.copyOf(volumes);
        tasks = List.copyOf(tasks);
        recoveryBlocks = Map.copyOf(recoveryBlocks);
        unread = List.copyOf(unread);
    }

    /** Whether nodestate reports a member and vxdctl the master role. A disabled vxconfigd reports no role. */
    public boolean isMaster() {
        return membership.isMember() && mode.role() == CvmRole.MASTER;
    }

    public boolean hasGroupInDoubt() {
        return groups.stream().anyMatch(DiskGroup::isInDoubt);
    }

    /**
     * Decides which of this node's disabled disk groups are shared, since a disabled group may lose its {@code shared}
     * flag. A group counts as private only if other nodes list their groups, and none has it as shared or disabled. On
     * a member without any usable shared group, all count as shared: it may have lost its master, and with it all
     * flags.
     */
    public Member withDiskGroupsResolved(Collection<Member> nodes) {
        List<Member> others = nodes.stream()
                .filter(other -> !other.node.equals(node) && other.mode.configd())
                .toList();
        boolean canTell = !others.isEmpty()
                && !(membership.isMember() && DiskGroup.readableNames(groups).isEmpty());
        List<DiskGroup> resolved = DiskGroup.resolved(
                groups,
                name -> canTell
                        && others.stream()
                                .flatMap(other -> other.groups.stream())
                                .noneMatch(group -> group.name().equals(name) && (group.shared() || !group.enabled())));
        return new Member(
                node,
                host,
                membership,
                ids,
                mode,
                fencing,
                protocol,
                resolved,
                volumes,
                layout,
                tasks,
                recoveryBlocks,
                ports,
                actor,
                vcs,
                unread);
    }

    public Optional<ServiceGroup> cvmGroup() {
        return vcs.flatMap(Vcs::cvm);
    }

    /** Returns the mirrors as these members see them, and the disks that they reach without the other nodes. */
    public static Layout layoutOf(Collection<Member> members) {
        return Layout.merged(members.stream().map(Member::layout).toList());
    }

    /** Returns the nodes that answered and say that they are members, sorted by name. */
    public static Map<String, Member> joinedAmong(Map<String, Reading<Member>> readings) {
        Map<String, Member> joined = answeredAmong(readings);
        joined.values().removeIf(member -> !member.membership().isMember());
        return joined;
    }

    /** Returns the nodes that answered, sorted by name. */
    public static Map<String, Member> answeredAmong(Map<String, Reading<Member>> readings) {
        Map<String, Member> answered = new TreeMap<>();
        readings.forEach((name, reading) -> reading.asOptional().ifPresent(member -> answered.put(name, member)));
        return answered;
    }
}
