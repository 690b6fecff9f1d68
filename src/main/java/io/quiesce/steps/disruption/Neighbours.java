package io.quiesce.steps.disruption;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Picks a few hosts to probe before others are taken down, so that the cost of a turn does not grow with the cluster.
 * Pure.
 *
 * @param order all hosts that the run may rely on, in the order of their turns, including those going down
 * @param done the hosts whose turn has succeeded
 * @param sharing the hosts that may run an application of the hosts going down
 */
public record Neighbours(List<String> order, Set<String> done, Set<String> sharing) {

    static final int MAX = 8;

    private static final int MAX_BEFORE = 3;
    private static final int MAX_AFTER = 1;

    /**
     * Picks up to {@link #MAX} hosts, in this order: those of the latest turns, the next host, those that share an
     * application, and any others.
     */
    public List<String> around(Collection<String> going) {
        List<String> before = before(going);
        List<String> after = order.stream()
                .dropWhile(node -> !going.contains(node))
                .filter(node -> !going.contains(node))
                .toList();
        List<String> all = Stream.concat(before.stream(), after.stream()).toList();
        return Stream.of(
                        before.stream().limit(MAX_BEFORE),
                        after.stream().limit(MAX_AFTER),
                        all.stream().filter(sharing::contains),
                        all.stream())
                .flatMap(Function.identity())
                .distinct()
                .limit(MAX)
                .toList();
    }

    /** Returns the hosts whose turns succeeded most recently, the latest first. */
    List<String> doneBefore(Collection<String> going) {
        return before(going).stream().filter(done::contains).limit(MAX).toList();
    }

    private List<String> before(Collection<String> going) {
        List<String> before = new ArrayList<>(
                order.stream().takeWhile(node -> !going.contains(node)).toList());
        Collections.reverse(before);
        // after a retry or requeue, hosts that come later in the order may be done already
        order.stream()
                .filter(node -> done.contains(node) && !going.contains(node) && !before.contains(node))
                .forEach(node -> before.add(0, node));
        before.sort(Comparator.comparing(node -> !done.contains(node)));
        return before;
    }
}
