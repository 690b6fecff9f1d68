package io.quiesce.automation.silences;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.Naming;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Node;
import io.quiesce.inventory.NodeSelector;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.run.step.Run;
import io.quiesce.runbooks.deploy.DeployedDiagram;
import io.quiesce.runbooks.rules.model.Originals;
import io.quiesce.steps.machines.ShutdownNodes;
import io.quiesce.steps.support.DrawnDisruption;
import io.quiesce.steps.support.RunScope;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.springframework.stereotype.Component;

/** Silences the nodes of a run before its first change. {@link SilenceKeeper} renews and ends the silences. Thread-safe. */
@Component
public final class Silences {

    /** A slow Alertmanager must not hold up a shutdown on battery. */
    private static final Duration CONFIRM_TIMEOUT = Duration.ofSeconds(3);

    private final SilenceKeeper keeper;
    private final SilenceRows rows;
    private final DeployedDiagram diagrams;
    private final ShutdownNodes shutdowns;
    private final Originals originals;
    private final ClusterLocks locks;

    Silences(
            SilenceKeeper keeper,
            SilenceRows rows,
            DeployedDiagram diagrams,
            ShutdownNodes shutdowns,
            Originals originals,
            ClusterLocks locks) {
        this.keeper = keeper;
        this.rows = rows;
        this.diagrams = diagrams;
        this.shutdowns = shutdowns;
        this.originals = originals;
        this.locks = locks;
    }

    /** Whether the settings name an Alertmanager. */
    public boolean isOn() {
        return keeper.isOn();
    }

    /**
     * Wraps the run's runner so that it silences the nodes before its first change. Use the result for one
     * round of a step.
     */
    public CommandRunner wrapRunner(Run run) {
        // the clean-up of a deleted run has no diagram, and takes nothing out of service
        if (!keeper.isOn() || !locks.runExists(run.id())) {
            return run.runner();
        }
        AtomicBoolean isDone = new AtomicBoolean();
        return run.runner().sendingThrough((target, command) -> {
            if (command.kind().isChange() && !command.id().equals(Command.DOWNLOAD)) {
                // the threads of the other nodes wait meanwhile
                synchronized (isDone) {
                    if (!isDone.getAndSet(true)) {
                        silence(run);
                    }
                }
            }
            return run.runner().run(target, command);
        });
    }

    private void silence(Run run) {
        Optional<Cluster> cluster = run.findCluster();
        List<String> added = new ArrayList<>();
        for (Node node :
                cluster.map(its -> nodesOf(new RunScope(run.lock(), its))).orElse(List.of())) {
            if (rows.assign(run.clusterName(), node.name(), run.id(), run.now())) {
                added.add(node.name());
            }
        }
        if (added.isEmpty()) {
            return;
        }
        run.note(Finding.abridged("Quiesce asks Alertmanager to silence %s.".formatted(Naming.all(added))));
        try {
            keeper.startReconciling().get(CONFIRM_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException | ExecutionException late) {
            run.note("Alertmanager has not confirmed the silences yet. The run continues.");
        } catch (InterruptedException aborted) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Returns the nodes that the run takes out of service. The steps of a stack in Java name none in the diagram: they
     * work on the run's node, or shut down the whole cluster.
     */
    private List<Node> nodesOf(RunScope scope) {
        ClusterLock lock = scope.lock();
        Set<String> names = new HashSet<>();
        diagrams.readForRun(lock.runId())
                .actions()
                .forEach(action -> DrawnDisruption.selectorOf(action)
                        .map(scope::selectedNodes)
                        .ifPresent(names::addAll));
        originals.findOriginal(lock.runbook()).filter(originals.ids()::contains).ifPresent(original -> {
            names.addAll(scope.selectedNodes(NodeSelector.NODE));
            if (original.equals(scope.cluster().stack().shutdownRunbook())) {
                shutdowns
                        .findTargets(
                                scope.cluster(), "true".equals(lock.settings().get("powerOffBackend")))
                        .forEach(target -> names.add(target.node()));
            }
        });
        return scope.cluster().nodes().stream()
                .filter(node -> names.contains(node.name())
                        && !scope.leaveOut().has(node.name())
                        && !node.silence().isEmpty())
                .toList();
    }
}
