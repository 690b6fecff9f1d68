package io.quiesce.inventory;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Clusters that go down and come up in an order.
 *
 * @param tiers the names of its clusters. The first tier goes down first, and comes up last
 * @param battery how long the site has for a shutdown when the power fails
 */
public record Site(String name, List<List<String>> tiers, Schedule schedule, Optional<Duration> battery) {

    /**
     * The pseudo-stack that gives site runbooks their id prefix. A user's stack may have the same name only if the
     * inventory has no sites.
     */
    public static final Stack STACK = Stack.called("site");

    public Site {
        Names.require("site", name);
        tiers = tiers.stream().map(List::copyOf).toList();
    }

    public List<String> clusters() {
        return tiers.stream().flatMap(List::stream).toList();
    }

    /** Locks, runs, schedules and approvals in advance treat a site as a cluster without nodes. */
    Cluster asCluster() {
        return new Cluster(name, STACK, List.of(), List.of(), List.of(), Map.of(), schedule, battery);
    }
}
