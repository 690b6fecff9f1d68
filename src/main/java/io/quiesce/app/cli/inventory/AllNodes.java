package io.quiesce.app.cli.inventory;

import io.quiesce.app.cli.CliException;
import io.quiesce.app.cli.Spelling;
import io.quiesce.core.basics.DaemonThreads;
import io.quiesce.core.command.FanOut;
import io.quiesce.core.command.Target;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.Node;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Works on the nodes of an inventory in parallel. */
final class AllNodes {

    private static final int AT_ONCE = 64;

    private AllNodes() {}

    /** Returns an inventory of the named cluster alone, or all of it if no name is given. */
    static Inventory narrowed(Inventory inventory, @Nullable String cluster) {
        if (cluster == null) {
            return inventory;
        }
        List<String> names = inventory.clusters().stream().map(Cluster::name).toList();
        return new Inventory(List.of(inventory
                .cluster(cluster)
                .orElseThrow(() -> CliException.usage("The inventory has no cluster '%s'.%s It has: %s."
                        .formatted(cluster, Spelling.hint(cluster, names), String.join(", ", names))))));
    }

    static Map<Target, Node> byTarget(Inventory inventory) {
        Map<Target, Node> nodes = new LinkedHashMap<>();
        for (Cluster cluster : inventory.clusters()) {
            cluster.nodes().forEach(node -> nodes.put(new Target(cluster.name(), node.name()), node));
        }
        return nodes;
    }

    /** Returns the results in the order of the nodes. */
    static <R> Map<Target, R> mapInParallel(Map<Target, Node> nodes, BiFunction<Target, Node, R> work) {
        ExecutorService threads = Executors.newCachedThreadPool(DaemonThreads.named("node"));
        try {
            return new FanOut(threads, AT_ONCE)
                    .runOnEach(nodes.keySet(), target -> work.apply(target, Objects.requireNonNull(nodes.get(target))));
        } finally {
            threads.shutdownNow();
        }
    }
}
