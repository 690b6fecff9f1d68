package io.quiesce.run.row;

import io.quiesce.core.basics.Starter;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A row of the table {@code run}.
 *
 * @param place the business key: the cluster, or cluster and node with a slash between
 * @param node empty if the run is about the whole cluster
 * @param outcome the id of the end event that the run reached, or null
 * @param ending the name of that event, or the reason for the deletion; null while the run is active
 */
public record RunRow(
        String id,
        String definitionId,
        String runbook,
        @Nullable String place,
        String cluster,
        String node,
        @Nullable String person,
        String reason,
        RunState state,
        @Nullable String outcome,
        @Nullable String ending,
        Instant startedAt,
        @Nullable Instant endedAt) {

    /** The outcome of an aborted run whose diagram has no abort handler. */
    public static final String ABORTED = "Aborted";

    /** The outcome of a run that was to start later, and could not begin in time. */
    public static final String MISSED = "Missed";

    /** The outcome of a run that stopped without an end event, or whose end event said more than had happened. */
    public static final String FAILED = "Failed";

    /** The ending of such a run. */
    public static final String UNFINISHED = "Did not finish";

    /** An abort by the scheduler means that the run has missed its start time. */
    public static String outcomeOfAbortBy(String person) {
        return person.equals(Starter.SCHEDULE) ? MISSED : ABORTED;
    }

    /** Returns the cluster's part of a business key. */
    public static String clusterOf(String place) {
        int slash = place.indexOf('/');
        return slash < 0 ? place : place.substring(0, slash);
    }
}
