package io.quiesce.stacks.openvstorage.steps.flush;

import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Naming;
import io.quiesce.record.results.ResultColumn;
import io.quiesce.record.results.ResultRow;
import io.quiesce.record.results.ResultTable;
import io.quiesce.stacks.openvstorage.volumes.Volume;
import io.quiesce.stacks.openvstorage.volumes.VolumeState;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds the result of a flush, with a row for each volume that takes writes. Pure. */
final class FlushTable {

    private static final String DISK = "disk";
    private static final String SNAPSHOT = "snapshot";
    private static final String SEEN = "seenAt";
    private static final String STATUS = "status";
    private static final String DECISION = "decision";
    private static final List<ResultColumn> COLUMNS = List.of(
            ResultColumn.text(DISK, "Disk"),
            ResultColumn.text("guest", "Guest"),
            ResultColumn.text("node", "Node"),
            ResultColumn.text(SNAPSHOT, "Snapshot"),
            ResultColumn.time(SEEN, "Seen in the backend"),
            ResultColumn.text(STATUS, "Status"));

    private final FlushKind kind;
    private final Map<String, ResultRow> before;

    FlushTable(FlushKind kind, List<ResultRow> before) {
        this.kind = kind;
        this.before = before.stream().collect(Collectors.toMap(ResultRow::key, row -> row));
    }

    /**
     * Returns the table updated with this poll. A volume keeps the time at which its snapshot was first seen in the
     * backend, also if its node goes silent.
     */
    ResultTable updatedWith(FlushPoll poll, Instant now) {
        Map<String, ResultRow> rows = new HashMap<>(before);
        rows.values().removeIf(row -> !row.ok() || !poll.isCovered().test(row.key()));
        poll.unseen().forEach(key -> rows.putIfAbsent(key, unflushed(poll, key, "no report from its node", "")));
        for (Volume volume : poll.sample().volumes()) {
            if (!volume.takesWrites()) {
                rows.remove(volume.key());
            } else if (volume.state().local() || !rows.containsKey(volume.key())) {
                rows.put(volume.key(), reported(poll, volume, now));
            }
        }
        return table(rows.values().stream());
    }

    /** Marks the unflushed volumes that people have given up, whether by their key, their vPool or their node. */
    ResultTable withDecisions(Set<String> forced, Set<String> skipped) {
        return table(before.values().stream().map(row -> {
            List<String> names = List.of(row.key(), row.key().replaceFirst("/.*", ""), row.node());
            boolean isForced = names.stream().anyMatch(forced::contains);
            if (row.ok()
                    || !row.cell(DECISION).isEmpty()
                    || !(isForced || names.stream().anyMatch(skipped::contains))) {
                return row;
            }
            Map<String, String> cells = new HashMap<>(row.cells());
            String decision = isForced ? "forced" : "skipped";
            String mark = " (" + decision + ")";
            cells.put(DECISION, decision);
            cells.put(STATUS, row.cell(STATUS) + mark);
            return new ResultRow(row.key(), row.node(), false, row.text() + mark, cells);
        }));
    }

    private ResultRow reported(FlushPoll poll, Volume volume, Instant now) {
        String key = volume.key();
        if (volume.state() != VolumeState.FLUSHED) {
            boolean hasSnapshot = volume.state() == VolumeState.BEGUN || volume.state() == VolumeState.PENDING;
            return unflushed(poll, key, FlushSentences.stateText(volume.state()), hasSnapshot ? poll.snapshot() : "");
        }
        String seenAt = Optional.ofNullable(before.get(key))
                .filter(row -> row.cell(SNAPSHOT).equals(poll.snapshot())
                        && !row.cell(SEEN).isEmpty())
                .map(row -> row.cell(SEEN))
                .orElseGet(() -> now.truncatedTo(ChronoUnit.MILLIS).toString());
        boolean isCovered = poll.isCovered().test(key);
        String status = isCovered ? "Flushed" : "Snapshot in the backend, but " + kind.caveat;
        return row(poll, key, isCovered, status, poll.snapshot(), seenAt);
    }

    private static ResultRow unflushed(FlushPoll poll, String key, String why, String snapshot) {
        return row(poll, key, false, "Not flushed: " + why, snapshot, "");
    }

    private static ResultRow row(
            FlushPoll poll, String key, boolean ok, String status, String snapshot, String seenAt) {
        Target holder = poll.sample().holders().get(key);
        String node = holder == null ? poll.owners().getOrDefault(key, "") : holder.node();
        DiskName disk = DiskName.of(key, poll.disks());
        Map<String, String> cells = Map.ofEntries(
                Map.entry(DISK, disk.file()),
                Map.entry("guest", disk.guest()),
                Map.entry("node", node),
                Map.entry(SNAPSHOT, snapshot),
                Map.entry(SEEN, seenAt),
                Map.entry(STATUS, status));
        return new ResultRow(key, node, ok, poll.disks().getOrDefault(key, key) + ": " + status, cells);
    }

    private ResultTable table(Stream<ResultRow> unsorted) {
        List<ResultRow> rows = unsorted.sorted(
                        Comparator.comparing((ResultRow row) -> row.cell(DISK)).thenComparing(ResultRow::key))
                .toList();
        String summary = "%d of %s flushed"
                .formatted(rows.stream().filter(ResultRow::ok).count(), Naming.counted(rows.size(), "volume"));
        return new ResultTable(kind.id, kind.title, summary, COLUMNS, rows);
    }
}
