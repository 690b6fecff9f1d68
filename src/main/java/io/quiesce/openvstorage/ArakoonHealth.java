package io.quiesce.openvstorage;

import io.quiesce.command.Reading;
import io.quiesce.command.Reading.NotRead;
import io.quiesce.command.Target;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Node;
import io.quiesce.openvstorage.ArakoonCluster.Member;
import io.quiesce.openvstorage.Framework.Peer;
import io.quiesce.openvstorage.NodeFacts.Era;
import io.quiesce.openvstorage.NodeFacts.Service;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Derives the health of every Arakoon cluster from the states that its members report. Pure.
 *
 * <p>A member is healthy if its node answers, its unit runs, and it leads or follows. If all answer and none leads, no
 * member is healthy, because members keep following a lost master for a moment. To be safe, a node that does not answer
 * counts as an unhealthy member of every cluster it may belong to.
 */
public final class ArakoonHealth {

    private static final String UNIT = "ovs-arakoon-";

    private final Cluster cluster;
    private final Map<Target, Reading<NodeFacts>> nodes;
    private final Map<Target, Reading<Map<String, MemberState>>> answers;

    private ArakoonHealth(
            Cluster cluster,
            Map<Target, Reading<NodeFacts>> nodes,
            Map<Target, Reading<Map<String, MemberState>>> answers) {
        this.cluster = cluster;
        this.nodes = nodes;
        this.answers = answers;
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
        return new ArakoonHealth(cluster, nodes, answers).clusters();
    }

    private List<ArakoonCluster> clusters() {
        Map<String, NodeFacts> facts = new LinkedHashMap<>();
        Set<String> masters = new TreeSet<>();
        Set<String> names = new TreeSet<>();
        for (Node node : cluster.nodes()) {
            Optional<NodeFacts> known =
                    Optional.ofNullable(nodes.get(target(node.name()))).flatMap(Reading::asOptional);
            known.ifPresent(f -> {
                facts.put(node.name(), f);
                names.addAll(f.arakoonClusters());
            });
            if (known.map(f -> f.role().equals(Optional.of(OpenVStorage.MASTER)))
                    .orElse(node.roles().contains(OpenVStorage.MASTER))) {
                masters.add(node.name());
            }
        }
        Framework framework = Framework.together(facts.values());
        Set<String> ofFramework = masters.isEmpty() || framework.isKnown() ? Set.of() : ofFramework(facts);
        names.addAll(ofFramework);
        names.addAll(framework.clusters().keySet());
        List<ArakoonCluster> clusters = new ArrayList<>();
        for (String name : names) {
            List<Peer> peers = framework.clusters().get(name);
            if (peers != null) {
                List<String> members = members(peers, facts, masters);
                if (!members.isEmpty()) {
                    clusters.add(cluster(name, members, facts));
                }
                continue;
            }
            List<String> members = cluster.nodes().stream()
                    .map(Node::name)
                    .filter(n -> Optional.ofNullable(facts.get(n))
                            .map(f -> f.service(UNIT + name).isPresent()
                                    || (ofFramework.contains(name) && masters.contains(n)))
                            .orElse(masters.contains(n)))
                    .toList();
            clusters.add(cluster(name, members, facts));
        }
        return clusters;
    }

    /**
     * Returns the node of each configured member, or the member's id if no node matches; empty if none matches at all.
     * A master that did not answer is assumed to be one of the unmatched members.
     */
    private List<String> members(List<Peer> peers, Map<String, NodeFacts> facts, Set<String> masters) {
        Set<String> here = new TreeSet<>();
        List<Peer> left = new ArrayList<>();
        for (Peer peer : peers) {
            cluster.nodes().stream()
                    .filter(node -> isOn(peer, node, facts.get(node.name())))
                    .map(Node::name)
                    .findFirst()
                    .ifPresentOrElse(here::add, () -> left.add(peer));
        }
        if (here.isEmpty()) {
            return List.of();
        }
        List<String> silent = masters.stream()
                .filter(master -> !facts.containsKey(master) && !here.contains(master))
                .limit(left.size())
                .toList();
        here.addAll(silent);
        return Stream.concat(
                        cluster.nodes().stream().map(Node::name).filter(here::contains),
                        left.stream().skip(silent.size()).map(Peer::id))
                .toList();
    }

