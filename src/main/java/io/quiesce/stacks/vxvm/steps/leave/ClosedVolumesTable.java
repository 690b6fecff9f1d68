package io.quiesce.stacks.vxvm.steps.leave;

import io.quiesce.core.facts.Naming;
import io.quiesce.record.results.ResultColumn;
import io.quiesce.record.results.ResultRow;
import io.quiesce.record.results.ResultTable;
import io.quiesce.stacks.vxvm.volumes.SharedVolume;
import io.quiesce.stacks.vxvm.volumes.VolumeUsage;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Builds the result that says of each shared volume whether it was closed on the leaving node. Pure. */
final class ClosedVolumesTable {

    static final String KIND = "closed-volumes";

    private static final List<ResultColumn> COLUMNS = List.of(
            ResultColumn.text("diskGroup", "Disk group"),
            ResultColumn.text("volume", "Volume"),
            ResultColumn.text("node", "Node"),
            ResultColumn.time("seenAt", "Checked"),
            ResultColumn.text("status", "Status"));

    private ClosedVolumesTable() {}

    /** @param isForced whether two people agreed that the node leaves with its open volumes */
    static ResultTable from(String node, VolumeUsage volumeUsage, boolean isForced, Instant now) {
        List<ResultRow> rows = new ArrayList<>();
        for (SharedVolume volume : volumeUsage.volumes()) {
            boolean isClosed = !volume.open();
            String status = isClosed ? "Closed" : "Open" + (isForced ? " (forced)" : "");
            Map<String, String> cells = Map.of(
                    "diskGroup", volume.group(),
                    "volume", volume.name(),
                    "node", node,
                    "seenAt", now.truncatedTo(ChronoUnit.MILLIS).toString(),
                    "status", status);
            rows.add(new ResultRow(volume.key(), node, isClosed, volume.key() + ": " + status, cells));
        }
        String summary = "%d of %s closed on %s"
                .formatted(rows.stream().filter(ResultRow::ok).count(), Naming.counted(rows.size(), "volume"), node);
        return new ResultTable(KIND, "Shared volumes", summary, COLUMNS, rows);
    }
}
