package io.quiesce.steps.machines;

import io.quiesce.core.basics.Starter;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Naming;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.NodeSelector;
import io.quiesce.record.transcript.SeenNodes;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.run.execution.StepFailures;
import io.quiesce.run.lock.ChildRuns;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.run.lock.LeftOutRows;
import io.quiesce.run.lock.Memos;
import io.quiesce.run.lock.NodeBoots;
import io.quiesce.run.plan.Plans;
import io.quiesce.run.plan.StoredPlan;
import io.quiesce.run.series.SeriesStore;
import io.quiesce.run.series.TurnProgress;
import io.quiesce.run.series.TurnState;
import io.quiesce.run.step.Absence;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.Run;
import io.quiesce.steps.support.NodeMemos;
import io.quiesce.steps.support.RunScope;
import io.quiesce.steps.support.SkippedHosts;
import io.quiesce.steps.support.StackSupport;
import io.quiesce.steps.support.StepFailureReason;
import io.quiesce.steps.support.StoredAbsences;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** Leaves hosts out of a shutdown on battery, and remembers them, so that they can go down later. Thread-safe. */
@Component
public final class LeftOutHosts {

    private static final Duration DETECTION_DELAY = Duration.ofMinutes(1);

    private final LeftOutRows rows;
    private final Inventory inventory;
    private final ClusterLocks locks;
    private final Plans plans;
    private final ChildRuns children;
    private final SeriesStore series;
    private final NodeBoots boots;
    private final Memos memos;
    private final StepFailures failures;
    private final SeenNodes seen;
    private final Transcript transcript;
    private final List<StackSupport> stacks;
    private final StoredAbsences participants;

    LeftOutHosts(
            LeftOutRows rows,
            Inventory inventory,
            ClusterLocks locks,
            Plans plans,
            ChildRuns children,
            SeriesStore series,
            NodeBoots boots,
            Memos memos,
            StepFailures failures,
            SeenNodes seen,
            Transcript transcript,
            List<StackSupport> stacks,
            StoredAbsences participants) {
        this.rows = rows;
        this.inventory = inventory;
        this.locks = locks;
        this.plans = plans;
        this.children = children;
        this.series = series;
        this.boots = boots;
        this.memos = memos;
        this.failures = failures;
        this.seen = seen;
        this.transcript = transcript;
        this.stacks = stacks;
        this.participants = participants;
    }

    /** Stores the nodes that a shutdown begins without, in place of earlier ones. Omits those that were shut down. */
    public void save(Run run, String cluster, Collection<String> nodes) {
        Set<String> shutDown = seen.findShutDown(cluster);
        transcript.write(() -> {
            rows.clear(cluster);
            nodes.stream().filter(node -> !shutDown.contains(node)).forEach(node -> rows.add(run.id(), cluster, node));
        });
    }

    /**
     * Takes hosts out of an approved shutdown, or out of the runs of a site's clusters. Each step notices that in its
     * next round.
     */
    public void goOnWithout(String shutdown, List<Target> hosts) {
        for (ClusterLock lock : working(shutdown)) {
            List<String> nodes = hosts.stream()
                    .filter(host -> host.cluster().equals(lock.cluster()))
                    .map(Target::node)
                    .toList();
            if (!nodes.isEmpty()) {
                Set<String> all = participants.forRun(lock.runId()).leftOut();
                all.addAll(nodes);
                locks.leaveOut(lock, all);
                memos.forRun(lock.runId()).add(NodeMemos.LOST, nodes);
                nodes.forEach(node -> {
                    boots.forget(lock.runId(), node);
                    rows.add(lock.runId(), lock.cluster(), node);
                });
                record(
                        lock.runId(),
                        "leave-out",
                        "Left out, as was approved in advance: %s stopped answering.".formatted(Naming.all(nodes)));
            }
        }
    }

