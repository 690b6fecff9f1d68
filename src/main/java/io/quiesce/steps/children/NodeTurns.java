package io.quiesce.steps.children;

import io.quiesce.core.facts.CheckResult;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.OpenChange;
import io.quiesce.inventory.Node;
import io.quiesce.run.lock.ChildRuns;
import io.quiesce.run.lock.Memos;
import io.quiesce.run.lock.NodeReboot;
import io.quiesce.run.lock.NodeReboots;
import io.quiesce.run.series.Listing;
import io.quiesce.run.series.Series;
import io.quiesce.run.series.SeriesStore;
import io.quiesce.run.series.Turn;
import io.quiesce.run.step.OpenChanges;
import io.quiesce.run.step.Run;
import io.quiesce.runbooks.ReadOnlyStarts;
import io.quiesce.steps.lifecycle.SeriesOptions;
import io.quiesce.steps.power.RebootNeeded;
import io.quiesce.steps.support.RebootOption;
import io.quiesce.steps.support.RunScope;
import io.quiesce.steps.support.StackSupport;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/** Lists the turns of a series over the nodes of one cluster. A listing with a blocking finding has no turn. */
@Component
record NodeTurns(
        SeriesStore store,
        ChildRuns children,
        ReadOnlyStarts starts,
        List<StackSupport> stacks,
        OpenChanges changes,
        NodeReboots reboots,
        Memos memos) {

    Listing list(Run run, SeriesOrder order) {
        RunScope scope = RunScope.of(run);
        SeriesOptions options = new SeriesOptions(scope.lock().settings());
        String cluster = scope.cluster().name();
        Optional<Series> earlier =
                options.onlyRemaining() ? store.findPrevious(run.id(), cluster, order.runbook()) : Optional.empty();
        Set<String> names = new LinkedHashSet<>(scope.remainingNodes(order.nodes()));
        options.onlyNodes().ifPresent(only -> names.retainAll(Set.copyOf(scope.selectedNodes(only))));
        earlier.ifPresent(series -> names.retainAll(Set.copyOf(series.nodesLeft())));
        Optional<Finding> obstacle = faultOfDiagram(scope, order)
                .or(() -> foreignNodes(scope, order, options))
                .or(() -> withoutBatch(scope, names, options));
        if (options.onlyRemaining() && earlier.isEmpty()) {
            obstacle = obstacle.or(
                    () -> Optional.of(Finding.blocks(cluster, SeriesCode.NO_EARLIER_SERIES, order.runbook())));
        }
        if (obstacle.isPresent()) {
            return new Listing(order.runbook(), List.of(), List.of(), List.of(obstacle.get()));
        }
        List<Finding> findings = new ArrayList<>();
        List<String> notNeeded = RebootOption.asksNeededFirst(options.settings())
                ? RebootNeeded.notNeeded(run, scope.targets(withoutOpenChanges(cluster, names)), findings::add)
                : List.of();
        notNeeded.forEach(names::remove);
        findings.addAll(notes(cluster, earlier, notNeeded, names));
        earlier.map(series -> reboots.provedInSeries(series.runId(), names).stream()
                        .map(NodeReboot::node)
                        .distinct()
                        .toList())
                .filter(again -> !again.isEmpty())
                .ifPresent(again -> findings.add(Finding.informs(cluster, SeriesCode.REBOOTED_BEFORE, again)));
        return new Listing(
                order.runbook(),
                TurnOrder.arrange(nodes(scope, names), options.batchBy(), last(run, order)),
                notNeeded,
                findings);
    }

    /** Returns the nodes without open changes. The others need their turn even if they need no reboot. */
    private List<String> withoutOpenChanges(String cluster, Set<String> names) {
        Set<String> unfinished =
                changes.findByCluster(cluster).stream().map(OpenChange::node).collect(Collectors.toSet());
        return names.stream().filter(name -> !unfinished.contains(name)).toList();
    }

    private Optional<Finding> faultOfDiagram(RunScope scope, SeriesOrder order) {
        String runId = scope.lock().runId();
        String runbook = scope.lock().runbook();
        if (children.find(runId).isPresent()) {
            return Optional.of(Finding.blocks(runbook, SeriesCode.NESTED));
        }
        if (!starts.isDeployed(order.runbook())) {
            return Optional.of(Finding.blocks(runbook, SeriesCode.NO_RUNBOOK, order.runbook()));
        }
        if (!order.lastByCheck().isEmpty() && results(runId, order).isEmpty()) {
            return Optional.of(Finding.blocks(runbook, SeriesCode.NO_SUCH_CHECK, order.lastByCheck()));
        }
        return scope.refusal(order.nodes()).map(why -> Finding.blocks(runbook, SeriesCode.INVALID_NODES, why));
    }

    /**
     * Blocks the plan if {@code onlyNodes} names a node outside the series, so that it is not silently dropped. A role
     * may include such nodes.
     */
    private static Optional<Finding> foreignNodes(RunScope scope, SeriesOrder order, SeriesOptions options) {
        Set<String> ofSeries = Set.copyOf(scope.selectedNodes(order.nodes()));
        List<String> foreign = options.onlyNodes().stream()
                .flatMap(only -> List.of(only.split(",")).stream())
                .map(String::strip)
                .filter(word -> scope.cluster().node(word).isPresent() && !ofSeries.contains(word))
                .toList();
        return foreign.isEmpty()
                ? Optional.empty()
                : Optional.of(Finding.blocks(scope.cluster().name(), SeriesCode.NOT_OF_SERIES, foreign, order.nodes()));
    }

    private static Optional<Finding> withoutBatch(RunScope scope, Set<String> names, SeriesOptions options) {
        return options.batchBy().flatMap(fact -> {
            List<String> lacking = nodes(scope, names).stream()
                    .filter(node -> TurnOrder.lacks(node, fact))
                    .map(Node::name)
                    .toList();
            return lacking.isEmpty()
                    ? Optional.empty()
                    : Optional.of(Finding.blocks(scope.cluster().name(), SeriesCode.NO_BATCH, lacking, fact));
        });
    }

    private static List<Node> nodes(RunScope scope, Set<String> names) {
        return names.stream()
                .map(name -> scope.cluster().node(name).orElseThrow())
                .toList();
    }

    private Map<String, String> last(Run run, SeriesOrder order) {
        Map<String, String> last = new HashMap<>();
        stacks.forEach(stack -> last.putAll(stack.findNodesThatGoLast(run)));
        results(run.id(), order)
                .forEach(result -> result.nodes().forEach(node -> last.put(node.name(), node.detail())));
        return last;
    }

    private List<CheckResult> results(String runId, SeriesOrder order) {
        return memos.forRun(runId).checks().all().stream()
                .filter(check -> check.name().equals(order.lastByCheck()))
                .flatMap(check -> check.results().stream())
                .toList();
    }

    private static List<Finding> notes(
            String cluster, Optional<Series> earlier, List<String> notNeeded, Set<String> taken) {
        List<Finding> notes = new ArrayList<>();
        earlier.ifPresent(series ->
                notes.add(Finding.informs(cluster, SeriesCode.CONTINUES, series.runId(), series.nodesLeft())));
        if (!notNeeded.isEmpty()) {
            notes.add(Finding.informs(cluster, SeriesCode.NOT_NEEDED, notNeeded));
        }
        if (taken.isEmpty()) {
            notes.add(Finding.informs(cluster, SeriesCode.NOTHING_TO_DO));
        }
        return notes;
    }

    /** Groups nodes into turns, and puts those in order. Pure. */
    private static final class TurnOrder {

        /**
         * Groups the nodes into turns in their given order, and moves turns with a node of {@code last} to the end. A batch
         * takes the position of its first node.
         *
         * @param batchBy the inventory fact to group by, such as the rack; every node must have exactly one value for it
         * @param last why a node goes last, by its name
         */
        static List<Turn> arrange(List<Node> nodes, Optional<String> batchBy, Map<String, String> last) {
            Map<String, List<String>> byName = nodes.stream()
                    .collect(Collectors.groupingBy(
                            node -> batchBy.map(fact ->
                                            fact + " " + values(node, fact).get(0))
                                    .orElse(node.name()),
                            LinkedHashMap::new,
                            Collectors.mapping(Node::name, Collectors.toList())));
            return byName.entrySet().stream()
                    .map(turn -> new Turn(turn.getKey(), turn.getValue(), remark(turn.getValue(), last)))
                    .sorted(Comparator.comparing(turn -> turn.nodes().stream().anyMatch(last::containsKey)))
                    .toList();
        }

        /** Whether the node has no single value for the fact, and so cannot be assigned to a batch. */
        static boolean lacks(Node node, String fact) {
            return values(node, fact).size() != 1;
        }

        private static List<String> values(Node node, String fact) {
            return node.facts().getOrDefault(fact, List.of());
        }

        private static String remark(List<String> nodes, Map<String, String> last) {
            return nodes.stream()
                    .map(node -> last.getOrDefault(node, ""))
                    .filter(why -> !why.isEmpty())
                    .distinct()
                    .collect(Collectors.joining(", "));
        }
    }
}
