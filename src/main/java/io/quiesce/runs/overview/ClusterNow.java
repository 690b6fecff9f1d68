package io.quiesce.runs.overview;

import io.quiesce.command.NodePresence;
import io.quiesce.inventory.Stack;
import io.quiesce.runbooks.UndrawnAbort;
import io.quiesce.runs.history.RunFacts;
import io.quiesce.runs.history.RunState;
import io.quiesce.runs.history.RunbookEnd;
import io.quiesce.runs.history.StartableRunbook;
import io.quiesce.runs.history.Tone;
import io.quiesce.runs.live.NodeSeen;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A cluster of the inventory as the front page shows it. Pure.
 *
 * @param nodes the last known state of each node
 * @param use null if the cluster is free
 * @param last the ended run that determines the cluster's state, see {@code LastRuns}; null before the first. If that
 *     run was deleted, the state is unknown
 * @param end the end event that {@code last} reached, if the diagram still has it
 */
record ClusterNow(
        String name,
        Stack stack,
        List<NodeSeen> nodes,
        @Nullable ClusterUse use,
        @Nullable RunFacts last,
        Optional<RunbookEnd> end) {

    /** The most nodes listed by name. A larger cluster names only nodes that are not on, and counts the rest. */
    private static final int NAMED = 12;

    /** How long a sighting is trusted. Only runs probe nodes, and a person may have switched one since. */
    private static final Duration FRESH = Duration.ofMinutes(15);

    ClusterNow {
        nodes = List.copyOf(nodes);
    }

    /** Returns the key of the runbook that should follow the last run; empty while the cluster is leased. */
    public Optional<String> next() {
        return use == null ? end.flatMap(RunbookEnd::next) : Optional.empty();
    }

    /** Returns the label that the end event gives the next runbook; empty if the runbook's own name applies. */
    public Optional<String> nextName() {
        return end.flatMap(RunbookEnd::nextName);
    }

    /**
     * A runbook of this cluster.
     *
     * @param notNow why starting the runbook makes no sense at present; empty if no such reason is known
     */
    record StartOffer(StartableRunbook runbook, Optional<String> notNow) {}

    /** @param all the runbooks of all stacks */
    public List<StartOffer> starts(List<StartableRunbook> all, Instant now) {
        return all.stream()
                .filter(runbook -> stack.isOf(runbook.key()))
                .map(runbook -> new StartOffer(runbook, runbook.needsNodes() ? offReason(now) : Optional.empty()))
                .toList();
    }

    private Optional<String> offReason(Instant now) {
        if (isOff()) {
            return Optional.of(state());
        }
        boolean areOff = !nodes.isEmpty() && nodes.stream().allMatch(node -> node.wasSeenOffAfter(now.minus(FRESH)));
        return areOff ? Optional.of("All nodes are off") : Optional.empty();
    }

    /** Whether the last run shut down the whole cluster, except for nodes that are meant to stay on. */
    private boolean isOff() {
        return last != null
                && last.node().isEmpty()
                && next().isPresent()
                && last.tone(end).isDone()
                && NodeSeen.count(nodes, NodePresence.DOWN) > 0;
    }

    public Tone tone() {
        if (use != null) {
            return use.tone();
        }
        if (last != null && last.state() == RunState.deleted) {
            return Tone.bad;
        }
        return last == null || next().isEmpty() ? Tone.over : last.tone(end);
    }

    /** Describes the cluster's state in a few words. */
    public String state() {
        if (use != null) {
            return use.state();
        }
        if (last != null && last.state() == RunState.deleted) {
            return UndrawnAbort.OUTCOME.equals(last.outcome())
                    ? "A run was aborted; the state is not known"
                    : "A run was deleted; the state is not known";
        }
        if (last == null || next().isEmpty()) {
            return "Free";
        }
        String ending = Objects.requireNonNullElse(last.ending(), "Free");
        return last.node().isEmpty() ? ending : last.node() + ": " + ending;
    }

    /** Returns the state with the cluster's name in front, such as {@code ovs/n1: Server is off.} */
    String sentence() {
        String state = state();
        boolean isOfNode = last != null && !last.node().isEmpty() && state.startsWith(last.node() + ": ");
        return name + (isOfNode ? "/" : ": ") + state + ".";
    }

    /** Counts the nodes that are on and not listed by name. */
    public long othersOn() {
        return nodes.size() <= NAMED ? 0 : NodeSeen.count(nodes, NodePresence.UP);
    }

    /** Counts the nodes that are off or unknown and not listed by name. */
    public long othersNotOn() {
        return nodes.size() - namedNodes().size() - othersOn();
    }

    public List<NodeSeen> namedNodes() {
        return nodes.size() <= NAMED
                ? nodes
                : nodes.stream()
                        .filter(node -> node.presence() != NodePresence.UP)
                        .limit(NAMED)
                        .toList();
    }

    public Optional<Instant> latestSighting() {
        return nodes.stream().map(NodeSeen::at).filter(Objects::nonNull).max(Comparator.naturalOrder());
    }
}
