package io.quiesce.runs;

import io.quiesce.lease.PlannedActs;
import io.quiesce.lease.Plans;
import io.quiesce.runs.ClusterNodes.NodeSeen;
import io.quiesce.runs.LiveRun.Drain;
import io.quiesce.runs.LiveRun.Facts;
import io.quiesce.runs.LiveRun.FoundCommands;
import io.quiesce.runs.LiveRun.Instance;
import io.quiesce.runs.LiveRun.OpenTask;
import io.quiesce.runs.LiveRun.Report;
import io.quiesce.runs.LiveRun.Span;
import io.quiesce.runs.LiveRun.State;
import io.quiesce.runs.Whereabouts.Places;
import io.quiesce.runs.Whereabouts.Visited;
import io.quiesce.transcript.BugReports;
import io.quiesce.work.Work;
import java.time.Clock;
import java.time.Instant;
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
final class RunReader {

    static final int MOST_COMMANDS = 200;

    /** Higher than any command number. */
    static final long NEWEST = Long.MAX_VALUE;

    private static final int MOST_SAMPLES = 1000;
    static final int MOST_ENTRIES = 200;
    private static final int ALL = Integer.MAX_VALUE;

    private final RunList runs;
    private final LastRuns lastRuns;
    private final SameAgain again;
    private final Whereabouts whereabouts;
    private final Evidence evidence;
    private final RunAbort aborts;
    private final KeptCluster kept;
    private final BugReports reports;
    private final Work work;
    private final SearchChoices choices;
    private final ClusterNodes nodes;
    private final Plans plans;
    private final PlannedActs acts;
    private final Clock clock;
    private final TransactionTemplate oneConnection;

    RunReader(
            RunList runs,
            LastRuns lastRuns,
            SameAgain again,
            Whereabouts whereabouts,
            Evidence evidence,
            RunAbort aborts,
            KeptCluster kept,
            BugReports reports,
            Work work,
            SearchChoices choices,
            ClusterNodes nodes,
            Plans plans,
            PlannedActs acts,
            Clock clock,
            PlatformTransactionManager transactions) {
        this.runs = runs;
        this.lastRuns = lastRuns;
        this.again = again;
        this.whereabouts = whereabouts;
        this.evidence = evidence;
        this.aborts = aborts;
        this.kept = kept;
        this.reports = reports;
        this.work = work;
        this.choices = choices;
        this.nodes = nodes;
        this.plans = plans;
        this.acts = acts;
        this.clock = clock;
        this.oneConnection = new TransactionTemplate(transactions);
        this.oneConnection.setReadOnly(true);
    }

    /**
     * Reads a run.
     *
     * @param commands how many commands to show; clamped to the range from 0 to {@value #MOST_COMMANDS}
     * @param drain the drain to show; null for the latest
     * @return empty if there is no such run
     */
    Optional<LiveRun> look(String rootId, int commands, @Nullable String drain) {
        return of(
                rootId,
                RunList.MOST_INSTANCES,
                instances -> read(rootId, instances, bounded(commands), MOST_ENTRIES, drain));
    }

    /** Reads a run with all its entries but without its commands; empty if there is no such run. */
    Optional<LiveRun> lookAtAll(String rootId) {
        return of(rootId, ALL, instances -> read(rootId, instances, 0, ALL, null));
    }

    /**
     * Searches the commands of a run.
     *
     * @param atMost as in {@link #look}
     * @param before show commands before this number only
     * @return empty if there is no such run
     */
    Optional<FoundCommands> commands(String rootId, CommandQuery query, int atMost, long before) {
        return of(
                rootId,
                1,
                instances -> new FoundCommands(
                        evidence.commands(rootId, query, bounded(atMost), before, whereabouts.visited(rootId)::name),
                        evidence.count(rootId, query)));
    }

    private <T> Optional<T> of(String rootId, int atMost, Function<List<HistoricProcessInstance>, T> read) {
        return Optional.ofNullable(oneConnection.execute(status -> {
            List<HistoricProcessInstance> instances = runs.instances(rootId, atMost);
            return instances.isEmpty() ? null : read.apply(instances);
        }));
    }

    private static int bounded(int commands) {
        return Math.max(0, Math.min(commands, MOST_COMMANDS));
    }

