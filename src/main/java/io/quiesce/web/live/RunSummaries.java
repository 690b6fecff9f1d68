package io.quiesce.web.live;

import io.quiesce.run.execution.Work;
import io.quiesce.run.lock.WaitingRun;
import io.quiesce.run.lock.WaitingRuns;
import io.quiesce.run.plan.Plans;
import io.quiesce.run.row.RunState;
import io.quiesce.web.control.RetainedLockReason;
import io.quiesce.web.history.ActivityQueries;
import io.quiesce.web.history.RunFacts;
import io.quiesce.web.history.RunList;
import io.quiesce.web.history.RunbookEnd;
import io.quiesce.web.history.RunbookEnds;
import io.quiesce.web.history.StartableRunbooks;
import io.quiesce.web.history.Tone;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Makes the top of a run's page: the summary, the state of the cluster, and the summary of its plan. Thread-safe. */
@Component
record RunSummaries(
        RunList runs,
        ClusterViews clusters,
        PlanVerdicts plans,
        StartableRunbooks startable,
        Work work,
        Clock clock,
        ActivityQueries activities,
        WaitingRuns waiting,
        Plans approvals,
        ShownFailures failures) {

    /**
     * @param plan null unless the run waits for its approval or was plan-only
     * @param failure null unless a failure has kept the ended run from doing all its work
     */
    record RunPageHeader(
            RunSummary summary,
            ClusterView cluster,
            @Nullable PlanVerdict plan,
            @Nullable ShownFailure failure) {

        RunPageHeader(RunSummary summary, ClusterView cluster, @Nullable PlanVerdict plan) {
            this(summary, cluster, plan, null);
        }
    }

    /** @param forRecord whether to tell how the run left the cluster, instead of how the cluster is now */
    RunPageHeader summarize(
            RunProgress progress, List<NodeSeen> nodes, @Nullable RetainedLockReason kept, boolean forRecord) {
        RunFacts run = progress.run();
        RunbookEnds ends = startable.ends();
        RunSummary summary = RunSummary.of(
                run, progress.tasks(), progress.hasIncident(), progress.latestDrain(), progress.spans(), ends, now());
        boolean planOnly = run.state() == RunState.planned;
        if (planOnly || plans.containsApproval(progress.tasks())) {
            Optional<PlanVerdict> plan = plans.findByRun(run, nodes, ends.runbooks())
                    .map(answer -> progress.partOf() == null ? answer : answer.withoutButtons());
            if (plan.isPresent()) {
                ClusterView cluster = forRecord ? ClusterView.NONE : clusters.atPlan(run, plan.get());
                RunSummary ofPlan = summary.withPlan(plan.get(), planOnly, cluster.button());
                return new RunPageHeader(
                        scheduled(run).map(ofPlan::withStartTime).orElse(ofPlan), cluster, plan.get());
            }
        }
        Optional<WaitingRun> approved = scheduled(run)
                .filter(any -> summary.tone() == Tone.work
                        && !approvals.findApprovers(List.of(run.id())).isEmpty());
        if (approved.isPresent()) {
            return new RunPageHeader(RunSummary.ofScheduled(run, approved.get()), ClusterView.NONE, null);
        }
        Instant ended = run.ended();
        if (ended == null) {
            SeriesView series = progress.series();
            RunSummary shown = series != null && summary.tone() == Tone.work
                    ? SeriesSummary.summarize(summary, run.cluster(), series, activities.isAborting(run.id()), now())
                    : summary;
            ClusterView cluster =
                    shown.tone() == Tone.waits && !forRecord ? clusters.atQuestion(run, ends) : ClusterView.NONE;
            if (series != null && series.begun() && !forRecord) {
                cluster = clusters.inSeries(run, cluster.openChanges());
            }
            return new RunPageHeader(work.waitsForThread(run.id()) ? shown.waitingForWorker() : shown, cluster, null);
        }
        ClusterView cluster = forRecord
                ? clusters.forRecord(run)
                : clusters.afterEnd(run, ended, ends, kept == RetainedLockReason.cleaning);
        boolean leavesWork = ends.findReachedBy(run).flatMap(RunbookEnd::next).isPresent();
        boolean leavesNodes = progress.series() != null
                && summary.tone() == Tone.remarks
                && run.owed().isEmpty();
        RunSummary ofEnd = leavesNodes
                ? new RunSummary(summary.tone(), summary.sentence(), "Review the nodes that were left out.")
                : summary;
        Optional<ShownFailure> failure =
                summary.tone() == Tone.good ? Optional.empty() : failures.find(run.id(), progress.series());
        return new RunPageHeader(
                ofEnd.withClusterState(run, cluster, runs.endReason(run.id()), leavesWork),
                cluster,
                null,
                failure.orElse(null));
    }

    private Optional<WaitingRun> scheduled(RunFacts run) {
        return run.isActive() ? waiting.find(run.id()).filter(its -> !its.hasLock()) : Optional.empty();
    }

    /** Rounds down to ten seconds, because every change in a sentence sends subscribers a new event. */
    Instant now() {
        long seconds = clock.instant().getEpochSecond();
        return Instant.ofEpochSecond(seconds - seconds % 10);
    }
}
