package io.quiesce.stacks.openvstorage.node;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Reading.NotRead;
import io.quiesce.core.command.Target;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Node;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Derives the health of every Arakoon cluster from the states that its members report. Pure.
 *
 * <p>A member is healthy if its node answers, its unit runs, and it leads or follows. If all answer and none leads, no
 * member is healthy, because members keep following a lost master for a moment. To be safe, a node that does not answer
 * counts as an unhealthy member of every cluster it may belong to.
 */
public final class ArakoonCensus {

    private final Cluster cluster;
    private final Map<Target, Reading<NodeFacts>> nodes;
    private final Map<Target, Reading<Map<String, MemberState>>> answers;
    private final Map<String, NodeFacts> facts = new LinkedHashMap<>();
    private final Set<String> masters = new TreeSet<>();

    private ArakoonCensus(
            Cluster cluster,
            Map<Target, Reading<NodeFacts>> nodes,
            Map<Target, Reading<Map<String, MemberState>>> answers) {
        this.cluster = cluster;
        this.nodes = nodes;
        this.answers = answers;
        for (Node node : cluster.nodes()) {
            Optional<NodeFacts> answer = NodeReadings.answerOf(target(node.name()), nodes);
            answer.ifPresent(ofNode -> facts.put(node.name(), ofNode));
            if (answer.map(NodeFacts::isMaster).orElse(node.roles().contains(OpenVStorage.MASTER))) {
                masters.add(node.name());
            }
        }
    }

    /**
     * Returns the Arakoon clusters with a member on these nodes, sorted by name. The configuration lists the members.
     * If no node could read it, the members are the nodes that have the unit and the masters that did not answer. The
     * framework's own clusters then include every master, with or without the unit.
     *
     * @param nodes the facts of each node; a node that is missing here did not answer
     * @param answers the states of the members on each node, by cluster name
     */
    public static List<ArakoonCluster> count(
            Cluster cluster,
            Map<Target, Reading<NodeFacts>> nodes,
            Map<Target, Reading<Map<String, MemberState>>> answers) {
        return new ArakoonCensus(cluster, nodes, answers).clusters();
    }

    private List<ArakoonCluster> clusters() {
        FrameworkConfiguration frameworkConfiguration = FrameworkConfiguration.merge(facts.values());
        Set<String> onEveryMaster = frameworkConfiguration.isKnown() ? Set.of() : frameworkClusters();
        Set<String> names = new TreeSet<>(onEveryMaster);
        names.addAll(frameworkConfiguration.clusters().keySet());
        facts.values().forEach(node -> names.addAll(node.arakoonClusters()));
        List<ArakoonCluster> clusters = new ArrayList<>();
        for (String name : names) {
            List<ArakoonPeer> peers = frameworkConfiguration.clusters().get(name);
            List<String> members =
                    peers == null ? presumedMembers(name, onEveryMaster.contains(name)) : configuredMembers(peers);
            if (!members.isEmpty()) {
                clusters.add(judge(name, members));
            }
        }
        return clusters;
    }

    private List<String> presumedMembers(String name, boolean isOnEveryMaster) {
        List<String> members = new ArrayList<>();
        for (Node node : cluster.nodes()) {
            NodeFacts answer = facts.get(node.name());
            boolean hasUnit =
                    answer != null && answer.service(Arakoon.UNIT + name).isPresent();
            boolean countsAsMaster = masters.contains(node.name()) && (isOnEveryMaster || answer == null);
            if (hasUnit || countsAsMaster) {
                members.add(node.name());
            }
        }
        return members;
    }

    /**
     * Returns the node of each configured member, or the member's id if no node matches; empty if none matches at all.
     * A master that did not answer is assumed to be one of the unmatched members.
     */
    private List<String> configuredMembers(List<ArakoonPeer> peers) {
        Set<String> matched = new TreeSet<>();
        List<ArakoonPeer> unmatched = new ArrayList<>();
        for (ArakoonPeer peer : peers) {
            cluster.nodes().stream()
                    .filter(node -> isOn(peer, node, facts.get(node.name())))
                    .map(Node::name)
                    .findFirst()
                    .ifPresentOrElse(matched::add, () -> unmatched.add(peer));
        }
        if (matched.isEmpty()) {
            return List.of();
        }
        List<String> silent = masters.stream()
                .filter(master -> !facts.containsKey(master) && !matched.contains(master))
                .limit(unmatched.size())
                .toList();
        matched.addAll(silent);
        return Stream.concat(
                        cluster.nodeNames().stream().filter(matched::contains),
                        unmatched.stream().skip(silent.size()).map(ArakoonPeer::id))
                .toList();
    }

