package io.quiesce.vxvm.steps;

import io.quiesce.steps.DrainRow;
import io.quiesce.vxvm.Recovery;
import io.quiesce.vxvm.VolumeLog;
import java.util.List;
import java.util.Locale;

/** Turns the volumes in recovery into drain rows. */
final class RecoveryRows {

    private RecoveryRows() {}

    static List<DrainRow> of(Recovery recovery) {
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
