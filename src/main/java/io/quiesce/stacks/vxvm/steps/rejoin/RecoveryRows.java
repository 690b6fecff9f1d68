package io.quiesce.stacks.vxvm.steps.rejoin;

import io.quiesce.stacks.vxvm.cluster.Member;
import io.quiesce.stacks.vxvm.cluster.Recovery;
import io.quiesce.stacks.vxvm.volumes.Plex;
import io.quiesce.stacks.vxvm.volumes.RecoveryTask;
import io.quiesce.stacks.vxvm.volumes.VolumeLog;
import io.quiesce.steps.drain.DrainRow;
import java.util.Collection;
import java.util.List;
import java.util.Locale;

/** Turns the volumes in recovery into drain rows. */
final class RecoveryRows {

    private RecoveryRows() {}

    static List<DrainRow> volumeRows(Recovery recovery) {
        return recovery.volumes().stream()
                .map(volume -> new DrainRow(
                        volume.key(),
                        volume.source(),
                        volume.state() + ", " + extent(volume.log()),
                        progress(volume),
                        volume.percent().isPresent() ? volume.percent().getAsDouble() : null))
                .toList();
    }

    /** Returns a row for each of these plexes that is not current. A plex that was deleted meanwhile has none. */
    static List<DrainRow> mirrorRows(Collection<Member> members, List<String> awaited) {
        return Member.layoutOf(members).stalePlexes().stream()
                .filter(plex -> awaited.contains(plex.key()))
                .map(plex -> row(plex, members))
                .toList();
    }

    private static DrainRow row(Plex plex, Collection<Member> members) {
        Double percent = members.stream()
                .flatMap(member -> member.tasks().stream())
                .filter(task -> List.of(task.object().split("\\s+")).contains(plex.name()))
                .map(RecoveryTask::percent)
                .max(Double::compare)
                .orElse(null);
        String left = percent == null ? "not being attached" : String.format(Locale.ROOT, "%.1f %% done", percent);
        return new DrainRow(plex.key(), "mirror", plex.stateText(), left, percent);
    }

    private static String extent(VolumeLog log) {
        return switch (log) {
            case DRL -> "partial resync: dirty region log";
            case FAST_RESYNC -> "partial resync: FastResync";
            case DCO -> "has a DCO: may need a full resync";
            case NONE -> "no log: full resync";
        };
    }

    private static String progress(Recovery.Recovering volume) {
        if (volume.percent().isPresent()) {
            return String.format(Locale.ROOT, "%.1f %% done", volume.percent().getAsDouble());
        }
        return volume.blocks() > 0 ? volume.blocks() + " blocks so far" : "not started, or no progress reported";
    }
}
