package io.quiesce.stacks.vxvm.cluster;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Reading.NotRead;
import io.quiesce.stacks.vxvm.volumes.DiskGroup;
import io.quiesce.stacks.vxvm.volumes.SharedVolume;
import io.quiesce.stacks.vxvm.volumes.VolumeLog;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.stream.DoubleStream;

/**
 * The running and pending resynchronisations of a cluster, merged from the reports of its members.
 *
 * @param volumes each volume once, sorted by key
 * @param silentNodes the nodes with a missing or partial report, each with the reason: unreadable, not a member, disabled
 *     vxconfigd or disabled disk group. Recoveries that only these nodes know of may be missing.
 */
public record Recovery(List<Recovering> volumes, Map<String, String> silentNodes) {

    public Recovery {
        volumes = List.copyOf(volumes);
        silentNodes = Map.copyOf(silentNodes);
    }

    /**
     * A volume whose mirrors may differ.
     *
     * @param key {@code group/name}, or the task's text if the task names no known volume
     * @param state as printed, such as {@code NEEDSYNC}
     * @param log the log that shortens the resynchronisation, if any
     * @param percent the highest progress that a member's task list shows for the volume; empty if none shows any
     * @param blocks the blocks read and written so far, from {@code vxstat -f b}; 0 if no member reports them
     */
    public record Recovering(String key, String state, VolumeLog log, OptionalDouble percent, long blocks) {

        /** Names the best source of the progress. */
        public String source() {
            if (percent.isPresent()) {
                return "task list";
            }
            return blocks > 0 ? "recovery I/O" : "volume state";
        }
    }

    /** Merges the members' reports. If they differ on a volume's state, SYNC wins, then REPLAY, then NEEDSYNC. */
    public static Recovery of(Map<String, Reading<Member>> members) {
        Map<String, String> silent = new TreeMap<>();
        Map<String, Recovering> volumes = new TreeMap<>();
        members.forEach((name, reading) -> reasonForGaps(reading).ifPresent(reason -> silent.put(name, reason)));
        for (Member member : Member.joinedAmong(members).values()) {
            if (member.mode().configd()) {
                Resync.statesByVolume(member)
                        .forEach((key, state) -> volumes.merge(key, report(member, key, state), Recovery::merge));
            }
        }
        return new Recovery(List.copyOf(volumes.values()), silent);
    }

    private static Optional<String> reasonForGaps(Reading<Member> reading) {
        if (reading instanceof NotRead<Member> failed) {
            return Optional.of(failed.why());
        }
        Member member = reading.orElseThrow();
        if (!member.membership().isMember()) {
            return Optional.of("it is " + member.membership().stateText());
        }
        if (!member.mode().configd()) {
            return Optional.of("vxconfigd is disabled there");
        }
        // a node reports no volumes for a disabled disk group, for example after the group's storage was lost
        List<String> disabled = DiskGroup.disabledSharedNames(member.groups());
        return disabled.isEmpty()
                ? Optional.empty()
                : Optional.of("disabled there, with all their volumes: " + String.join(", ", disabled));
    }

    private static Recovering report(Member member, String key, String state) {
        VolumeLog log = member.volumes().stream()
                .filter(volume -> volume.key().equals(key))
                .map(SharedVolume::log)
                .findFirst()
                .orElse(VolumeLog.NONE);
        long blocks = member.recoveryBlocks().getOrDefault(key, 0L);
        return new Recovering(key, state, log, Resync.percent(member, key), blocks);
    }

    private static Recovering merge(Recovering one, Recovering other) {
        String state = rank(one.state()) >= rank(other.state()) ? one.state() : other.state();
        VolumeLog log = one.log() == VolumeLog.NONE || other.log() == VolumeLog.FAST_RESYNC ? other.log() : one.log();
        DoubleStream percents = DoubleStream.concat(one.percent().stream(), other.percent().stream());
        return new Recovering(one.key(), state, log, percents.max(), Math.max(one.blocks(), other.blocks()));
    }

    private static int rank(String state) {
        return List.of("NEEDSYNC", "REPLAY", "SYNC").indexOf(state);
    }

    /**
     * Whether no volume needs recovery and at least one of the given nodes gave a full report.
     *
     * @param ofNodes node names from the inventory
     */
    public boolean isKnownInSync(Collection<String> ofNodes) {
        return volumes.isEmpty() && ofNodes.stream().anyMatch(node -> !silentNodes.containsKey(node));
    }
}
