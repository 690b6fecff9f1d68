package io.quiesce.run.finalcheck;

import com.fasterxml.jackson.core.type.TypeReference;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.run.lock.Memo;
import io.quiesce.run.lock.Memos;
import io.quiesce.run.lock.ReadOnlyRuns;
import io.quiesce.run.plan.Plans;
import io.quiesce.run.step.PlanTypes;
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

    private static final Memo<Optional<FinalCheckRecord>> MEMO =
            new Memo<>("final check", new TypeReference<>() {}, Optional.empty());

    private final Memos memos;
    private final ClusterLocks locks;
    private final ReadOnlyRuns readOnly;
    private final Plans plans;
    private final PlanTypes types;

    FinalChecks(Memos memos, ClusterLocks locks, ReadOnlyRuns readOnly, Plans plans, PlanTypes types) {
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
        return memos.forRun(runId)
                .get(MEMO)
                .orElseGet(() -> new FinalCheckRecord(runId, RunPurpose.OTHER, List.of(), null, List.of(), null));
    }

    /** Returns the run that a restart, a start or a rejoin undoes. */
    public Optional<FinalCheckRecord> findUndoneBy(FinalCheckRecord run, String cluster) {
        if (run.hasNoOrigin()) {
            return Optional.empty();
        }
        List<FinalCheckRecord> latest = memos.findLatest(MEMO, cluster, MAX_EARLIER_RUNS).stream()
                .flatMap(dated -> dated.value().stream())
                .filter(earlier -> earlier.purpose() != RunPurpose.SERIES
                        && !earlier.runId().equals(run.runId()))
                .toList();
        Set<String> approved = plans.findApprovers(
                        latest.stream().map(FinalCheckRecord::runId).toList())
                .keySet();
        return run.undoneAmong(latest.stream()
                .filter(earlier -> approved.contains(earlier.runId()))
                .toList());
    }

    public void save(FinalCheckRecord record) {
        memos.forRun(record.runId()).change(MEMO, _ -> Optional.of(record));
    }
}
