package io.quiesce.web.live;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.quiesce.core.api.FinalCheck;
import io.quiesce.record.results.ResultSummary;
import io.quiesce.web.control.RetainedLockReason;
import io.quiesce.web.evidence.CommandTally;
import io.quiesce.web.evidence.DrainChart;
import io.quiesce.web.evidence.LeftOut;
import io.quiesce.web.evidence.ListedCommand;
import io.quiesce.web.evidence.ListedDecision;
import io.quiesce.web.evidence.ListedNote;
import io.quiesce.web.evidence.ListedReport;
import io.quiesce.web.evidence.TimelineSpan;
import io.quiesce.web.history.OpenTask;
import io.quiesce.web.history.RunFacts;
import io.quiesce.web.history.RunInstance;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Everything that the pages show of a run at one moment. Its components are the fields of the JSON response. Times are
 * ISO-8601 in UTC, and null means that the event has not happened. A count includes the entries that are not listed.
 *
 * @param answer the summary at the top of the page
 * @param cluster the state of the cluster and what to start next; empty while the run is at work
 * @param plan the summary of the plan; null unless the run waits for its approval or was plan-only
 * @param failure null unless a failure has kept the ended run from doing all its work
 * @param finalCheck null unless the run has made its final check
 * @param series null unless the run is a series that has listed its turns
 * @param partOf the id of the series that has started the run; usually null
 * @param nodes the last known state of the cluster's nodes; empty if that is no longer how the run left them
 * @param ahead the remaining work for each node; empty if the run has ended or its plan switches no node
 * @param instances the process instances of the run, the root first, then in the order of their start
 * @param tasks the user tasks that wait for a person, the oldest first
 * @param noAbort why the active run can no longer be aborted; null if it can, or has ended
 * @param hindrance the trouble that currently holds up all runs; null if there is none or this run has ended
 * @param kept why the cluster is or will remain locked after the run's end; null otherwise
 * @param drain the drain that was asked for, or the latest one; null before the first sample
 * @param drains the names of all drains of the run, the earliest first
 * @param drainTimes when each drain was last sampled
 * @param results what the steps have proved, without the rows
 * @param commands the last commands, the newest first
 * @param running the changes that have not ended, the oldest first. They may be older than the last commands
 * @param grid the command outcomes per node and step, ordered by their first command
 * @param spans the periods in which steps, tasks and called processes were active, ordered by start
 * @param idle the steps that have sent no command, by process instance
 * @param leftOut the work that people decided to skip, force or accept as it is, the earliest first
 * @param decisions the latest decisions, the newest first
 * @param reports the bug reports that can be fetched, the newest first
 * @param notes the latest notes, the newest first
 */
public record LiveRun(
        RunFacts run,
        RunSummary answer,
        ClusterView cluster,
        @Nullable PlanVerdict plan,
        boolean hasPlan,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable ShownFailure failure,
        @Nullable FinalCheck finalCheck,
        @Nullable SeriesView series,
        @Nullable String partOf,
        List<NodeSeen> nodes,
        Map<String, String> ahead,
        List<RunInstance> instances,
        List<OpenTask> tasks,
        @Nullable String noAbort,
        @Nullable String hindrance,
        @Nullable RetainedLockReason kept,
        @Nullable DrainChart drain,
        List<String> drains,
        Map<String, Instant> drainTimes,
        List<ResultSummary> results,
        List<ListedCommand> commands,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<ListedCommand> running,
        long commandCount,
        List<CommandTally> grid,
        List<TimelineSpan> spans,
        Map<String, List<String>> idle,
        List<LeftOut> leftOut,
        List<ListedDecision> decisions,
        long decisionCount,
        List<ListedReport> reports,
        List<ListedNote> notes,
        long noteCount) {

    public LiveRun {
        nodes = List.copyOf(nodes);
        ahead = Map.copyOf(ahead);
        instances = List.copyOf(instances);
        tasks = List.copyOf(tasks);
        drains = List.copyOf(drains);
        commands = List.copyOf(commands);
        running = List.copyOf(running);
        grid = List.copyOf(grid);
        spans = List.copyOf(spans);
        leftOut = List.copyOf(leftOut);
        decisions = List.copyOf(decisions);
        reports = List.copyOf(reports);
        notes = List.copyOf(notes);
    }

    /** Whether the run is active, its clean-up is unfinished, or its cluster is being checked. */
    public boolean mayChange() {
        return run.isActive()
                || kept == RetainedLockReason.cleaning
                || kept == RetainedLockReason.stuck
                || cluster.checking();
    }
}