    /** Gives the clusters of these hosts another turn in the run of their site. */
    public void repeatTurns(String site, List<Target> hosts) {
        for (TurnProgress turn : repeatableTurns(site)) {
            if (hosts.stream().anyMatch(host -> host.cluster().equals(turn.name())) && series.requeue(site, turn)) {
                record(site, "begin", turn.name() + ": A host that was left out can be shut down now.");
            }
        }
    }

    private void record(String runId, String choice, String text) {
        transcript.recordSteering(runId, Starter.IN_ADVANCE, Starter.QUIESCE, choice, "", text, event -> event);
        transcript.note(runId, text);
    }

    /**
     * Whether the step may be retried automatically, because it failed on a host that has since been left out, or at
     * about the time such a host died. False for an unexpected reboot, or if other hosts are in an unknown state: a
     * retry accepts those, which only a person may do.
     */
    public boolean explainsFailure(StepFailures.FailedStep step) {
        Failure failure = step.failure();
        Set<String> lost = participants.forRun(step.runId()).absentFor(Absence.LOST);
        if (StepFailureReason.UNEXPECTED_REBOOT.code().equals(failure.code()) || !lost.containsAll(failure.unclear())) {
            return false;
        }
        List<String> named = NodeSelector.namesIn(failure.node());
        return rows.findByRun(step.runId()).entrySet().stream()
                .filter(host ->
                        lost.contains(host.getKey().node()) && host.getValue().isAfter(step.since()))
                .anyMatch(host -> named.contains(host.getKey().node())
                        || host.getValue().isBefore(step.until().plus(DETECTION_DELAY)));
    }

    /** Returns the status of each host that the shutdown of a cluster or site works on, or has left out. */
    public Map<Target, HostPart> partsIn(String shutdown) {
        Map<Target, HostPart> parts = new HashMap<>();
        for (ClusterLock lock : working(shutdown)) {
            Map<String, HostPart> needed = new HashMap<>();
            stacks.forEach(stack ->
                    stack.nodesWithDataAtStake(lock.runId()).forEach(node -> needed.put(node, HostPart.UNFLUSHED)));
            awaited(lock.runId()).forEach(node -> needed.put(node, HostPart.AWAITED));
            inventory.cluster(lock.cluster()).stream()
                    .flatMap(
                            cluster -> SkippedHosts.without(
                                    participants.forRun(lock.runId()).leftOut(), RunScope.allTargets(cluster))
                                    .stream())
                    .forEach(host -> parts.put(host, needed.getOrDefault(host.node(), HostPart.DISPENSABLE)));
        }
        List<String> repeatable =
                repeatableTurns(shutdown).stream().map(TurnProgress::name).toList();
        rows.findByRun(shutdown)
                .keySet()
                .forEach(host -> parts.put(
                        host, repeatable.contains(host.cluster()) ? HostPart.LEFT_BEHIND : HostPart.LEFT_OUT));
        return parts;
    }

    /** Returns the hosts that were told to shut down, whose silence is expected. Omits those where that wait failed. */
    private Set<String> awaited(String runId) {
        Set<String> nodes =
                new HashSet<>(transcript.forRun(runId).powerOffRequests().keySet());
        failures.findLatest(runId).ifPresent(step -> step.failure().notDown().forEach(nodes::remove));

        return nodes;
    }

    private List<ClusterLock> working(String shutdown) {
        return Stream.concat(Stream.of(shutdown), children.activeIds(shutdown).stream())
                .filter(run -> plans.find(run).map(StoredPlan::approvedBy).isPresent())
                .flatMap(run -> locks.findHeldByRun(run).stream())
                .toList();
    }

    private List<TurnProgress> repeatableTurns(String site) {
        return series.find(site).stream()
                .filter(its -> its.turns(TurnState.WAITING).stream().allMatch(turn -> turn.attempt() > 0))
                .flatMap(its -> its.turns().stream())
                .filter(turn -> turn.state() == TurnState.DONE
                        || (turn.skip() != null && turn.skip().person().equals(Starter.QUIESCE)))
                .toList();
    }
}
