package io.quiesce.stacks.vxvm.steps.state;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.core.type.TypeReference;
import io.quiesce.run.lock.Memo;
import io.quiesce.stacks.vxvm.vcs.GroupMove;
import io.quiesce.stacks.vxvm.volumes.ClusterMount;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The changes that a run made for a leave, and the progress of that leave. The rejoin undoes these changes.
 *
 * @param node the node, by its name in the inventory
 * @param groups service groups that were asked to leave the node, in this order
 * @param applications the inventory's applications that were halted, in this order
 * @param mounts the mounts that the run unmounted without VCS, in this order
 * @param primaries mount points whose CFS primary was moved away from the node
 * @param recovered the number of recovered blocks just before the leave, by survivor and disk group
 * @param mirrors the plexes that were current before the leave, and must be so again after the rejoin
 *
 */
public record LeaveRecord(
        String node,
        List<GroupMove> groups,
        List<String> applications,
        List<ClusterMount> mounts,
        List<String> primaries,
        LeaveProgress leave,
        Map<String, Map<String, Long>> recovered,
        List<String> mirrors) {

    public static final LeaveRecord EMPTY = new LeaveRecord(
            "", List.of(), List.of(), List.of(), List.of(), LeaveProgress.NOT_ASKED, Map.of(), List.of());

    /** A run has one record for each node that it has worked on. */
    public static final Memo<List<LeaveRecord>> MEMO = new Memo<>("leave", new TypeReference<>() {}, List.of());

    public LeaveRecord {
        groups = List.copyOf(groups);
        applications = List.copyOf(applications);
        mounts = List.copyOf(mounts);
        primaries = List.copyOf(primaries);
        recovered = recovered == null ? Map.of() : Map.copyOf(recovered);
        mirrors = mirrors == null ? List.of() : List.copyOf(mirrors);
    }

    /** Picks the record of a node, which is empty if there is none. */
    public static LeaveRecord ofNode(String node, List<LeaveRecord> records) {
        return records.stream()
                .filter(record -> record.node.equals(node))
                .findFirst()
                .orElseGet(() -> EMPTY.withNode(node));
    }

    public LeaveRecord withNode(String name) {
        return new LeaveRecord(name, groups, applications, mounts, primaries, leave, recovered, mirrors);
    }

    /** A later move of the same group takes the place of the earlier one. */
    public LeaveRecord withGroup(GroupMove move) {
        return withGroups(
                groups.stream().anyMatch(known -> known.label().equals(move.label()))
                        ? groups.stream()
                                .map(known -> known.label().equals(move.label()) ? known.followedBy(move) : known)
                                .toList()
                        : added(groups, move));
    }

    /** Sorts the moves as planned. The programs of a group may stop before an earlier group does, which records it early. */
    LeaveRecord inOrderOf(List<GroupMove> planned) {
        List<String> labels = planned.stream().map(GroupMove::label).toList();
        return withGroups(groups.stream()
                .sorted(Comparator.comparing(move -> labels.indexOf(move.label())))
                .toList());
    }

    public LeaveRecord withGroups(List<GroupMove> moves) {
        return new LeaveRecord(node, moves, applications, mounts, primaries, leave, recovered, mirrors);
    }

    public LeaveRecord withApplication(String name) {
        return new LeaveRecord(node, groups, added(applications, name), mounts, primaries, leave, recovered, mirrors);
    }

    public LeaveRecord withMount(ClusterMount mount) {
        return mounts.stream().anyMatch(known -> known.point().equals(mount.point()))
                ? this
                : new LeaveRecord(
                        node, groups, applications, added(mounts, mount), primaries, leave, recovered, mirrors);
    }

    public LeaveRecord withPrimary(String point) {
        return new LeaveRecord(node, groups, applications, mounts, added(primaries, point), leave, recovered, mirrors);
    }

    public LeaveRecord withLeave(LeaveProgress now) {
        return new LeaveRecord(node, groups, applications, mounts, primaries, now, recovered, mirrors);
    }

    public LeaveRecord withRecovered(Map<String, Map<String, Long>> blocks) {
        return new LeaveRecord(node, groups, applications, mounts, primaries, leave, blocks, mirrors);
    }

    public LeaveRecord withMirrors(List<String> plexes) {
        return new LeaveRecord(node, groups, applications, mounts, primaries, leave, recovered, plexes);
    }

    /** Adds the changes of a later leave of the same node, and takes over its progress. */
    public LeaveRecord followedBy(LeaveRecord later) {
        LeaveRecord all = withNode(later.node.isEmpty() ? node : later.node)
                .withLeave(later.leave)
                .withMirrors(Stream.concat(mirrors.stream(), later.mirrors.stream())
                        .distinct()
                        .toList());
        for (GroupMove group : later.groups) {
            all = all.withGroup(group);
        }
        for (String application : later.applications) {
            all = all.withApplication(application);
        }
        for (ClusterMount mount : later.mounts) {
            all = all.withMount(mount);
        }
        for (String point : later.primaries) {
            all = all.withPrimary(point);
        }
        return all;
    }

    /** Whether this run may have made the node leave. */
    @JsonIgnore
    public boolean isPastReturn() {
        return leave != LeaveProgress.NOT_ASKED && leave != LeaveProgress.BACK;
    }

    private static <T> List<T> added(List<T> list, T one) {
        return list.contains(one)
                ? list
                : Stream.concat(list.stream(), Stream.of(one)).toList();
    }
}
