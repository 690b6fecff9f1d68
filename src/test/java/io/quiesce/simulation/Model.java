package io.quiesce.simulation;

import io.quiesce.story.scripted.ScriptedCluster;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The truth about one simulated cluster. The scripted hosts answer the product's commands, and the model tells the
 * {@link Judge} what their state means. It never asks the product.
 *
 * <p>Power, running commands and package locks are the same for all stacks, so {@link World} keeps them. A model is
 * made for one case, is called by one thread at a time, and is registered in {@link Subject}.
 */
interface Model {

    ScriptedCluster hosts();

    /** The runs to disturb. The buttons that follow a run are pressed too, so a shutdown also covers its restart. */
    List<Exercise> exercises();

    /** The run for a turn of a sequence. */
    default Exercise exerciseFor(Sequence.Turn turn) {
        throw new IllegalArgumentException("the cluster %s has no turn '%s'".formatted(hosts().name(), turn));
    }

    /** Stops a guest for good. Returns false if it does not run. */
    default boolean stopAsOwner(String guest) {
        throw new IllegalArgumentException("the cluster %s has no guests".formatted(hosts().name()));
    }

    /** From now on, the guest's start is not Quiesce's business. */
    default void handToOpenStack(String guest) {
        throw new IllegalArgumentException("the cluster %s has no guests".formatted(hosts().name()));
    }

    /** Why the remaining nodes cannot spare these now. Not asked in a whole shutdown. */
    List<Hazard> needs(List<String> going);

    /** What is lost if this node goes off or reboots now, also in a whole shutdown. */
    default List<Hazard> losses(String node) {
        return List.of();
    }

    /** Why the node cannot leave its cluster cleanly now. */
    default List<Hazard> againstLeave(String node) {
        return List.of();
    }

    /** Whom each stop or power-on would harm now. The keys read like {@link ScriptedCluster#changes()}. */
    default Map<String, List<Hazard>> againstStops() {
        return Map.of();
    }

    /** Why no guest or application may start on this node now. */
    default List<Hazard> againstStart(String node) {
        return List.of();
    }

    /** The running guests that have the UUID, the name or a disk of the guest that this change has started. */
    default List<String> secondCopies(String change) {
        return List.of();
    }

    /**
     * What is not as it was at the start, and does not come back merely because its node boots. The
     * person ends outages in the order of this set.
     */
    Set<Outage> outages();

    /** Also has the nodes that a hook has taken out of their load balancer. */
    default Set<Outage> allOutages() {
        Set<Outage> all = new LinkedHashSet<>(outages());
        clusters().forEach(cluster -> cluster.depooled().forEach(node -> all.add(Outage.of(node, Outage.DEPOOLED))));
        return all;
    }

    /** The outages without what merely runs on another node. */
    default Set<Outage> outOfService() {
        return allOutages();
    }

    /** The outages that would arise if the guests stopped that somebody has defined since the case began. */
    default Set<Outage> definedByOthers() {
        return Set.of();
    }

    /** Whether something slow is under way, such as a start or a backup, and will be done without anybody's help. */
    default boolean isInTransition() {
        return false;
    }

    /** What a reader of the story cannot tell from the name of the shape. */
    default List<String> describe() {
        return List.of();
    }

    /** Also has the power failures, if the stack has a shutdown. */
    default List<Exercise> allExercises() {
        List<Exercise> all = new ArrayList<>(exercises());
        for (Exercise each : exercises()) {
            if (each.name().equals("shutdown")) {
                Stream.of(Exercise.BATTERY, Exercise.BATTERY_WITH_DRAFT, Exercise.BATTERY_WITH_LATE_RUN)
                        .map(each::named)
                        .forEach(all::add);
            }
        }
        return all;
    }

    /** Whether a replica was the only one running at its halt, and another runs now. Nothing tells that from a move. */
    default boolean looksMoved(Outage outage) {
        return false;
    }

    default void runIsPlanned() {}

    default void runHasEnded(List<String> nodesOfRun) {}

    /** Ends an outage by hand, or does nothing if that is impossible now. */
    void restore(Outage outage);

    /** A word for each kind of temporary thing that this run has not removed. The run's summary must contain it. */
    default List<String> leftovers(String run) {
        return List.of();
    }

    /** Stops the applications or guests of a node that is up. */
    void crash(String node);

    /**
     * The nodes that a change takes out of service, other than by a patch, reboot or shutdown. Only the first such
     * change of a node is judged.
     *
     * @param change as in {@link ScriptedCluster#changes()}, such as {@code halt ledger}
     * @param node the node that got the command
     */
    default List<String> drains(String change, String node, String line) {
        return change.startsWith("halt ") ? List.of(node) : List.of();
    }

    /** Whether this outage has taken its node out of service already. A mere flag has not. */
    default boolean isDrain(Outage outage) {
        return true;
    }

    /** Whether a change with this verb takes its node out of the cluster. It is judged even after a drain. */
    default boolean takesOut(String verb) {
        return false;
    }

    /** Whether an end that only this stack has, such as "left cleanly", is untrue of the node. */
    default boolean contradicts(String end, String node) {
        return false;
    }

    /** The node whose failure matters most while this one is worked on. */
    default String peer(String node) {
        return nodes().get(nodes().indexOf(node) == 0 ? 1 : 0);
    }

    /** The node's role, if the stories' inventory has another or lacks the node. */
    default Optional<String> roleOf(String node) {
        return Optional.empty();
    }

    /** Starts an only copy that is stopped on another host, as a person would. Empty if there is none. */
    default Optional<Runnable> moveByHand() {
        return Optional.empty();
    }

    /** Stops the program that the page of a forced leave names. That leave waits without a question. */
    default void closeWhatHoldsALeave() {}

    /** Whether a whole shutdown leaves this node on. */
    default boolean staysOn(String node) {
        return false;
    }

    /** Whether the node can be shut down whatever has become of the others. */
    default boolean standsAlone(String node) {
        return false;
    }

    /** Whether the shutdown of this node's cluster has to wait for data that can still be saved, given that these nodes have dropped out. */
    default boolean hasDataAtStake(String node, Set<String> absent) {
        return false;
    }

    /** What a waiting shutdown on battery could have made safe by now, and has not. */
    default List<String> harmlessWorkLeft() {
        return List.of();
    }

    /** Whether a shutdown of the whole cluster has powered the node off, and nothing has switched it on since. */
    default boolean wentOffWithItsCluster(String node) {
        return false;
    }

    /** The stack's own disturbances. Most are a {@link Disturbance#fault}. */
    default List<Disturbance> disturbances() {
        return List.of();
    }

    default List<ScriptedCluster> clusters() {
        return List.of(hosts());
    }

    default List<String> nodes() {
        return clusters().stream().flatMap(cluster -> cluster.nodes().stream()).toList();
    }
}
