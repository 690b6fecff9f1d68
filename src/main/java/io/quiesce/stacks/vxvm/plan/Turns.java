package io.quiesce.stacks.vxvm.plan;

import io.quiesce.inventory.Application;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/** Puts the work of several nodes into one order, in which each node keeps its own. Pure. */
public final class Turns {

    /** A piece of work, and the node that it belongs to. */
    public record Turn<N, T>(N node, T work) {}

    private Turns() {}

    /** The node with the lowest turn among its remaining work goes next; of two, the earlier one. */
    public static <N, T> Stream<Turn<N, T>> merge(List<N> nodes, Function<N, List<T>> workOf, ToIntFunction<T> turnOf) {
        Map<Integer, List<Turn<N, T>>> byTurn = new TreeMap<>();
        for (N node : nodes) {
            List<T> work = workOf.apply(node);
            for (int i = 0; i < work.size(); i++) {
                byTurn.computeIfAbsent(next(work.subList(i, work.size()).stream(), turnOf), _ -> new ArrayList<>())
                        .add(new Turn<>(node, work.get(i)));
            }
        }
        return byTurn.values().stream().flatMap(List::stream);
    }

    /** Returns the turn at which a node with this remaining work goes next. */
    public static <T> int next(Stream<T> remaining, ToIntFunction<T> turnOf) {
        return remaining.mapToInt(turnOf).min().orElse(Integer.MAX_VALUE);
    }

    /** Returns the place of an application in the inventory, which is the order in which they stop. */
    public static int ofApplication(String name, List<Application> applications) {
        return applications.stream().map(Application::name).toList().indexOf(name);
    }
}
