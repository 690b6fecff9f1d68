package io.quiesce.web.overview;

import io.quiesce.core.facts.ClusterState;
import io.quiesce.inventory.Stack;
import io.quiesce.web.live.LeftBehind;
import io.quiesce.web.live.NextRun;
import io.quiesce.web.live.NodeSeen;
import io.quiesce.web.live.ShownChange;
import java.util.List;
import java.util.Optional;

/**
 * A cluster as the front page, its own page and the API show it.
 *
 * @param changes all that is still in effect, including the changes of an active run
 */
public record ClusterRow(
        ClusterNow cluster,
        Activity activity,
        MainButton button,
        StartMenu menu,
        LeftBehind left,
        List<ShownChange> changes) {

    public String name() {
        return cluster.name();
    }

    public Stack stack() {
        return cluster.stack();
    }

    /** Returns the last state that was found, even if a run has ended since. */
    public Optional<ClusterState> lastState() {
        return Optional.ofNullable(cluster.state().taken());
    }

    public boolean isBeingChecked() {
        return cluster.state().checking();
    }

    public List<NodeSeen> nodes() {
        return cluster.hosts().all();
    }

    /** Returns the run that holds the cluster lock. */
    public Optional<String> heldBy() {
        return Optional.ofNullable(cluster.use()).map(use -> use.lock().runId());
    }

    public Optional<NextRun> next() {
        return Optional.ofNullable(button.next());
    }
}
