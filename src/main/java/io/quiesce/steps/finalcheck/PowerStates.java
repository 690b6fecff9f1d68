package io.quiesce.steps.finalcheck;

import io.quiesce.core.command.NodePresence;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.Naming;
import io.quiesce.core.facts.OutstandingKind;
import io.quiesce.inventory.NodeSelector;
import io.quiesce.record.transcript.OutstandingItems;
import io.quiesce.record.transcript.SeenNodes;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.lock.Memos;
import io.quiesce.run.step.Absence;
import io.quiesce.run.step.Participants;
import io.quiesce.runbooks.rules.model.DrawnAction;
import io.quiesce.steps.machines.ShutdownNodes;
import io.quiesce.steps.support.NodeMemos;
import io.quiesce.steps.support.RunScope;
import io.quiesce.steps.support.StackSupport;
import io.quiesce.steps.support.StoredAbsences;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** Compares the power state that an end claims with what the run has seen of each node. Asks no host. Thread-safe. */
@Component
record PowerStates(
        SeenNodes seen,
        Memos memos,
        List<StackSupport> stacks,
        StoredAbsences participants,
        ShutdownNodes shutdownNodes,
        OutstandingItems outstandingItems,
        Transcript transcript) {

    private static final int MAX_NAMED = 5;

    /** Notes each node that stays on for a reason. Returns a clause that names the others that are not off. */
    Optional<String> findNotOff(RunScope scope, List<DrawnAction> actions) {
        ClusterLock lock = scope.lock();
        List<String> on = nodesOf(scope);
        on.removeAll(findOff(lock));
        Participants absent = participants.forRun(lock.runId());
        note(lock, take(on, absent.leftOut()::contains), "left out of this run");
        note(lock, take(on, absent.absentFor(Absence.KEPT_ON)::contains), "kept on by the plan");
        if (on.isEmpty()) {
            return Optional.empty();
        }

        Set<String> drawn = ShutdownNodes.selectedBy(actions, scope.cluster());
        if (!lock.settings().containsKey(NodeSelector.NODE)) {
            Set<String> usual = shutdownNodes.findAsShipped(
                    scope.cluster(), "true".equals(lock.settings().get("powerOffBackend")));
            note(
                    lock,
                    take(on, node -> !usual.isEmpty() && !usual.contains(node) && !drawn.contains(node)),
                    "not part of this shutdown");
        }
        List<String> unselected = take(on, node -> !drawn.isEmpty() && !drawn.contains(node));
        note(lock, unselected, "not selected by any step of the runbook");
        // a skip at a stack's own power-off also gives up the nodes whose turn had not come
        boolean skipsRest =
                participants.hasSkipped(lock.runId(), Absence.SKIPPED_AT_POWER_OFF, Absence.SKIPPED_AFTER_POWER_OFF);
        Set<String> named = absent.absentFor(Absence.SKIPPED_AT_SHUTDOWN);
        List<String> skipped = take(on, node -> skipsRest || named.contains(node));
        note(lock, skipped, "skipped by a person");
        outstandingItems.save(
                lock.runId(),
                OutstandingKind.NODES_ON,
                Stream.concat(unselected.stream(), skipped.stream()).toList());
        return clause(on, "not off");
    }

    /** Returns a clause that names the nodes which take part in the run, and did not answer when they were last asked. */
    Optional<String> findNotBack(RunScope scope) {
        List<String> silent = nodesOf(scope);
        silent.removeAll(participants.forRun(scope.lock().runId()).absentFor(Absence.values()));
        sightings(scope.lock())
                .filter(last -> last.presence() == NodePresence.UP)
                .forEach(last -> silent.remove(last.target().node()));
        return clause(silent, "not back");
    }

    private Set<String> findOff(ClusterLock lock) {
        Set<String> off = new HashSet<>(memos.forRun(lock.runId()).get(NodeMemos.OFF));
        stacks.forEach(stack -> off.addAll(stack.nodesSwitchedOff(lock.runId())));
        // a node that was off already counts only if this run has looked at it
        Instant begun = lock.takenAt().truncatedTo(ChronoUnit.MILLIS);
        Set<String> shutDown = seen.findShutDown(lock.cluster());
        sightings(lock)
                .filter(last -> !last.at().isBefore(begun))
                .filter(last -> last.presence() == NodePresence.DOWN
                        || shutDown.contains(last.target().node()))
                .forEach(last -> off.add(last.target().node()));
        return off;
    }

    private Stream<SeenNodes.LastSighting> sightings(ClusterLock lock) {
        return seen.findAll().stream().filter(last -> last.target().cluster().equals(lock.cluster()));
    }

    private static List<String> nodesOf(RunScope scope) {
        String named = scope.lock().settings().get(NodeSelector.NODE);
        return new ArrayList<>(named == null ? scope.cluster().nodeNames() : NodeSelector.namesIn(named));
    }

    /** Removes the matching nodes from the list, and returns them. */
    private static List<String> take(List<String> nodes, Predicate<String> matches) {
        List<String> taken = nodes.stream().filter(matches).toList();
        nodes.removeAll(taken);
        return taken;
    }

    private void note(ClusterLock lock, List<String> nodes, String reason) {
        if (!nodes.isEmpty()) {
            transcript.note(
                    lock.runId(),
                    "",
                    Finding.abridged("Not powered off, because %s %s: %s."
                            .formatted(Naming.verb(nodes.size(), "it is", "they are"), reason, Naming.all(nodes))));
        }
    }

    private static Optional<String> clause(List<String> nodes, String state) {
        String names = nodes.size() > MAX_NAMED ? Naming.firstFew(nodes, MAX_NAMED) : Naming.all(nodes);
        return nodes.isEmpty()
                ? Optional.empty()
                : Optional.of("%s %s %s".formatted(names, Naming.verb(nodes.size(), "is", "are"), state));
    }
}
