package io.quiesce.web.live;

import io.quiesce.core.facts.Naming;
import io.quiesce.run.series.TurnState;
import io.quiesce.web.evidence.ChildChange;
import io.quiesce.web.evidence.ChildDecision;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A series as its page and its record show it. Its components are fields of the JSON response.
 *
 * @param begun whether the approved series has taken up its work
 * @param planned how many turns have their plan
 *
 * @param pausesNext whether it will pause before it begins another turn
 * @param restsUntil when the wait between two turns is over; null unless it is in one
 * @param forecast null before a turn is done, and once the run has ended
 * @param stageSteps for each of the stages, the id of its first activity
 * @param untouched the clusters of a site that have no turn
 * @param current null unless a child is at work; of several, one that needs a person
 * @param running all children at work; only a site has more than one
 * @param children all runs that have worked on a node, the earliest first; a turn that was retried has several
 * @param changes the latest changes of the children, the newest first
 * @param commandCount how many commands the children have sent
 * @param decisions the latest decisions in the children, the newest first
 */
public record SeriesView(
        boolean begun,
        long planned,
        Options options,
        @Nullable String pauseRequestedBy,
        boolean pausesNext,
        @Nullable Instant restsUntil,
        @Nullable Forecast forecast,
        List<String> stages,
        List<String> stageSteps,
        List<TurnRow> turns,
        List<String> untouched,
        @Nullable CurrentChild current,
        List<CurrentChild> running,
        List<Child> children,
        List<ChildChange> changes,
        int changeCount,
        long commandCount,
        List<ChildDecision> decisions) {

    /** @param notAfter null if a turn may begin at any time */
    public record Options(
            boolean patch,
            boolean pauseAfterFirst,
            long pauseBetweenMillis,
            @Nullable Instant notAfter) {}

    /** @param outcome the id of its end; empty while it is active, and if it was deleted */
    public record Child(
            String run,
            String turn,
            Instant started,
            @Nullable Instant ended,
            String outcome) {}

    public List<TurnRow> turns(TurnState state) {
        return turns.stream().filter(turn -> turn.state() == state).toList();
    }

    /** Such as {@code 5 of 12 nodes done}. Nodes that needed no run do not count. */
    public String progress() {
        return "%d of %s done"
                .formatted(
                        nodes(turns(TurnState.DONE)),
                        Naming.counted(
                                nodes(turns) - nodes(turns(TurnState.NOT_NEEDED)),
                                turns.stream().anyMatch(turn -> turn.tier() > 0) ? "cluster" : "node"));
    }

    private static int nodes(List<TurnRow> rows) {
        return rows.stream().mapToInt(row -> row.nodes().size()).sum();
    }
}
