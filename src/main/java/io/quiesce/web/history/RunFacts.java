package io.quiesce.web.history;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.quiesce.core.basics.Durations;
import io.quiesce.core.facts.OutstandingItem;
import io.quiesce.core.facts.Readiness.Answer;
import io.quiesce.core.facts.RunEnding;
import io.quiesce.run.row.RunRow;
import io.quiesce.run.row.RunState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The key facts of a run.
 *
 * @param node the node that the run is about; empty if it is about the whole cluster
 * @param outcome the id of the end event that the run reached, or null
 * @param ending the end event's name or the reason for deletion, followed by the outstanding items; null while running
 * @param owed the items that were outstanding when the run ended
 */
public record RunFacts(
        String id,
        RunbookVersion runbook,
        String cluster,
        String node,
        String person,
        String reason,
        Instant started,
        @Nullable Instant ended,
        @Nullable String outcome,
        @Nullable String ending,
        List<OutstandingItem> owed,
        RunState state) {

    @JsonIgnore
    public boolean isActive() {
        return state == RunState.running;
    }

    /** Returns the status of an ended run. An outstanding item lowers a good end to {@link Tone#remarks}. */
    public Tone tone(Optional<RunbookEnd> end) {
        if (state == RunState.planned) {
            return planTone();
        }
        if (state == RunState.deleted || outcome == null || outcome.equals(RunRow.FAILED)) {
            return Tone.bad;
        }
        Tone tone = end.flatMap(RunbookEnd::tone).orElse(Tone.over);
        return tone == Tone.good && !owed.isEmpty() ? Tone.remarks : tone;
    }

    /** Returns the word for this status. A run that did not finish is named after the cause. */
    public String label(Tone tone) {
        return tone == Tone.bad && !isActive() ? RunEnding.label(outcome) : tone.label();
    }

    private Tone planTone() {
        if (Answer.READY.outcome().equals(outcome)) {
            return Tone.good;
        }
        return Answer.WARNINGS.outcome().equals(outcome) ? Tone.remarks : Tone.bad;
    }

    /** Returns the cluster and the node, if any, such as {@code vx-lab/vx-1}. */
    public String place() {
        return node.isEmpty() ? cluster : cluster + "/" + node;
    }

    /** How long it took, such as {@code 3 min 5 s}; empty while it is running. */
    public String took() {
        return ended == null ? "" : Durations.exactText(Duration.between(started, ended));
    }
}
