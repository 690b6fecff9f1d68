package io.quiesce.vxvm.steps;

import io.quiesce.lease.Leases;
import io.quiesce.steps.RecordPerRun;
import io.quiesce.transcript.RunRecords;
import io.quiesce.vxvm.steps.LeaveRecord.Leave;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/** Stores and loads the {@link LeaveRecord} of each run. */
@Component
final class LeaveRecords {

    /** How many recent records are searched. A cluster has few leaves, and most recorded runs reach the request. */
    private static final int LOOKED_AT = 200;

    private final RunRecords rows;
    private final RecordPerRun<LeaveRecord> records;

    /** A run's record and the time at which it was created. */
    record Kept(String run, Instant at, LeaveRecord record) {}

    LeaveRecords(RunRecords rows, Leases leases) {
        this.rows = rows;
        this.records =
                new RecordPerRun<>(rows, RunRecords.Kind.LEAVE, leases, LeaveRecord.EMPTY, LeaveRecord.class);
    }

    LeaveRecord of(String rootId) {
        return records.of(rootId);
    }

    void change(String rootId, UnaryOperator<LeaveRecord> change) {
        records.change(rootId, change);
    }

    /** The record of the last run by which a node left, or may have left; empty if it has come back since. */
    Optional<Kept> lastLeave(String cluster, String node) {
        return Optional.ofNullable(lastByNode(latest(cluster)).get(node))
                .filter(kept -> kept.record().isPastReturn());
    }

    /** Returns the ids of the runs, across all clusters, whose records {@link #lastLeave} depends on. */
    Set<String> lastOfEachNode() {
        return rows.clusters(RunRecords.Kind.LEAVE).stream()
                .flatMap(cluster -> lastByNode(latest(cluster)).values().stream())
                .map(Kept::run)
                .collect(Collectors.toSet());
    }

    private List<Kept> latest(String cluster) {
        return rows.latest(RunRecords.Kind.LEAVE, cluster, LOOKED_AT).stream()
                .map(row -> new Kept(row.rootId(), row.madeAt(), records.read(row.body())))
                .toList();
    }

    /**
     * Maps each node to the last run that asked it to leave or brought it back.
     *
     * @param all the records, newest first
     */
    static Map<String, Kept> lastByNode(List<Kept> all) {
        Map<String, Kept> last = new HashMap<>();
        all.stream()
                .filter(kept -> kept.record().leave() != Leave.NOT_ASKED)
                .forEach(kept -> last.putIfAbsent(kept.record().node(), kept));
        return last;
    }
}
