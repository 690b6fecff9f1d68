package io.quiesce.web.live;

import io.quiesce.core.facts.Caution;
import io.quiesce.record.transcript.Cautions;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.run.step.OpenChanges;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/**
 * Reads the warnings and open changes that runs have left on all clusters, with a fixed number of queries. Thread-safe.
 */
@Component
public final class ClusterWarnings {

    private final Cautions cautions;
    private final OpenChanges changes;
    private final ClusterLocks locks;

    ClusterWarnings(Cautions cautions, OpenChanges changes, ClusterLocks locks) {
        this.cautions = cautions;
        this.changes = changes;
        this.locks = locks;
    }

    /** Returns a lookup by cluster. The changes of the run that holds the lock are work in progress, and are left out. */
    public Function<String, LeftBehind> read() {
        List<Caution> open = cautions.findOpen();
        Map<String, List<OpenChanges.Entry>> entries = changes.findAll();
        Set<String> ended = locks.runsWithEffectUnknown();
        Map<String, Instant> lockedAt = locks.findAll().stream()
                .filter(lock -> !ended.contains(lock.runId()))
                .collect(Collectors.toMap(ClusterLock::cluster, ClusterLock::takenAt));
        return cluster -> new LeftBehind(
                open.stream()
                        .filter(caution -> caution.cluster().equals(cluster))
                        .toList(),
                entries.getOrDefault(cluster, List.of()).stream()
                        .filter(entry -> entry.since().isBefore(lockedAt.getOrDefault(cluster, Instant.MAX)))
                        .map(OpenChanges.Entry::change)
                        .toList());
    }
}
