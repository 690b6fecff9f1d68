package io.quiesce.web.overview;

import io.quiesce.core.facts.Remedy;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Site;
import io.quiesce.web.control.StartButton;
import io.quiesce.web.history.RunFacts;
import io.quiesce.web.history.Tone;
import io.quiesce.web.live.NextRun;
import io.quiesce.web.live.ShownChange;
import io.quiesce.web.live.ShownState;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The content of a cluster's page. Pure.
 *
 * @param tones the status of each recent run, by its id
 */
public record ClusterDetail(
        PageTime time,
        Cluster inventory,
        @Nullable Site site,
        ClusterRow row,

        List<Overview.ScheduledRun> scheduled,
        List<RunFacts> recent,
        Map<String, Tone> tones) {

    /** Returns the results of the last check; empty if a run has ended since. */
    public Optional<ShownState> checks() {
        return row.cluster().state().valid().map(ShownState::of);
    }

    /**
     * Returns a problem's advice, and points to the offered runbook if that fixes it. Otherwise "Switch them on" would
     * read as an instruction to do by hand what the runbook does safely. While a run holds the cluster, there is no
     * advice: the problem may be that run's own work.
     */
    public String adviceFor(ShownState.Problem problem) {
        if (row.cluster().use() != null) {
            return "";
        }
        Remedy named = problem.remedy();
        return remedy().filter(button -> named != null
                        && button.runbook().equals(named.runbook())
                        && button.node().equals(Objects.requireNonNullElse(named.node(), "")))
                .map(button -> "Use “%s”. %s".formatted(button.label(), problem.advice()))
                .orElse(problem.advice());
    }

    public List<String> changesOn(String node) {
        return changes().stream()
                .filter(change -> change.node().equals(node))
                .map(ShownChange::phrase)
                .toList();
    }

    public List<ShownChange> changes() {
        return row.changes();
    }

    /** Returns empty while the cluster is locked. */
    public Optional<StartButton> remedy() {
        return row.next().map(NextRun::button);
    }
}
