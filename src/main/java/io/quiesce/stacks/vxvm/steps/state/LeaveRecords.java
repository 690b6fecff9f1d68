package io.quiesce.stacks.vxvm.steps.state;

import io.quiesce.record.transcript.NeededRuns;
import io.quiesce.run.lock.Memos;
import io.quiesce.run.step.Run;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** Reads the {@link LeaveRecord}s of any run. */
@Component
public final class LeaveRecords implements NeededRuns {

    /** How many recent runs are searched. A cluster has few leaves, and most recorded runs reach the request. */
    private static final int MAX_READ = 200;

    private final Memos memos;

    /** A run's record and the time at which it was created. */
    public record DatedLeaveRecord(String run, Instant at, LeaveRecord record) {}

    public LeaveRecords(Memos memos) {
        this.memos = memos;
    }

    public List<LeaveRecord> findByRun(String runId) {
        return memos.forRun(runId).get(LeaveRecord.MEMO);
    }

    public LeaveRecord find(String runId, String node) {
        return LeaveRecord.ofNode(node, findByRun(runId));
    }

    /** Returns what this run has done to the node so far. */
    public static LeaveRecord own(Run run, String node) {
        return LeaveRecord.ofNode(node, run.memory().get(LeaveRecord.MEMO));
    }

    /** Changes the record alone. For anything that is taken from the node, use {@link LeaveChanges#recordAndOpen}. */
    public static void change(Run run, String node, UnaryOperator<LeaveRecord> change) {
        run.memory()
                .change(
                        LeaveRecord.MEMO,
                        all -> Stream.concat(
                                        all.stream()
                                                .filter(record -> !record.node().equals(node)),
                                        Stream.of(change.apply(LeaveRecord.ofNode(node, all))))
                                .toList());
    }

    /** Returns the record of the node that the run has last asked to leave, unless the run has gone on from it. */
    public Optional<LeaveRecord> findLeaving(String runId) {
        List<String> over = memos.forRun(runId).get(Leaves.OVER);
        return findByRun(runId).stream()
                .filter(record -> record.isPastReturn() && !over.contains(record.node()))
                .findFirst();
    }

    /** The record of the last run by which a node left, or may have left; empty if it has come back since. */
    public Optional<DatedLeaveRecord> findLastLeave(String cluster, String node) {
        return Optional.ofNullable(lastByNode(latest(cluster)).get(node))
                .filter(dated -> dated.record().isPastReturn());
    }

    /** Protects each node's last leave or rejoin from deletion, because the next rejoin reads that run's record. */
    @Override
    public Set<String> neededRunIds() {
        return memos.findClusters(LeaveRecord.MEMO).stream()
                .flatMap(cluster -> lastByNode(latest(cluster)).values().stream())
                .map(DatedLeaveRecord::run)
                .collect(Collectors.toSet());
    }

    private List<DatedLeaveRecord> latest(String cluster) {
        return memos.findLatest(LeaveRecord.MEMO, cluster, MAX_READ).stream()
                .flatMap(row ->
                        row.value().stream().map(record -> new DatedLeaveRecord(row.runId(), row.madeAt(), record)))
                .toList();
    }

    /**
     * Maps each node to the last run that asked it to leave or brought it back.
     *
     * @param all the records, newest first
     */
    static Map<String, DatedLeaveRecord> lastByNode(List<DatedLeaveRecord> all) {
        Map<String, DatedLeaveRecord> last = new HashMap<>();
        all.stream()
                .filter(dated -> dated.record().leave() != LeaveProgress.NOT_ASKED)
                .forEach(dated -> last.putIfAbsent(dated.record().node(), dated));
        return last;
    }
}
