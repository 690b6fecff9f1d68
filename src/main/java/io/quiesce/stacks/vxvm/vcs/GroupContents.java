package io.quiesce.stacks.vxvm.vcs;

import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What a service group was running when its move was planned. Plans and records store it.
 *
 * @param online the resources that were online. The group has arrived once they are online again
 * @param programs those that the run stops one by one, in this order, before it drains the group's mounts
 * @param order when they stop
 * @param applications the inventory's applications that use the group's mounts on a node that stays
 */
public record GroupContents(
        List<String> online, List<String> programs, ProgramOrder order, List<PeerApplication> applications) {

    /** The contents of a move whose record has none. */
    public static final GroupContents UNKNOWN = new GroupContents(List.of(), List.of(), ProgramOrder.NONE, List.of());

    /** When the programs of a group stop. */
    public enum ProgramOrder {
        /** The group runs nothing but storage, and binds no directory. */
        NONE,
        /**
         * Before the first group is unmounted, because they may hold another group's volumes. A database that uses Oracle
         * Disk Manager seems to hold every volume.
         */
        FIRST,
        /** At the group's own turn, once the groups that require it are offline. */
        AFTER_PARENTS,
        /** Once all other groups have gone. This is the CVM group, which goes offline only as the node leaves. */
        LAST
    }

    /** An application of the inventory, and the inventory's name of the node on which it runs. */
    public record PeerApplication(String name, String node) {}

    public GroupContents {
        online = List.copyOf(online);
        programs = List.copyOf(programs);
        applications = List.copyOf(applications);
    }

    /**
     * Reads what the group runs on the system.
     *
     * @param order applies if it runs programs, or is the CVM group
     * @param earlier resources to expect although they are offline now, because an earlier run has stopped them
     */
    static GroupContents of(ServiceGroup group, String system, ProgramOrder order, Collection<String> earlier) {
        Resources resources = group.resources();
        List<Resource> active = resources.active(system);
        Predicate<Resource> isExpected = one -> active.contains(one) || earlier.contains(one.name());
        List<String> online = resources.names(isExpected);
        // a bind mount needs other file systems, as a program does
        Predicate<Resource> usesFiles =
                one -> one.isProgram() || !one.shared().bindSources().isEmpty();
        boolean hasPrograms = !resources.names(isExpected.and(usesFiles)).isEmpty();
        return new GroupContents(
                online,
                group.mounts() || group.isCvm() ? resources.programsAboveStorage(online) : List.of(),
                hasPrograms || group.isCvm() ? order : ProgramOrder.NONE,
                List.of());
    }

    public GroupContents withApplications(List<PeerApplication> more) {
        return new GroupContents(online, programs, order, union(applications, more));
    }

    /** Adds what a later run found. That run may have found the group half stopped. */
    GroupContents followedBy(GroupContents later) {
        return new GroupContents(
                union(online, later.online),
                later.programs.containsAll(programs) ? later.programs : union(programs, later.programs),
                later.order == ProgramOrder.NONE ? order : later.order,
                union(applications, later.applications));
    }

    private static <T> List<T> union(List<T> one, List<T> other) {
        return Stream.concat(one.stream(), other.stream()).distinct().toList();
    }
}
