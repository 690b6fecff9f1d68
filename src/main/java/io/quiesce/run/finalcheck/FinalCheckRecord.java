package io.quiesce.run.finalcheck;

import io.quiesce.core.api.FinalCheck;
import io.quiesce.core.api.FinalCheck.Compared;
import io.quiesce.run.step.RunPurpose;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The stored state of a run's final check. A later run that undoes this one, such as a restart, uses it too.
 *
 * @param nodes the nodes that the run is about; all, for a run of the whole cluster
 * @param before the snapshot taken with the plan; null if an earlier release made the plan
 * @param reviewed the differences that a step has already shown to a person
 * @param result null until the final check is over
 */
public record FinalCheckRecord(
        String runId,
        RunPurpose purpose,
        List<String> nodes,
        @Nullable Snapshot before,
        List<Compared> reviewed,
        @Nullable FinalCheck result) {

    public FinalCheckRecord {
        nodes = List.copyOf(nodes);
        reviewed = List.copyOf(reviewed);
    }

    public FinalCheckRecord withReviewed(List<Compared> rows) {
        return new FinalCheckRecord(runId, purpose, nodes, before, rows, result);
    }

    public FinalCheckRecord withResult(FinalCheck found) {
        return new FinalCheckRecord(runId, purpose, nodes, before, reviewed, found);
    }

    /**
     * Returns the latest run that took one of this run's nodes out of service, unless that node has come back since
     * without a loss.
     *
     * @param earlier the approved runs of the cluster, the newest first
     */
    Optional<FinalCheckRecord> undoneAmong(Iterable<FinalCheckRecord> earlier) {
        Set<String> open = new HashSet<>(nodes);
        for (FinalCheckRecord run : earlier) {
            if (run.purpose != RunPurpose.TAKE_OUT
                    && run.result != null
                    && run.result.problems().isEmpty()) {
                run.nodes.forEach(open::remove);
            } else if (run.purpose != RunPurpose.BRING_BACK && !Collections.disjoint(open, run.nodes)) {
                return Optional.of(run);
            }
        }
        return Optional.empty();
    }
}
