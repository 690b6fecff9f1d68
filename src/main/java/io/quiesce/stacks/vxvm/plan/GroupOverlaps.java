package io.quiesce.stacks.vxvm.plan;

import io.quiesce.stacks.vxvm.vcs.ResourceClaims;
import io.quiesce.stacks.vxvm.vcs.ServiceGroup;
import io.quiesce.stacks.vxvm.vcs.Vcs;
import io.quiesce.stacks.vxvm.volumes.Holder;
import io.quiesce.stacks.vxvm.volumes.VolumeUsage;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the service groups of a leaving node whose programs may use the mounts of another group, without a link to it. A
 * database with Oracle Disk Manager seems to use every mount. Pure.
 */
record GroupOverlaps(Vcs vcs, String host, VolumeUsage usage, ResourceClaims claims) {

    Set<String> groupsUsingOthers() {
        List<ServiceGroup> mounting = vcs.groups().stream()
                .filter(group -> group.mounts() && group.isActive(host) && !group.isCvm())
                .toList();
        return mounting.stream()
                .filter(group -> mounting.stream().anyMatch(other -> mayGoBefore(other, group) && mayUse(group, other)))
                .map(ServiceGroup::name)
                .collect(Collectors.toSet());
    }

    /** A child goes after its parent anyway, and so does a parallel group that only mounts. */
    private boolean mayGoBefore(ServiceGroup other, ServiceGroup group) {
        return !other.equals(group)
                && !group.requires().contains(other.name())
                && (!other.parallel() || other.runsPrograms(host));
    }

    private boolean mayUse(ServiceGroup group, ServiceGroup other) {
        List<Holder> all = usage.allHolders();
        StoppedPrograms own = programsOf(group);
        StoppedPrograms ofOther = programsOf(other);
        Set<Holder> onOwnMounts = usage.usersOf(group.mountPoints());
        return usage.usersOf(other.mountPoints()).stream()
                .filter(holder -> !own.isForeign(holder, all))
                .anyMatch(holder -> onOwnMounts.contains(holder)
                        || (own.contains(holder) ? !ofOther.contains(holder) : ofOther.isForeign(holder, all)));
    }

    /** Any database may own a process that uses Oracle Disk Manager. */
    private StoppedPrograms programsOf(ServiceGroup group) {
        StoppedPrograms found = StoppedPrograms.of(vcs, host, List.of(group.name()), List.of(), claims);
        return new StoppedPrograms(found.programs(), found.exports(), false);
    }
}