    private LiveRun read(
            String rootId,
            List<HistoricProcessInstance> instances,
            int commands,
            int entries,
            @Nullable String wantedDrain) {
        Facts facts = runs.facts(instances.get(0));
        boolean on = facts.state() == State.running;
        Visited visited = whereabouts.visited(rootId);
        List<String> drains = evidence.drains(rootId);
        List<Instance> processes = instances(rootId, instances, visited, on);
        List<OpenTask> tasks = on ? whereabouts.tasks(List.of(rootId)).getOrDefault(rootId, List.of()) : List.of();
        List<Span> spans = whereabouts.spans(rootId);
        Drain latest = drain(rootId, drains, null);
        Optional<Drain> waitsFor = Optional.ofNullable(latest).filter(drain -> drain.isAtWork(spans));
        List<NodeSeen> seen = nodes.duringOrRightAfter(facts);
        Answer said = Answer.of(
                        facts,
                        tasks,
                        processes.stream().anyMatch(each -> !each.incidents().isEmpty()),
                        latest,
                        spans,
                        choices.ends(),
                        now())
                .because(on ? "" : runs.keptOnline(rootId));
        Answer answer = on && work.waitsForTurn(rootId) ? said.waitingForTurn() : said;
        return new LiveRun(
                facts,
                again.of(facts)
                        .filter(next -> again.isLast(facts))
                        .map(answer::followedBy)
                        .orElseGet(() -> answer.next() == null || lastRuns.tells(facts) ? answer : answer.longAgo()),
                seen,
                on ? ahead(rootId, seen, waitsFor) : Map.of(),
                processes,
                tasks,
                on ? aborts.whyNot(rootId).orElse(null) : null,
                on ? work.trouble().orElse(null) : null,
                kept.why(rootId, on).orElse(null),
                wantedDrain == null ? latest : drain(rootId, drains, wantedDrain),
                drains,
                evidence.commands(rootId, CommandQuery.ALL, commands, NEWEST, visited::name),
                evidence.count(rootId, CommandQuery.ALL),
                evidence.grid(rootId, visited::name),
                spans,
                evidence.leftOut(rootId),
                evidence.decisions(rootId, entries, visited::name),
                evidence.decisionCount(rootId),
                reports.of(rootId).stream()
                        .map(kept -> new Report(kept.number(), kept.at(), kept.title()))
                        .toList(),
                evidence.notes(rootId, entries),
                evidence.noteCount(rootId));
    }

    private Map<String, String> ahead(String rootId, List<NodeSeen> seen, Optional<Drain> waitsFor) {
        return plans.of(rootId)
                .filter(plan -> plan.approvedBy() != null)
                .map(plan -> NodesAhead.of(acts.of(plan), seen, waitsFor))
                .orElse(Map.of());
    }

    /** Rounds down to ten seconds, because every change in a sentence sends onlookers a new event. */
    private Instant now() {
        long seconds = clock.instant().getEpochSecond();
        return Instant.ofEpochSecond(seconds - seconds % 10);
    }

    private @Nullable Drain drain(String rootId, List<String> drains, @Nullable String wanted) {
        if (drains.isEmpty()) {
            return null;
        }
        String name = wanted != null && drains.contains(wanted) ? wanted : drains.get(drains.size() - 1);
        return evidence.drain(rootId, name, MOST_SAMPLES);
    }

    private List<Instance> instances(
            String rootId, List<HistoricProcessInstance> instances, Visited visited, boolean on) {
        Map<String, List<LiveRun.Flow>> flows = whereabouts.flows(rootId);
        Map<String, List<LiveRun.Incident>> incidents =
                on ? whereabouts.incidents(List.of(rootId)).getOrDefault(rootId, Map.of()) : Map.of();
        Map<String, List<String>> nodes = evidence.actedOn(rootId);
        return instances.stream()
                .map(instance -> {
                    Places places = visited.places().getOrDefault(instance.getId(), Places.NONE);
                    return new Instance(
                            instance.getId(),
                            instance.getSuperProcessInstanceId(),
                            visited.callers().get(instance.getId()),
                            RunList.runbook(instance),
                            instance.getStartTime().toInstant(),
                            instance.getEndTime() == null
                                    ? null
                                    : instance.getEndTime().toInstant(),
                            places.active(),
                            places.finished(),
                            places.cancelled(),
                            flows.getOrDefault(instance.getId(), List.of()),
                            incidents.getOrDefault(instance.getId(), List.of()),
                            nodes.getOrDefault(instance.getId(), List.of()));
                })
                .toList();
    }
}
