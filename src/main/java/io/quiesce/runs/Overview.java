package io.quiesce.runs;

import io.quiesce.basics.Durations;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.lease.Lease;
import io.quiesce.lease.Leases;
import io.quiesce.runs.ClusterNodes.NodeSeen;
import io.quiesce.runs.LiveRun.Facts;
import io.quiesce.runs.LiveRun.OpenTask;
import io.quiesce.runs.LiveRun.State;
import io.quiesce.runs.LongestWaits.Longest;
import io.quiesce.runs.LongestWaits.Stuck;
import io.quiesce.runs.LongestWaits.Waiting;
import io.quiesce.runs.SearchChoices.Ends;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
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

    private final Inventory inventory;
    private final Leases leases;
    private final KeptCluster kept;
    private final RunList runs;
    private final RunSearch search;
    private final LastRuns lastRuns;
    private final LongestWaits waits;
    private final AskedPlainly asked;
    private final SearchChoices choices;
    private final ClusterNodes nodes;
    private final Clock clock;
    private final TransactionTemplate oneConnection;

    Overview(
            Inventory inventory,
            Leases leases,
            KeptCluster kept,
            RunList runs,
            RunSearch search,
            LastRuns lastRuns,
            LongestWaits waits,
            AskedPlainly asked,
            SearchChoices choices,
            ClusterNodes nodes,
            Clock clock,
            PlatformTransactionManager transactions) {
        this.inventory = inventory;
        this.leases = leases;
        this.kept = kept;
        this.runs = runs;
        this.search = search;
        this.lastRuns = lastRuns;
        this.waits = waits;
        this.asked = asked;
        this.choices = choices;
        this.nodes = nodes;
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
            Longest<Asking> waiting,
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

    /** @param sentence the question, without the cluster's name */
    record Asking(Facts run, OpenTask task, String sentence) {}

    record Ended(Facts run, Tone tone) {}

    /** @param all whether to return the full lists instead of their first entries */
    Now now(boolean all) {
        int atMost = all ? AT_MOST : AT_FIRST;
        Longest<Waiting> waiting = waits.questions(atMost);
        Longest<Asking> asking = new Longest<>(
                waiting.first().stream()
                        .map(each -> new Asking(each.run(), each.task(), sentence(each)))
                        .toList(),
                waiting.more());
        Longest<Stuck> stuck = waits.stuck(atMost);
        Now now = oneConnection.execute(status -> read(asking, stuck, atMost));
        if (now == null) {
            throw new IllegalStateException("the overview was not read");
        }
        return now;
    }

    private String sentence(Waiting question) {
        return asked.of(
                        question.task().id(),
                        question.task().name(),
                        question.run().cluster())
                .sentence();
    }

    private Now read(Longest<Asking> waiting, Longest<Stuck> stuck, int atMost) {
        Instant now = clock.instant();
        Ends ends = choices.ends();
        List<ClusterNow> clusters = clusters(waits.asking(), ends);
        Set<String> holders = clusters.stream()
                .flatMap(cluster -> Optional.ofNullable(cluster.holder()).stream())
                .map(Facts::id)
                .collect(Collectors.toSet());
        return new Now(
                now,
                Headline.of(
                        waiting.first().size() + waiting.more(),
                        waiting.first().stream()
                                .findFirst()
                                .map(first -> Duration.between(first.task().since(), now))
                                .orElse(null),
                        stuck.first().size() + stuck.more(),
                        clusters),
                clusters,
                running(holders, atMost),
                waiting,
                stuck,
                runs.facts(search.lately(LATELY)).stream()
                        .map(run -> new Ended(run, Answer.tone(run, ends.of(run))))
                        .toList());
    }

    private Longest<Facts> running(Set<String> holders, int atMost) {
        List<String> ids = search.all(RUNNING, AT_MOST).stream()
                .filter(id -> !holders.contains(id))
                .toList();
        List<Facts> first = runs.facts(ids.subList(0, Math.min(ids.size(), atMost)));
        return new Longest<>(first, Math.max(0, ids.size() - atMost));
    }

    private List<ClusterNow> clusters(Set<String> asking, Ends ends) {
        Map<String, List<NodeSeen>> seen = nodes.all();
        Map<String, Lease> held = leases.all().stream().collect(Collectors.toMap(Lease::cluster, lease -> lease));
        Map<String, Facts> last = lastRuns.all(ends);
        Set<String> ids = new LinkedHashSet<>();
        held.values().forEach(lease -> ids.add(lease.rootId()));
        Map<String, Facts> facts =
                runs.facts(List.copyOf(ids)).stream().collect(Collectors.toMap(Facts::id, run -> run));
        return inventory.clusters().stream()
                .map(cluster -> now(
                        cluster,
                        seen.getOrDefault(cluster.name(), List.of()),
                        held.get(cluster.name()),
                        asking,
                        Optional.ofNullable(last.get(cluster.name())),
                        facts,
                        ends))
                .toList();
    }

    private ClusterNow now(
            Cluster cluster,
            List<NodeSeen> seen,
            @Nullable Lease lease,
            Set<String> asking,
            Optional<Facts> last,
            Map<String, Facts> facts,
            Ends ends) {
        Facts holder = lease == null ? null : facts.get(lease.rootId());
        boolean on = holder != null && holder.state() == State.running;
        return new ClusterNow(
                cluster.name(),
                cluster.stack(),
                seen,
                lease,
                holder,
                lease != null && asking.contains(lease.rootId()),
                lease == null ? null : kept.why(lease.rootId(), on).orElse(null),
                last.orElse(null),
                last.flatMap(ends::of));
    }
}
