package io.quiesce.runs;

import io.quiesce.basics.Durations;
import io.quiesce.runs.LiveRun.Facts;
import io.quiesce.runs.LongestWaits.AskingRun;
import io.quiesce.runs.LongestWaits.Longest;
import io.quiesce.runs.LongestWaits.Stuck;
import io.quiesce.runs.SearchChoices.Ends;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Collects the data of the front page: clusters, runs, open questions and stuck steps. Thread-safe. */
@Component
final class Overview {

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
    private final SearchChoices startable;
    private final Clock clock;
    private final TransactionTemplate oneConnection;

    Overview(
            ClusterStates states,
            RunList runs,
            RunSearch search,
            LongestWaits waits,
            SearchChoices startable,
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
    record Now(
            Instant at,
            Headline headline,
            List<ClusterNow> clusters,
            Longest<Facts> running,
            Longest<AskingRun> waiting,
            Longest<Stuck> stuck,
            List<Ended> ended) {

        Now {
            clusters = List.copyOf(clusters);
            ended = List.copyOf(ended);
        }

        /** Formats the time since {@code moment} roughly, so that the text rarely changes. */
        public String since(Instant moment) {
            return Durations.roughText(Duration.between(moment, at));
        }
    }

    record Ended(Facts run, Tone tone) {}

    /** @param all whether to return the full lists instead of their first entries */
    Now now(boolean all) {
        int atMost = all ? AT_MOST : AT_FIRST;
        // outside the transaction, which an unreadable form or diagram would roll back
        Longest<AskingRun> waiting = waits.questions(atMost);
        Longest<Stuck> stuck = waits.stuck(atMost);
        return Objects.requireNonNull(oneConnection.execute(status -> read(waiting, stuck, atMost)));
    }

    private Now read(Longest<AskingRun> waiting, Longest<Stuck> stuck, int atMost) {
        Instant now = clock.instant();
        Ends ends = startable.ends();
        List<ClusterNow> clusters = states.all(waits.asking(), ends);
        Duration longest = waiting.isEmpty()
                ? null
                : Duration.between(waiting.first().get(0).task().since(), now);
        Headline headline = Headline.of(waiting.total(), longest, stuck.total(), clusters);
        return new Now(now, headline, clusters, runsWithoutCluster(clusters, atMost), waiting, stuck, endedRuns(ends));
    }

    private List<Ended> endedRuns(Ends ends) {
        return runs.facts(search.lately(LATELY)).stream()
                .map(run -> new Ended(run, Answer.tone(run, ends.of(run))))
                .toList();
    }

    private Longest<Facts> runsWithoutCluster(List<ClusterNow> clusters, int atMost) {
        Set<String> holders = clusters.stream()
                .map(ClusterNow::holder)
                .filter(Objects::nonNull)
                .map(Facts::id)
                .collect(Collectors.toSet());
        List<String> ids = search.all(RUNNING, AT_MOST).stream()
                .filter(id -> !holders.contains(id))
                .toList();
        List<Facts> first = runs.facts(ids.subList(0, Math.min(ids.size(), atMost)));
        return new Longest<>(first, Math.max(0, ids.size() - atMost));
    }
}