    private static boolean isOn(ArakoonPeer peer, Node node, @Nullable NodeFacts facts) {
        return facts == null
                ? peer.address().equals(node.address()) && !peer.address().startsWith("127.")
                : peer.runsOn(facts);
    }

    /** Returns the framework's own clusters. A configuration store in etcd needs no {@code config} cluster. */
    private Set<String> frameworkClusters() {
        boolean hasStore = facts.values().stream()
                .anyMatch(node -> node.era() == ReleaseEra.CONFIG_STORE && node.isMaster() && !node.hasEtcd());
        return hasStore ? Set.of("ovsdb", "voldrv", "config") : Set.of("ovsdb", "voldrv");
    }

    private ArakoonCluster judge(String name, List<String> members) {
        Map<String, String> troubles = new HashMap<>();
        for (String member : members) {
            troubleOfUnit(name, member)
                    .or(() -> troubleOfMember(name, member))
                    .ifPresent(trouble -> troubles.put(member, trouble));
        }
        List<String> leaders = leaders(name, members, troubles.keySet());
        if (leaders.size() != 1) {
            String trouble = leaders.isEmpty()
                    ? "follows a missing master"
                    : "is one of several masters: " + String.join(", ", leaders);
            members.forEach(member -> troubles.putIfAbsent(member, trouble));
        }
        boolean majority = new Quorum(members.size(), members.size() - troubles.size()).holds();
        List<ArakoonMember> judged = members.stream()
                .map(node -> new ArakoonMember(node, Optional.ofNullable(troubles.get(node)), state(name, node)))
                .toList();
        return new ArakoonCluster(name, majority ? Optional.of(leaders.get(0)) : Optional.empty(), judged);
    }

    /**
     * Returns the healthy members that say they lead. If there are none, assumes one leader: the master that
     * {@code --who-master} named, or else a member whose node does not answer.
     */
    private List<String> leaders(String name, List<String> members, Set<String> unhealthy) {
        List<String> leaders = members.stream()
                .filter(member -> !unhealthy.contains(member))
                .filter(member -> state(name, member).filter(MemberState::leads).isPresent())
                .toList();
        if (!leaders.isEmpty()) {
            return leaders;
        }
        Stream<String> named = members.stream()
                .flatMap(member -> state(name, member).stream())
                .filter(state -> !state.proved())
                .map(MemberState::said)
                .sorted();
        Stream<String> silent = members.stream().filter(member -> !facts.containsKey(member));
        return Stream.concat(named, silent).limit(1).toList();
    }

    private Optional<String> troubleOfUnit(String name, String member) {
        if (cluster.node(member).isEmpty()) {
            return Optional.of("is on no node of the inventory, so it was not checked");
        }
        NodeFacts answer = facts.get(member);
        if (answer == null) {
            return Optional.of("does not answer: " + failure(nodes.get(target(member))));
        }
        Optional<ServiceUnit> unit = answer.service(Arakoon.UNIT + name);
        if (unit.isEmpty()) {
            return Optional.of("has no unit " + Arakoon.UNIT + name);
        }
        return unit.filter(installed -> !installed.running()).map(stopped -> "its unit is " + stopped.state());
    }

    private Optional<MemberState> state(String name, String member) {
        return NodeReadings.answerOf(target(member), answers).map(all -> all.get(name));
    }

    private Optional<String> troubleOfMember(String name, String member) {
        Optional<MemberState> state = state(name, member);
        return state.isEmpty()
                ? Optional.of("could not be queried: " + failure(answers.get(target(member))))
                : state.filter(reported -> !reported.isInSync()).map(MemberState::trouble);
    }

    private static String failure(@Nullable Reading<?> reading) {
        return reading instanceof NotRead<?> failed ? failed.why() : "it was not queried";
    }

    private Target target(String node) {
        return new Target(cluster.name(), node);
    }
}
