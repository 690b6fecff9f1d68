package io.quiesce.vxvm.steps.recovery;

import io.quiesce.steps.drain.DrainRow;
import io.quiesce.vxvm.cluster.Recovery;
import io.quiesce.vxvm.volumes.VolumeLog;
import java.util.List;
import java.util.Locale;

/** Turns the volumes in recovery into drain rows. */
public final class RecoveryRows {

    private RecoveryRows() {}

    public static List<DrainRow> of(Recovery recovery) {
        return recovery.volumes().stream()
                .map(volume -> new DrainRow(
                        volume.key(),
                        volume.source(),
                        volume.state() + ", " + extent(volume.log()),
                        progress(volume),
                        volume.percent().isPresent() ? volume.percent().getAsDouble() : null))
                .toList();
    }

    private static String extent(VolumeLog log) {
        return switch (log) {
            case DRL -> "short: dirty region log";
            case FAST_RESYNC -> "short: FastResync";
            case NONE -> "no log: the whole volume";
        };
    }

    private static String progress(Recovery.Recovering volume) {
        if (volume.percent().isPresent()) {
            return String.format(Locale.ROOT, "%.1f %% done", volume.percent().getAsDouble());
        }
        return volume.blocks() > 0 ? volume.blocks() + " blocks so far" : "not begun, or nobody says";
    }
}
