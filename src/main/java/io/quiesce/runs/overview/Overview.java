package io.quiesce.runs.overview;

import io.quiesce.basics.Durations;
import io.quiesce.runs.history.RunFacts;
import io.quiesce.runs.history.RunList;
import io.quiesce.runs.history.RunbookEnds;
import io.quiesce.runs.history.StartableRunbooks;
import io.quiesce.runs.history.Tone;
import io.quiesce.runs.overview.LongestWaits.AskingRun;
import io.quiesce.runs.overview.LongestWaits.RunWithIncident;
import io.quiesce.runs.search.RunQuery;
import io.quiesce.runs.search.RunSearch;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.springframework.stereotype.Component;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Collects the data of the front page: clusters, runs, open questions and stuck steps. Thread-safe. */
@Component
public final class Overview {

    /** The default length of each list, short enough to keep the clusters in view. The page counts the rest. */
    private static final int AT_FIRST = 10;

    /** The maximum length of each list when the user asks for all entries. */
    private static final int AT_MOST = 10_000;

    /** How many ended runs are shown. A link leads to the others. */
    private static final int LATELY = 5;

    private static final RunQuery RUNNING = RunQuery.of(Map.of("state", "running"), ZoneOffset.UTC);

    private final ClusterStates states;
    private final RunList runs;
    private final RunSearch search;
    private final LongestWaits waits;
    private final StartableRunbooks startable;
    private final Clock clock;
    private final TransactionTemplate oneConnection;

    Overview(
            ClusterStates states,
            RunList runs,
            RunSearch search,
            LongestWaits waits,
            StartableRunbooks startable,
            Clock clock,
            PlatformTransactionManager transactions) {
        this.states = states;
        this.runs = runs;
        this.search = search;
        this.waits = waits;
        this.startable = startable;
        this.clock = clock;
        this.oneConnection = new TransactionTemplate(transactions);
        this.oneConnection.setReadOnly(true);
    }

    /**
     * The content of the front page.
     *
     * @param at when the data was read
     * @param running the active runs that are not shown with a cluster, the newest first
     * @param waiting the open questions, the longest wait first
     * @param stuck the stuck steps, the longest wait first
     * @param ended the most recently ended runs
     */
    public record FrontPageContent(
            Instant at,
            Headline headline,
            List<ClusterNow> clusters,
            ListHead<RunFacts> running,
            ListHead<AskingRun> waiting,
            ListHead<RunWithIncident> stuck,
            List<RecentRun> ended) {

        public FrontPageContent {
            clusters = List.copyOf(clusters);
            ended = List.copyOf(ended);
        }

        /** Formats the time since {@code moment} roughly, so that the text rarely changes. */
        public String since(Instant moment) {
            return Durations.roughText(Duration.between(moment, at));
        }
    }

    record RecentRun(RunFacts run, Tone tone) {}

    /** @param all whether to return the full lists instead of their first entries */
    public FrontPageContent now(boolean all) {
        int atMost = all ? AT_MOST : AT_FIRST;
        // outside the transaction, which an unreadable form or diagram would roll back
        ListHead<AskingRun> waiting = waits.questions(atMost);
        ListHead<RunWithIncident> stuck = waits.stuck(atMost);
        return Objects.requireNonNull(oneConnection.execute(status -> read(waiting, stuck, atMost)));
    }

    private FrontPageContent read(ListHead<AskingRun> waiting, ListHead<RunWithIncident> stuck, int atMost) {
        Instant now = clock.instant();
        RunbookEnds ends = startable.ends();
        List<ClusterNow> clusters = states.all(waits.askingRunIds(), ends);
        Duration longest = waiting.isEmpty()
                ? null
                : Duration.between(waiting.first().get(0).task().since(), now);
        Headline headline = Headline.of(waiting.total(), longest, stuck.total(), clusters);
        return new FrontPageContent(
                now, headline, clusters, runsWithoutCluster(clusters, atMost), waiting, stuck, endedRuns(ends));
    }

    private List<RecentRun> endedRuns(RunbookEnds ends) {
        return runs.facts(search.recentlyEndedIds(LATELY)).stream()
                .map(run -> new RecentRun(run, run.tone(ends.of(run))))
                .toList();
    }

    private ListHead<RunFacts> runsWithoutCluster(List<ClusterNow> clusters, int atMost) {
        List<String> ids = new ArrayList<>(search.all(RUNNING, AT_MOST));
        for (ClusterNow cluster : clusters) {
            if (cluster.use() != null) {
                ids.remove(cluster.use().lease().runId());
            }
        }
        List<RunFacts> first = runs.facts(ids.subList(0, Math.min(ids.size(), atMost)));
        return new ListHead<>(first, Math.max(0, ids.size() - atMost));
    }
}
