package io.quiesce.web.overview;

import io.quiesce.automation.status.ClusterStatus;
import io.quiesce.core.facts.ClusterState;
import io.quiesce.core.facts.TimeFormat;
import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.Site;
import io.quiesce.run.lock.WaitingRun;
import io.quiesce.run.lock.WaitingRuns;
import io.quiesce.run.plan.Plans;
import io.quiesce.web.history.RunFacts;
import io.quiesce.web.history.RunList;
import io.quiesce.web.history.RunQuery;
import io.quiesce.web.history.RunSearch;
import io.quiesce.web.history.RunbookEnds;
import io.quiesce.web.history.StartableRunbooks;
import io.quiesce.web.overview.LongestWaits.AskingRun;
import io.quiesce.web.overview.LongestWaits.RunWithIncident;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Collects the data of the front page: clusters, runs, open questions and stuck steps. Thread-safe. */
@Component
public final class Overview {

    /** The default length of each list, short enough to keep the clusters in view. The page counts the rest. */
    private static final int DEFAULT_ROWS = 10;

    /** The maximum length of each list when the user asks for all entries. */
    private static final int MAX_ROWS = 10_000;

    /** The default length of the list on the page of questions. */
    private static final int QUESTIONS = 50;

    /** How many ended runs are shown. A link leads to the others. */
    private static final int MAX_ENDED_RUNS = 5;

    private static final RunQuery RUNNING = RunQuery.of(Map.of("state", "running"), ZoneOffset.UTC);

    private final ClusterStates states;
    private final RunList runs;
    private final RunSearch search;
    private final LongestWaits waits;
    private final StartableRunbooks startable;
    private final ClusterStatus status;
    private final ZoneId zone;
    private final Clock clock;
    private final TransactionTemplate oneConnection;
    private final Inventory inventory;
    private final InventoryMessages inventoryMessages;
    private final WaitingRuns waitingRuns;
    private final Plans plans;
    private final RunTones tones;
    private final ClusterRows clusterRows;

    Overview(
            ClusterStates states,
            RunList runs,
            RunSearch search,
            LongestWaits waits,
            StartableRunbooks startable,
            ClusterStatus status,
            ZoneId zone,
            Clock clock,
            PlatformTransactionManager transactions,
            Inventory inventory,
            InventoryMessages inventoryMessages,
            WaitingRuns waitingRuns,
            Plans plans,
            RunTones tones,
            ClusterRows clusterRows) {
        this.tones = tones;
        this.states = states;
        this.runs = runs;
        this.search = search;
        this.waits = waits;
        this.startable = startable;
        this.status = status;
        this.zone = zone;
        this.clock = clock;
        this.oneConnection = new TransactionTemplate(transactions);
        this.oneConnection.setReadOnly(true);
        this.inventory = inventory;
        this.inventoryMessages = inventoryMessages;
        this.waitingRuns = waitingRuns;
        this.plans = plans;
        this.clusterRows = clusterRows;
    }

    /**
     * The content of the front page.
     *
     * @param time when the data was read
     * @param running the active runs that are not shown with a cluster, the newest first
     * @param scheduled the runs that wait for their time, the next one first
     * @param waiting the open questions, the longest wait first
     * @param stuck the stuck steps, the longest wait first
     * @param ended the most recently ended runs
     */
    public record FrontPageContent(
            PageTime time,
            Headline headline,
            List<ClusterRow> clusters,
            List<SiteRow> sites,
            ListHead<RunFacts> running,
            List<ScheduledRun> scheduled,
            ListHead<AskingRun> waiting,
            ListHead<RunWithIncident> stuck,
            List<EndedRun> ended,
            InventoryMessages.FaultsAndRemarks inventory) {

        public FrontPageContent {
            clusters = List.copyOf(clusters);
            sites = List.copyOf(sites);
            ended = List.copyOf(ended);
        }
    }

    /** @param approver null while its plan is being made or waits for an answer */
    public record ScheduledRun(
            RunFacts run, String time, @Nullable String approver, String obstacle) {}

    /** The content of the page of questions. */
    public record OpenQuestions(PageTime time, ListHead<AskingRun> waiting) {}

    /** @param all whether to return the full list instead of its first entries */
    public OpenQuestions questions(boolean all) {
        return new OpenQuestions(new PageTime(clock.instant(), zone), waits.questions(all ? MAX_ROWS : QUESTIONS));
    }

