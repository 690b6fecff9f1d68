package io.quiesce.run.step;

import io.quiesce.core.command.Target;
import io.quiesce.core.facts.OpenChange;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The {@link OpenChanges} of a run's cluster, as one of its steps reads and writes them. Nothing is cached. */
public final class ClusterChanges {

    private final OpenChanges store;
    private final Run run;

    ClusterChanges(OpenChanges store, Run run) {
        this.store = store;
        this.run = run;
    }

    /** Returns the open changes, the newest first. */
    public List<OpenChange> all() {
        return store.findByCluster(run.clusterName());
    }

    /** Like {@link #all}, with their runs. */
    public List<OpenChanges.Entry> entries() {
        return store.entries(run.clusterName());
    }

    /** Returns the open changes of these nodes, without those of the whole cluster. */
    public List<OpenChange> onNodes(Collection<String> nodes) {
        return store.findOnNodes(run.clusterName(), nodes);
    }

    /** Returns the entries of a node, whichever cluster it is in. The guards ask this of each node that gets a command. */
    public List<OpenChanges.Entry> entriesOn(Target node) {
        return store.entries(node.cluster()).stream()
                .filter(entry -> entry.change().node().equals(node.node()))
                .toList();
    }

    /** Returns the open changes that {@link #all} hides, because the inventory lacks their node or application. */
    public List<OpenChange> hidden() {
        return store.findHidden(run.clusterName());
    }

    /** Returns the changes that are open, or have been at any moment since the run took its lock. */
    public List<OpenChange> openDuringRun() {
        return store.findOpenSince(run.clusterName(), run.lock().takenAt());
    }

    /** Returns the newest entry of this change, even if it is closed. */
    public Optional<OpenChanges.Entry> findLatest(String node, String kind, String name) {
        return store.findLatest(run.clusterName(), node, kind, name);
    }

    /** Call it before the change is sent. Safe to repeat. */
    public void open(OpenChange change) {
        store.open(run.id(), run.clusterName(), change);
    }

    /** Like {@link #open}, for a step that is about to ask a person about this change. */
    public void openAndAsk(OpenChange change) {
        store.open(run.id(), run.clusterName(), change, run.step());
    }

    /** Whether this step has asked about the change since it was last opened. */
    public boolean hasAsked(OpenChange change) {
        return store.hasAsked(run, change);
    }

    /** Closes the entry, of whichever run, because this step has seen it undone. Does nothing if it is not open. */
    public void close(String node, String kind, String name) {
        store.close(run, node, kind, name, Optional.empty());
    }

    public void close(OpenChange change) {
        close(change.node(), change.kind(), change.name());
    }

    /** Closes each open change that the step has seen undone. */
    public void closeIf(Predicate<OpenChange> isUndone) {
        all().stream().filter(isUndone).forEach(this::close);
    }

    /**
     * Closes the entry like {@link #close}. If that succeeds, opens {@code left} in its place, with the run and time of
     * the old entry.
     */
    public void replace(String kind, String name, OpenChange left) {
        findLatest(left.node(), kind, name)
                .map(old -> new OpenChanges.Entry(left, old.runId(), old.since()))
                .ifPresent(entry -> store.close(run, left.node(), kind, name, Optional.of(entry)));
    }
}
