package io.quiesce.runs.live;

import io.quiesce.runs.evidence.CommandQuery;
import io.quiesce.runs.evidence.DrainChart;
import io.quiesce.runs.evidence.Evidence;
import io.quiesce.runs.evidence.FoundCommands;
import io.quiesce.runs.history.RunFacts;
import io.quiesce.runs.history.RunList;
import io.quiesce.runs.history.Whereabouts;
import io.quiesce.runs.history.Whereabouts.Visited;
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

    static final int MOST_COMMANDS = 200;

    /** Higher than any command number. */
    public static final long NEWEST = Long.MAX_VALUE;

    private static final int MOST_SAMPLES = 1000;
    private static final int MOST_ENTRIES = 200;
    private static final int ALL = Integer.MAX_VALUE;

    private final RunList runs;
    private final Whereabouts whereabouts;
    private final Evidence evidence;
    private final RunSummaries summaries;
    private final ClusterNodes nodes;
    private final RunObstacles obstacles;
    private final TransactionTemplate oneConnection;

    RunReader(
            RunList runs,
            Whereabouts whereabouts,
            Evidence evidence,
            RunSummaries summaries,
            ClusterNodes nodes,
            RunObstacles obstacles,
            PlatformTransactionManager transactions) {
        this.runs = runs;
        this.whereabouts = whereabouts;
        this.evidence = evidence;
        this.summaries = summaries;
        this.nodes = nodes;
        this.obstacles = obstacles;
        this.oneConnection = new TransactionTemplate(transactions);
        this.oneConnection.setReadOnly(true);
    }

    /**
     * @param commands how many commands to show; clamped to the range from 0 to {@value #MOST_COMMANDS}
     * @param drain the drain to show; null for the latest
     * @return empty if there is no such run
     */
    public Optional<LiveRun> read(String rootId, int commands, @Nullable String drain) {
        return inOneTransaction(
                rootId,
                RunList.MOST_INSTANCES,
                instances -> live(rootId, instances, bounded(commands), MOST_ENTRIES, drain));
    }

    /** Reads a run with all its entries but without its commands; empty if there is no such run. */
    public Optional<LiveRun> readInFull(String rootId) {
        return inOneTransaction(rootId, ALL, instances -> live(rootId, instances, 0, ALL, null));
    }

    /**
     * Searches the commands of a run.
     *
     * @param atMost as in {@link #read}
     * @param before show commands before this number only
     * @return empty if there is no such run
     */
    public Optional<FoundCommands> commands(String rootId, CommandQuery query, int atMost, long before) {
        return inOneTransaction(
                rootId,
                1,
                instances -> new FoundCommands(
                        evidence.commands(rootId, query, bounded(atMost), before, whereabouts.visited(rootId)::name),
                        evidence.count(rootId, query)));
    }

    private <T> Optional<T> inOneTransaction(
            String rootId, int atMost, Function<List<HistoricProcessInstance>, T> read) {
        return Optional.ofNullable(oneConnection.execute(status -> {
            List<HistoricProcessInstance> instances = runs.instances(rootId, atMost);
            return instances.isEmpty() ? null : read.apply(instances);
        }));
    }

    private static int bounded(int commands) {
        return Math.max(0, Math.min(commands, MOST_COMMANDS));
    }

    private RunProgress progress(String rootId, List<HistoricProcessInstance> instances) {
        RunFacts run = runs.facts(instances.get(0));
        Visited visited = whereabouts.visited(rootId);
        List<String> drains = evidence.drains(rootId);
        return new RunProgress(
                run,
                visited::name,
                whereabouts.instances(rootId, instances, visited, run.goesOn()),
                run.goesOn() ? whereabouts.tasks(rootId) : List.of(),
                whereabouts.spans(rootId),
                drains,
                drain(rootId, drains, null));
    }

    private LiveRun live(
            String rootId,
            List<HistoricProcessInstance> instances,
            int commands,
            int entries,
            @Nullable String wantedDrain) {
        RunProgress progress = progress(rootId, instances);
        RunFacts run = progress.run();
        List<NodeSeen> sightings = nodes.duringOrRightAfter(run);
        return new LiveRun(
                run,
                summaries.of(progress),
                sightings,
                run.goesOn() ? nodes.workAhead(rootId, sightings, progress.awaitedDrain()) : Map.of(),
                progress.instances(),
                progress.tasks(),
                obstacles.toAbort(run),
                obstacles.toProgress(run),
                obstacles.toFreeCluster(run),
                wantedDrain == null ? progress.latestDrain() : drain(rootId, progress.drains(), wantedDrain),
                progress.drains(),
                evidence.commands(rootId, CommandQuery.ALL, commands, NEWEST, progress.labels()),
                evidence.count(rootId, CommandQuery.ALL),
                evidence.grid(rootId, progress.labels()),
                progress.spans(),
                evidence.leftOut(rootId),
                evidence.decisions(rootId, entries, progress.labels()),
                evidence.decisionCount(rootId),
                evidence.reports(rootId),
                evidence.notes(rootId, entries),
                evidence.noteCount(rootId));
    }

    private @Nullable DrainChart drain(String rootId, List<String> drains, @Nullable String wanted) {
        if (drains.isEmpty()) {
            return null;
        }
        String name = wanted != null && drains.contains(wanted) ? wanted : drains.get(drains.size() - 1);
        return evidence.drain(rootId, name, MOST_SAMPLES);
    }
}