    /** @param all whether to return the full lists instead of their first entries */
    public FrontPageContent frontPage(boolean all) {
        int max = all ? MAX_ROWS : DEFAULT_ROWS;
        // outside the transaction, which an unreadable form or diagram would roll back
        ListHead<AskingRun> waiting = waits.questions(max);
        ListHead<RunWithIncident> stuck = waits.stuck(max);
        return Objects.requireNonNull(oneConnection.execute(transaction -> read(waiting, stuck, max)));
    }

    /** Returns the content of a cluster's page. */
    public ClusterDetail cluster(Cluster cluster) {
        String name = cluster.name();
        PageTime time = new PageTime(clock.instant(), zone);
        ClusterRow row = clusterRows.find(Set.of(name)).stream()
                .findFirst()
                .orElseThrow(() -> RequestRefused.unknown("cluster", name));
        List<RunFacts> recent = runs.facts(search.all(RunQuery.of(Map.of("cluster", name), zone), DEFAULT_ROWS));
        Optional<Site> site = inventory.sites().stream()
                .filter(each -> each.clusters().contains(name))
                .findFirst();
        List<String> places = List.of(name, site.map(Site::name).orElse(name));
        return new ClusterDetail(
                time,
                cluster,
                site.orElse(null),
                row,
                scheduledRuns().stream()
                        .filter(each -> places.contains(each.run().cluster()))
                        .toList(),
                recent,
                tones.byRunId(recent));
    }

    private FrontPageContent read(ListHead<AskingRun> waiting, ListHead<RunWithIncident> stuck, int max) {
        PageTime time = new PageTime(clock.instant(), zone);
        RunbookEnds ends = startable.ends();
        List<ClusterNow> all = states.all(waits.askingRunIds(), ends);
        List<ClusterNow> clusters = all.stream()
                .filter(each -> inventory.site(each.name()).isEmpty())
                .toList();
        Duration longest = waiting.isEmpty()
                ? Duration.ZERO
                : Duration.between(waiting.first().get(0).task().since(), time.now());
        Headline headline = Headline.of(clusters, waiting.total(), longest, stuck.total(), time.now());
        List<ClusterRow> rows = clusterRows.complete(clusters, ends, time);
        List<SiteRow> sites = all.stream()
                .flatMap(each -> inventory.site(each.name()).stream()
                        .map(site -> SiteRow.of(site, each, clusters, ends.runbooks(), time)))
                .toList();
        List<ScheduledRun> scheduled = scheduledRuns();
        return new FrontPageContent(
                time,
                headline.withNodesAtRisk(rows.stream()
                                .flatMap(row -> row.left().nodesAtRisk().stream())
                                .toList())
                        .withWarningsFor(rows.stream()
                                .filter(row -> !row.left().cautions().isEmpty())
                                .map(row -> row.cluster().name())
                                .toList()),
                rows,
                sites,
                runsWithoutCluster(all, scheduled, max),
                scheduled,
                waiting,
                stuck,
                endedRuns(ends),
                inventoryMessages.collect(ends.runbooks()));
    }

    private List<EndedRun> endedRuns(RunbookEnds ends) {
        List<String> ids = search.recentlyEndedIds(MAX_ENDED_RUNS);
        Map<String, ClusterState> after = status.findAfterRuns(ids);
        return runs.facts(ids).stream()
                .map(run -> new EndedRun(run, run.tone(ends.findReachedBy(run)), after.get(run.id())))
                .toList();
    }

    private List<ScheduledRun> scheduledRuns() {
        List<WaitingRun> waiting = waitingRuns.findWithoutLock();
        List<String> ids = waiting.stream().map(run -> run.lock().runId()).toList();
        Map<String, RunFacts> facts = runs.factsById(ids.stream());
        Map<String, String> approvers = plans.findApprovers(ids);
        return waiting.stream()
                .flatMap(run -> Stream.ofNullable(facts.get(run.lock().runId()))
                        .map(its -> new ScheduledRun(
                                its, TimeFormat.text(run.notBefore()), approvers.get(its.id()), run.obstacle())))
                .toList();
    }

    private ListHead<RunFacts> runsWithoutCluster(List<ClusterNow> clusters, List<ScheduledRun> scheduled, int max) {
        List<String> ids = new ArrayList<>(search.all(RUNNING, MAX_ROWS));
        scheduled.forEach(each -> ids.remove(each.run().id()));
        for (ClusterNow cluster : clusters) {
            if (cluster.use() != null) {
                ids.remove(cluster.use().lock().runId());
            }
        }
        List<RunFacts> first = runs.facts(ids.subList(0, Math.min(ids.size(), max)));
        return new ListHead<>(first, Math.max(0, ids.size() - max));
    }
}
