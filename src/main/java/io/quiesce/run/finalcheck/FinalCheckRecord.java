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
 * @param before the snapshot taken with the plan; null if no pre-flight checks have taken one
 * @param reviewed the differences that a step has already shown to a person
 * @param result null until the final check is over
 * @param known the differences from an earlier run's snapshot that this run's plan has found. A series collects those of its
 *     turns here, with what their final checks have reported
 * @param hasNoOrigin whether the snapshot of the run that this one would undo had expired when the plan was made
 */
public record FinalCheckRecord(
        String runId,
        RunPurpose purpose,
        List<String> nodes,
        @Nullable Snapshot before,
        List<Compared> reviewed,
        @Nullable FinalCheck result,
        List<Compared> known,
        boolean hasNoOrigin) {

    public FinalCheckRecord {
        nodes = List.copyOf(nodes);
        reviewed = List.copyOf(reviewed);
        // older records lack this field
        known = known == null ? List.of() : List.copyOf(known);
    }

    public FinalCheckRecord(
            String runId,
            RunPurpose purpose,
            List<String> nodes,
            @Nullable Snapshot before,
            List<Compared> reviewed,
            @Nullable FinalCheck result) {
        this(runId, purpose, nodes, before, reviewed, result, List.of(), false);
    }

    public List<String> problems() {
        return result == null ? List.of() : result.problems();
    }

    public FinalCheckRecord withKnown(List<Compared> rows) {
        return new FinalCheckRecord(runId, purpose, nodes, before, reviewed, result, rows, hasNoOrigin);
    }

    public FinalCheckRecord withoutOrigin() {
        return new FinalCheckRecord(runId, purpose, nodes, before, reviewed, result, known, true);
    }

    public FinalCheckRecord withReviewed(List<Compared> rows) {
        return new FinalCheckRecord(runId, purpose, nodes, before, rows, result, known, hasNoOrigin);
    }

    public FinalCheckRecord withResult(FinalCheck found) {
        return new FinalCheckRecord(runId, purpose, nodes, before, reviewed, found, known, hasNoOrigin);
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
