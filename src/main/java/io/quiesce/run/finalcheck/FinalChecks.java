package io.quiesce.run.finalcheck;

import io.quiesce.core.basics.Json;
import io.quiesce.record.transcript.MemoKind;
import io.quiesce.record.transcript.RunMemos;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.run.lock.ReadOnlyRuns;
import io.quiesce.run.plan.PlanTypes;
import io.quiesce.run.plan.Plans;
import io.quiesce.run.step.RunPurpose;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.springframework.stereotype.Component;

/** Stores the snapshots and the results of final checks. Thread-safe. */
@Component
public final class FinalChecks {

    /** The step that a run makes at its end event. No diagram names it. */
    public static final String STEP = "makeFinalCheck";

    public static final String LABEL = "Final check";

    /** How far back a run looks for the one that it undoes. */
    private static final int MAX_EARLIER_RUNS = 200;

    private final RunMemos memos;
    private final ClusterLocks locks;
    private final ReadOnlyRuns readOnly;
    private final Plans plans;
    private final PlanTypes types;

    FinalChecks(RunMemos memos, ClusterLocks locks, ReadOnlyRuns readOnly, Plans plans, PlanTypes types) {
        this.memos = memos;
        this.locks = locks;
        this.readOnly = readOnly;
        this.plans = plans;
        this.types = types;
    }

    /** Whether an active run must make its final check before it ends as done. */
    public boolean isDue(String runId) {
        return !readOnly.contains(runId)
                && locks.findHeldByRun(runId).isPresent()
                && plans.find(runId)
                        .filter(plan -> plan.approvedBy() != null)
                        .flatMap(types::findPreflightStep)
                        .map(preflight -> preflight.purpose(runId))
                        .filter(purpose -> purpose != RunPurpose.SHUT_DOWN && purpose != RunPurpose.OTHER)
                        .isPresent();
    }

    /** Returns a record without a snapshot if the run has stored nothing. */
    public FinalCheckRecord find(String runId) {
        return memos.find(MemoKind.FINAL_CHECK, runId)
                .map(FinalChecks::read)
                .orElseGet(() -> new FinalCheckRecord(runId, RunPurpose.OTHER, List.of(), null, List.of(), null));
    }

    /** Returns the run that a restart, a start or a rejoin undoes. */
    public Optional<FinalCheckRecord> findUndoneBy(FinalCheckRecord run, String cluster) {
        if (run.hasNoOrigin()) {
            return Optional.empty();
        }
        List<RunMemos.DatedMemo> latest = memos.findLatest(MemoKind.FINAL_CHECK, cluster, MAX_EARLIER_RUNS);
        Set<String> approved = plans.findApprovers(
                        latest.stream().map(RunMemos.DatedMemo::runId).toList())
                .keySet();
        return run.undoneAmong(latest.stream()
                .filter(memo -> approved.contains(memo.runId()) && !memo.runId().equals(run.runId()))
                .map(memo -> read(memo.body()))
                .filter(earlier -> earlier.purpose() != RunPurpose.SERIES)
                .toList());
    }

    public void save(FinalCheckRecord record) {
        String body = Json.write(record);
        memos.change(
                MemoKind.FINAL_CHECK,
                record.runId(),
                locks.requireByRun(record.runId()).cluster(),
                body,
                earlier -> body);
    }

    private static FinalCheckRecord read(String body) {
        return Json.read("the final check of a run", body, FinalCheckRecord.class);
    }
}