    private static boolean isOn(Peer peer, Node node, @Nullable NodeFacts facts) {
        return facts == null
                ? peer.address().equals(node.address()) && !peer.address().startsWith("127.")
                : peer.is(facts);
    }

    /** Returns the framework's own clusters. A configuration store in etcd needs no {@code config} cluster. */
    private static Set<String> ofFramework(Map<String, NodeFacts> facts) {
        boolean store = facts.values().stream()
                .anyMatch(f -> f.era() == Era.CONFIG_STORE
                        && f.role().equals(Optional.of(OpenVStorage.MASTER))
                        && f.service("ovs-etcd-config").isEmpty());
        return store ? Set.of("ovsdb", "voldrv", "config") : Set.of("ovsdb", "voldrv");
    }

    private ArakoonCluster cluster(String name, List<String> members, Map<String, NodeFacts> facts) {
        Map<String, String> troubles = new HashMap<>();
        List<String> leaders = new ArrayList<>();
        List<String> silent = new ArrayList<>();
        for (String member : members) {
            Optional<String> trouble = troubleOfUnit(name, member, facts).or(() -> troubleOfMember(name, member));
            trouble.ifPresent(t -> troubles.put(member, t));
            if (trouble.isEmpty()
                    && state(member, name).filter(MemberState::leads).isPresent()) {
                leaders.add(member);
            } else if (!facts.containsKey(member)) {
                silent.add(member);
            }
        }
        if (leaders.isEmpty()) {
            // the leader may have a name that matches no node, or be on a node that did not answer
            Stream.concat(named(name, members).stream(), silent.stream())
                    .findFirst()
                    .ifPresent(leaders::add);
        }
        if (leaders.size() != 1) {
            String why = leaders.isEmpty()
                    ? "follows a master that is not there"
                    : "is one of several that lead: " + String.join(", ", leaders);
            members.forEach(member -> troubles.putIfAbsent(member, why));
        }
        boolean majority = new Quorum(members.size(), members.size() - troubles.size()).holds();
        return new ArakoonCluster(
                name,
                majority ? Optional.of(leaders.get(0)) : Optional.empty(),
                members.stream()
                        .map(m -> new Member(m, Optional.ofNullable(troubles.get(m)), state(m, name)))
                        .toList());
    }

    /** Returns the leaders that members named in answer to {@code --who-master}. */
    private Set<String> named(String name, List<String> members) {
        return members.stream()
                .flatMap(member -> state(member, name).stream())
                .filter(state -> !state.proved())
                .map(MemberState::said)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private Optional<String> troubleOfUnit(String name, String member, Map<String, NodeFacts> facts) {
        if (cluster.node(member).isEmpty()) {
            return Optional.of("is on no node of the inventory, so nobody asked it");
        }
        NodeFacts known = facts.get(member);
        if (known == null) {
            return Optional.of("does not answer: " + why(nodes.get(target(member))));
        }
        Optional<Service> unit = known.service(UNIT + name);
        if (unit.isEmpty()) {
            return Optional.of("has no unit " + UNIT + name);
        }
        return unit.get().running()
                ? Optional.empty()
                : Optional.of("its unit is " + unit.get().state());
    }

    private Optional<MemberState> state(String member, String name) {
        return Optional.ofNullable(answers.get(target(member)))
                .flatMap(Reading::asOptional)
                .map(all -> all.get(name));
    }

    private Optional<String> troubleOfMember(String name, String member) {
        Optional<MemberState> state = state(member, name);
        return state.isEmpty()
                ? Optional.of("could not be asked how it is: " + why(answers.get(target(member))))
                : state.filter(s -> !s.inStep()).map(MemberState::trouble);
    }

    private static String why(@Nullable Reading<?> reading) {
        return reading instanceof NotRead<?> failed ? failed.why() : "it was not asked";
    }

    private Target target(String node) {
        return new Target(cluster.name(), node);
    }
}
