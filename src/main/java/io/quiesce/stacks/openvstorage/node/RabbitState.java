package io.quiesce.stacks.openvstorage.node;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** The state of one RabbitMQ node and, if its broker answers, its view of the cluster. */
public sealed interface RabbitState {

    /**
     * The broker answers.
     *
     * @param nodes the members, running or not
     * @param running the members that this broker lists as running
     * @param silent running members without a listener or a version; a dead member looks like this for about a minute
     * @param partitions for each member, the members it cannot reach; views differ from node to node
     * @param alarms the memory and disk alarms
     */
    record Answering(
            Set<String> nodes,
            Set<String> running,
            Set<String> silent,
            Map<String, Set<String>> partitions,
            List<String> alarms)
            implements RabbitState {

        public Answering {
            nodes = Set.copyOf(nodes);
            running = Set.copyOf(running);
            silent = Set.copyOf(silent);
            partitions = Map.copyOf(partitions);
            alarms = List.copyOf(alarms);
        }

        public boolean partitioned() {
            return !partitions.isEmpty();
        }

        /** Members that this broker does not list as running. */
        public Set<String> missed() {
            Set<String> missed = new TreeSet<>(nodes);
            missed.removeAll(running);
            return missed;
        }

        /** Members that do not run, or only seem to. */
        public Set<String> down() {
            Set<String> down = missed();
            down.addAll(silent);
            return down;
        }
    }

    /** The Erlang node is up, but its broker is stopped or booting. It may wait for the broker that stopped last. */
    record BrokerStopped(String why) implements RabbitState {}

    /** There is no RabbitMQ to talk to. */
    record Down(String why) implements RabbitState {}

    /** The login user may not run rabbitmqctl, or the broker rejects its connection (wrong Erlang cookie). */
    record NotAllowed(String why) implements RabbitState {}
}
