package io.quiesce.stacks.openvstorage.steps.state;

import io.quiesce.record.transcript.NeededRuns;
import java.util.LinkedHashSet;
import java.util.Set;
import org.springframework.stereotype.Component;

/** Protects from deletion each cluster's last restart, and the runs whose records the next restart reads. */
@Component
record RunsForRestart(ShutdownRecords records, LastShutdown lastShutdown) implements NeededRuns {

    @Override
    public Set<String> neededRunIds() {
        Set<String> needed = new LinkedHashSet<>();
        for (String cluster : records.clusters()) {
            needed.addAll(records.runsNeededByRestart(cluster));
            lastShutdown.lastRestart(cluster).ifPresent(restart -> needed.add(restart.getId()));
        }
        return needed;
    }
}
