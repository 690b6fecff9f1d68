package io.quiesce.web.history;

import io.quiesce.runbooks.RunResults;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/**
 * Finds the run that determines a cluster's state: the latest one that left something to bring back, or else the latest
 * one. For example, an aborted service check must not hide that an earlier run switched a node off.
 */
@Component
public final class LastRuns implements RunResults {

    /**
     * A run on the whole cluster counts only while it is among this many latest runs: later work suggests that somebody
     * brought the cluster back by hand. Such work says nothing of one stopped node, so this limit does not apply to a
     * run on a single node.
     */
    private static final int RECENT = 5;

    private final ClusterHistory history;
    private final RunList runs;
    private final StartableRunbooks startable;

    LastRuns(ClusterHistory history, RunList runs, StartableRunbooks startable) {
        this.history = history;
        this.runs = runs;
        this.startable = startable;
    }

    /** Maps each cluster to the run that determines its state. Clusters without an ended run have no entry. */
    public Map<String, RunFacts> all(RunbookEnds ends) {
        return byCluster(ClusterHistory.ANY_CLUSTER, ends);
    }

    /** Returns the ids of the runs that {@link #all} finds. */
    public Set<String> ids() {
        return all(startable.ends()).values().stream().map(RunFacts::id).collect(Collectors.toCollection(HashSet::new));
    }

    /** Whether this run still determines its cluster's state, because no later run has superseded it. */
    public boolean determinesState(RunFacts run) {
        RunFacts last = byCluster(run.cluster(), startable.ends()).get(run.cluster());
        return last != null && last.id().equals(run.id());
    }

    /** Whether the run has ended with its work done. */
    @Override
    public boolean endedWell(String runId) {
        return runs.find(runId)
                .filter(run -> run.tone(startable.ends().findReachedBy(run)).isDone())
                .isPresent();
    }

    private Map<String, RunFacts> byCluster(String only, RunbookEnds ends) {
        Map<String, List<String>> ended = history.endedRuns(only, RECENT);
        Map<String, RunFacts> facts = runs.factsById(ended.values().stream().flatMap(Collection::stream));
        Map<String, RunFacts> byCluster = new HashMap<>();
        ended.forEach((cluster, ids) -> {
            List<RunFacts> ofCluster =
                    ids.stream().map(facts::get).filter(Objects::nonNull).toList();
            decisive(ofCluster, ends).ifPresent(run -> byCluster.put(cluster, run));
        });
        return byCluster;
    }

    /** @param ended the ended runs of one cluster, the latest first */
    static Optional<RunFacts> decisive(List<RunFacts> ended, RunbookEnds ends) {
        Set<String> doneLater = new HashSet<>();
        for (int age = 0; age < ended.size(); age++) {
            RunFacts run = ended.get(age);
            boolean counts = age < RECENT || !run.node().isEmpty();
            Optional<RunbookEnd> end = ends.findReachedBy(run);
            String next = end.flatMap(RunbookEnd::next).orElse(null);
            if (counts && next != null && !doneLater.contains(next) && !doneLater.contains(next + "/" + run.node())) {
                return Optional.of(run);
            }
            if (run.tone(end).isDone()) {
                doneLater.add(run.runbook().key() + (run.node().isEmpty() ? "" : "/" + run.node()));
            }
        }
        return ended.stream().findFirst();
    }
}
