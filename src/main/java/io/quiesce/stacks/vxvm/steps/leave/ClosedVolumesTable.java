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
import java.util.Set;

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

    /**
     * @param ofCvmGroup the volumes that count as closed although the CVM group has them mounted
     * @param isForced whether two people agreed that the node leaves with its open volumes
     */
    static ResultTable from(
            String node, VolumeUsage volumeUsage, Set<String> ofCvmGroup, boolean isForced, Instant now) {
        List<ResultRow> rows = new ArrayList<>();
        for (SharedVolume volume : volumeUsage.volumes()) {
            boolean isClosed = !volume.open();
            String unused = ofCvmGroup.contains(volume.key()) ? "Unused; VCS unmounts it as the node leaves" : "Closed";
            String status = isClosed ? unused : "Open" + (isForced ? " (forced)" : "");
            Map<String, String> cells = Map.of(
                    "diskGroup", volume.group(),
                    "volume", volume.name(),
                    "node", node,
                    "seenAt", now.truncatedTo(ChronoUnit.MILLIS).toString(),
                    "status", status);
            rows.add(new ResultRow(volume.key(), node, isClosed, volume.key() + ": " + status, cells));
        }
        String summary = "%d of %s closed%s on %s"
                .formatted(
                        rows.stream().filter(ResultRow::ok).count(),
                        Naming.counted(rows.size(), "volume"),
                        ofCvmGroup.isEmpty() ? "" : " or unused",
                        node);
        return new ResultTable(KIND, "Shared volumes", summary, COLUMNS, rows);
    }
}
