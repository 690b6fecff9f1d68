package io.quiesce.stacks.vxvm.steps.state;

import io.quiesce.record.transcript.NeededRuns;
import io.quiesce.run.lock.Memos;
import io.quiesce.run.step.Run;
import io.quiesce.runbooks.rules.model.Originals;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/** Reads the {@link LeaveRecord} of any run. */
@Component
public final class LeaveRecords implements NeededRuns {

    /** How many recent records are searched. A cluster has few leaves, and most recorded runs reach the request. */
    private static final int MAX_READ = 200;

    private final Memos memos;

    /** A run's record and the time at which it was created. */
    public record DatedLeaveRecord(String run, Instant at, LeaveRecord record) {}

    public LeaveRecords(Memos memos) {
        this.memos = memos;
    }

    public LeaveRecord findByRun(String runId) {
        return memos.forRun(runId).get(LeaveRecord.MEMO);
    }

    /** Returns the changes that the run must undo: those of earlier runs that its plan lists, and its own. */
    public static LeaveRecord findToUndo(Run run) {
        if (!Originals.isOriginalOrCopy(run.lock().runbook(), RejoinPreflightResult.REJOIN)) {
            LeavePreflightResult leave = run.approvedPlan(LeavePreflightResult.class);
            LeaveRecord all = leave.earlier().followedBy(run.memory().get(LeaveRecord.MEMO));
            // a leave that is abandoned may have moved only some of the groups that belong together
            return all.leave() == LeaveProgress.NOT_ASKED && !leave.resumes()
                    ? all.withGroups(all.groups().stream()
                            .map(move -> move.staying(false))
                            .toList())
                    : all;
        }
        return Objects.requireNonNull(
                run.approvedPlan(RejoinPreflightResult.class).taken());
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
                .map(row -> new DatedLeaveRecord(row.runId(), row.madeAt(), row.value()))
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
