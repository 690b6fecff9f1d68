package io.quiesce.web.control;

import io.quiesce.core.facts.Remedy;
import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.runbooks.rules.model.Originals;
import io.quiesce.runbooks.rules.model.RunbookStartVariables;
import io.quiesce.web.history.RunFacts;
import io.quiesce.web.history.RunbookEnd;
import io.quiesce.web.history.RunbookEnds;
import io.quiesce.web.history.StartableRunbook;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.springframework.stereotype.Component;
import org.springframework.web.util.UriComponentsBuilder;

/**
 * Makes the buttons that start a remedy or a follow-up runbook. A remedy comes from a host's output, so it is checked
 * against the inventory and the deployed runbooks. Thread-safe; sends no query.
 */
@Component
public final class StartButtons {

    private final Inventory inventory;
    private final Originals originals;

    StartButtons(Inventory inventory, Originals originals) {
        this.inventory = inventory;
        this.originals = originals;
    }

    /** Returns empty if the remedy cannot be started on this cluster. */
    public Optional<StartButton> findForRemedy(String cluster, Remedy remedy, List<StartableRunbook> runbooks) {
        try {
            return Optional.of(require(cluster, remedy, runbooks));
        } catch (RequestRefused unusable) {
            return Optional.empty();
        }
    }

    /** @throws RequestRefused if the cluster, the runbook or the node is unknown, or if they do not belong together */
    public StartButton require(String clusterName, Remedy remedy, List<StartableRunbook> runbooks) {
        Cluster cluster =
                inventory.clusterOrSite(clusterName).orElseThrow(() -> RequestRefused.unknown("cluster", clusterName));
        List<StartableRunbook> ofStack = runbooks.stream()
                .filter(each -> cluster.stack().takesRunbook(each.key()))
                .toList();
        StartableRunbook runbook = find(remedy.runbook(), ofStack)
                .orElseThrow(() -> notOneOf(
                        "runbook",
                        remedy.runbook(),
                        ofStack.stream().map(StartableRunbook::key).toList()));
        String node = Objects.requireNonNullElse(remedy.node(), "");
        if (!node.isEmpty() && cluster.node(node).isEmpty()) {
            throw notOneOf("node", node, cluster.nodeNames());
        }
        String action = UriComponentsBuilder.fromPath("/runs/remedy")
                .query("cluster={cluster}&runbook={runbook}&node={node}")
                .encode()
                .buildAndExpand(clusterName, runbook.key(), node)
                .toUriString();
        return new StartButton(
                label(runbook, clusterName, node), runbook.purpose(), runbook.key(), nodeFor(runbook, node), action);
    }

    /**
     * Returns the button for the follow-up runbook that a run's end event names. Pages fall back to it if the cluster's
     * state names no remedy.
     */
    public Optional<StartButton> findFollowUp(RunFacts run, RunbookEnds ends) {
        Optional<RunbookEnd> end = ends.findReachedBy(run);
        return end.flatMap(RunbookEnd::next)
                .flatMap(key -> find(key, ends.runbooks()))
                .map(runbook -> {
                    String node = nodeFor(runbook, run.node());
                    String label = end.flatMap(RunbookEnd::nextName)
                            .map(name -> node.isEmpty() ? name : name + ": " + node)
                            .orElseGet(() -> label(runbook, run.cluster(), run.node()));
                    String action = "/runs/%s/next".formatted(run.id());
                    return new StartButton(label, runbook.purpose(), runbook.key(), node, action);
                });
    }

    /**
     * A runbook without a node variable may affect the whole cluster. Its label therefore names the node only if the
     * diagram has the property {@code nodeAction}.
     */
    private String label(StartableRunbook runbook, String cluster, String node) {
        return runbook.label(cluster, runbook.action().onNode().isPresent() ? node : nodeFor(runbook, node));
    }

    private String nodeFor(StartableRunbook runbook, String node) {
        boolean takesNode = originals
                .startOf(runbook.key())
                .filter(RunbookStartVariables::isForOneNode)
                .isPresent();
        return takesNode ? node : "";
    }

    private static Optional<StartableRunbook> find(String key, List<StartableRunbook> runbooks) {
        return runbooks.stream().filter(each -> each.key().equals(key)).findFirst();
    }

    private static RequestRefused notOneOf(String parameter, String value, List<String> known) {
        return RequestRefused.unexpected(parameter, value, "one of " + String.join(", ", known));
    }
}
