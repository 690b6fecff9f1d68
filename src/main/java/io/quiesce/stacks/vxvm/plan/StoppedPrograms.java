package io.quiesce.stacks.vxvm.plan;

import io.quiesce.stacks.vxvm.vcs.Resource;
import io.quiesce.stacks.vxvm.vcs.ResourceClaims;
import io.quiesce.stacks.vxvm.vcs.ServiceGroup;
import io.quiesce.stacks.vxvm.vcs.Vcs;
import io.quiesce.stacks.vxvm.volumes.Holder;
import io.quiesce.stacks.vxvm.volumes.HolderKind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * What a run is going to stop on one system, and which holders of shared volumes may therefore be its own. Processes are
 * known only by the start of their names: those that a resource claims, and those named after an application. Pure.
 *
 * @param programs the names for each resource or application that may have processes; none if it does not tell them
 * @param exports the directories of each {@code Share} resource; none if they could not be read
 * @param otherDatabaseStays whether an Oracle database keeps running on the system
 */
public record StoppedPrograms(List<Set<String>> programs, List<Set<String>> exports, boolean otherDatabaseStays) {

    /** A shorter name would match too many programs. */
    private static final int MIN_LENGTH = 3;

    /** Bundled agents that run nothing which could have a file on a shared volume. */
    private static final Pattern WITHOUT_PROCESS = Pattern.compile("IP.*|Share|DNS|FileOnOff|NotifierMngr");

    public static StoppedPrograms of(
            Vcs vcs, String system, Collection<String> groups, Collection<String> applications, ResourceClaims claims) {
        List<Set<String>> programs =
                new ArrayList<>(applications.stream().map(Set::of).toList());
        List<Set<String>> exports = new ArrayList<>();
        boolean otherDatabaseStays = false;
        for (ServiceGroup group : vcs.groups()) {
            for (Resource resource : group.resources().active(system)) {
                if (!groups.contains(group.name())) {
                    otherDatabaseStays |= resource.type().equals("Oracle");
                } else if (resource.type().equals("Share")) {
                    exports.add(claims.exports().getOrDefault(resource.name(), Set.of()));
                } else if (resource.isProgram()
                        && !WITHOUT_PROCESS.matcher(resource.type()).matches()) {
                    programs.add(claims.programs().getOrDefault(resource.name(), Set.of()));
                }
            }
        }
        return new StoppedPrograms(programs, exports, otherDatabaseStays);
    }

    /** Returns just these applications, as on a node without VCS. */
    public static StoppedPrograms ofApplications(Collection<String> names) {
        return new StoppedPrograms(names.stream().map(Set::of).toList(), List.of(), false);
    }

    /**
     * Whether the holder bears one of these names. A process that uses Oracle Disk Manager seems to hold every volume, so
     * it counts only if no other database could own it.
     */
    public boolean contains(Holder holder) {
        if (holder.kind() == HolderKind.NFS_EXPORT) {
            return exports.stream().anyMatch(paths -> paths.contains(holder.name()));
        }
        return !(otherDatabaseStays && holder.usesOracleDiskManager())
                && programs.stream().anyMatch(names -> isNamed(holder, names));
    }

    /**
     * Whether the holder would still be there after these programs have stopped, as far as anybody can tell. In doubt it
     * is not foreign: waiting for a program of the group while that group runs would never end. A process may belong to a
     * program that is not recognised among the holders, or be the child of one with the same user.
     *
     * @param all the holders of all shared volumes on the system
     */
    public boolean isForeign(Holder holder, Collection<Holder> all) {
        if (contains(holder)) {
            return false;
        }
        return switch (holder.kind()) {
            case PROCESS ->
                (otherDatabaseStays && holder.usesOracleDiskManager())
                        || (programs.stream().allMatch(names -> all.stream().anyMatch(one -> isNamed(one, names)))
                                && all.stream().filter(this::contains).noneMatch(holder::hasUserOf));
            case NFS_EXPORT -> exports.stream().noneMatch(Set::isEmpty);
            case UNKNOWN -> programs.isEmpty();
            case MOUNT, SUBMOUNT, CHECKPOINT, SWAP, LOOP -> true;
        };
    }

    private static boolean isNamed(Holder holder, Set<String> names) {
        return names.stream().anyMatch(name -> name.length() >= MIN_LENGTH && holder.isProgramNamed(name));
    }
}
