package io.quiesce.web.live;

import io.quiesce.core.api.FinalCheck;
import io.quiesce.record.results.StepResults;
import io.quiesce.run.finalcheck.FinalChecks;
import io.quiesce.web.control.RetainedLockReason;
import io.quiesce.web.evidence.CommandQuery;
import io.quiesce.web.evidence.DrainChart;
import io.quiesce.web.evidence.Evidence;
import io.quiesce.web.evidence.FoundCommands;
import io.quiesce.web.history.ActivityQueries;
import io.quiesce.web.history.ActivityQueries.Visited;
import io.quiesce.web.history.RunFacts;
import io.quiesce.web.history.RunList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.camunda.bpm.engine.history.HistoricProcessInstance;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Reads the state of an active or ended run. Thread-safe. One read takes about twenty short queries. */
@Component
public final class RunReader {

    static final int MAX_COMMANDS = 200;

    /** Higher than any command number. */
    public static final long NEWEST = Long.MAX_VALUE;

    private static final int MAX_SAMPLES = 1000;
    private static final int MAX_ENTRIES = 200;
    private static final int ALL = Integer.MAX_VALUE;

    private final RunList runs;
    private final ActivityQueries activityQueries;
    private final Evidence evidence;
    private final RunSummaries summaries;
    private final ClusterNodes nodes;
    private final RunObstacles obstacles;
    private final SeriesViews series;
    private final TransactionTemplate oneConnection;
    private final FinalChecks finalChecks;
    private final StepResults results;
    private final WholePlans plans;

    RunReader(
            RunList runs,
            ActivityQueries activityQueries,
            Evidence evidence,
            RunSummaries summaries,
            ClusterNodes nodes,
            RunObstacles obstacles,
            SeriesViews series,
            PlatformTransactionManager transactions,
            FinalChecks finalChecks,
            StepResults results,
            WholePlans plans) {
        this.plans = plans;
        this.results = results;
        this.runs = runs;
        this.activityQueries = activityQueries;
        this.evidence = evidence;
        this.summaries = summaries;
        this.nodes = nodes;
        this.obstacles = obstacles;
        this.series = series;
        this.oneConnection = new TransactionTemplate(transactions);
        this.oneConnection.setReadOnly(true);
        this.finalChecks = finalChecks;
    }

    /**
     * @param commands how many commands to show; clamped to the range from 0 to {@value #MAX_COMMANDS}
     * @param drain the drain to show; null for the latest
     * @return empty if there is no such run
     */
    public Optional<LiveRun> read(String runId, int commands, @Nullable String drain) {
        return inOneTransaction(
                runId, RunList.MAX_INSTANCES, instances -> live(runId, instances, bounded(commands), drain, false));
    }

    /** Reads a run with all its entries but without its commands; empty if there is no such run. */
    public Optional<LiveRun> readInFull(String runId) {
        return inOneTransaction(runId, ALL, instances -> live(runId, instances, 0, null, true));
    }

    /**
     * Searches the commands of a run.
     *
     * @param max as in {@link #read}
     * @param before show commands before this number only
     * @return empty if there is no such run
     */
    public Optional<FoundCommands> commands(String runId, CommandQuery query, int max, long before) {
        return inOneTransaction(
                runId,
                1,
                instances -> new FoundCommands(
                        evidence.commands(runId, query, bounded(max), before, activityQueries.visited(runId)::name),
                        evidence.count(runId, query)));
    }

    /**
     * Like {@link #commands}, among those of a series and its children.
     *
     * @param turn the node, batch or cluster whose runs to search; empty for all
     */
    public Optional<FoundCommands> commandsOfSeries(
            String runId, String turn, CommandQuery query, int max, long before) {
        return inOneTransaction(
                runId,
                1,
                instances -> evidence.commandsOfRuns(
                        series.runsOf(runId, turn), query, bounded(max), before, series.stepNames(runId)));
    }

    private <T> Optional<T> inOneTransaction(String runId, int max, Function<List<HistoricProcessInstance>, T> read) {
        return oneConnection.execute(status -> {
            List<HistoricProcessInstance> instances = runs.instances(runId, max);
            return instances.isEmpty() ? Optional.empty() : Optional.of(read.apply(instances));
        });
    }

    private static int bounded(int commands) {
        return Math.clamp(commands, 0, MAX_COMMANDS);
    }

    private RunProgress progress(String runId, List<HistoricProcessInstance> instances, int entries) {
        RunFacts run = runs.facts(instances.get(0));
        Visited visited = activityQueries.visited(runId);
        List<String> drains = evidence.drains(runId);
        return new RunProgress(
                run,
                visited::name,
                activityQueries.instances(runId, instances, visited, run.isActive()),
                run.isActive() ? activityQueries.tasks(runId) : List.of(),
                activityQueries.spans(runId),
                drains,
                drain(runId, drains, null),
                series.findByRun(run, entries, summaries.now()).orElse(null),
                series.parentOf(runId).orElse(null));
    }

    private LiveRun live(
            String runId,
            List<HistoricProcessInstance> instances,
            int commands,
            @Nullable String wantedDrain,
            boolean inFull) {
        int entries = inFull ? ALL : MAX_ENTRIES;
        RunProgress progress = progress(runId, instances, entries);
        RunFacts run = progress.run();
        RetainedLockReason kept = obstacles.toFreeCluster(run);
        List<NodeSeen> latest = nodes.findByCluster(run.cluster());
        RunSummaries.RunPageHeader runPageHeader = summaries.summarize(progress, latest, kept, inFull);
        boolean isPresent = (runPageHeader.cluster().leads() && !inFull) || ClusterNodes.wereLastProbedBy(latest, run);
        List<NodeSeen> sightings = isPresent ? latest : List.of();
        FinalCheck finalCheck = run.isActive() ? null : finalChecks.find(runId).result();
        return new LiveRun(
                run,
                finalCheck == null
                        ? runPageHeader.summary()
                        : runPageHeader.summary().withFinalCheckAdvice(finalCheck, runPageHeader.cluster()),
                runPageHeader.cluster(),
                runPageHeader.plan(),
                plans.exists(runId),
                runPageHeader.failure(),
                finalCheck,
                progress.series(),
                progress.partOf(),
                sightings,
                run.isActive() ? nodes.workAhead(runId, sightings, progress.awaitedDrain()) : Map.of(),
                progress.instances(),
                progress.tasks(),
                obstacles.toAbort(run),
                obstacles.toProgress(run),
                kept,
                wantedDrain == null ? progress.latestDrain() : drain(runId, progress.drains(), wantedDrain),
                progress.drains(),
                evidence.drainTimes(runId),
                results.findSummaries(runId),
                evidence.commands(runId, CommandQuery.ALL, commands, NEWEST, progress.labels()),
                run.isActive() && commands > 0
                        ? evidence.runningChanges(runId, commands, progress.labels())
                        : List.of(),
                evidence.count(runId, CommandQuery.ALL),
                evidence.grid(runId, progress.labels()),
                progress.spans(),
                activityQueries.idleSteps(runId),
                evidence.leftOut(runId),
                evidence.decisions(runId, entries, progress.labels()),
                evidence.decisionCount(runId),
                evidence.reports(runId),
                evidence.notes(runId, entries),
                evidence.noteCount(runId));
    }

    private @Nullable DrainChart drain(String runId, List<String> drains, @Nullable String wanted) {
        if (drains.isEmpty()) {
            return null;
        }
        String name = wanted != null && drains.contains(wanted) ? wanted : drains.getLast();
        return evidence.drain(runId, name, MAX_SAMPLES);
    }
}
