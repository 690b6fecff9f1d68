package io.quiesce.stacks.openvstorage.health;

import static io.quiesce.stacks.openvstorage.health.Problem.fault;
import static io.quiesce.stacks.openvstorage.health.Problem.unknown;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Reading.NotRead;
import io.quiesce.core.command.Target;
import io.quiesce.stacks.openvstorage.node.BrokerStart;
import io.quiesce.stacks.openvstorage.node.FrameworkConfiguration;
import io.quiesce.stacks.openvstorage.node.NodeFacts;
import io.quiesce.stacks.openvstorage.node.OpenVStorage;
import io.quiesce.stacks.openvstorage.node.Quorum;
import io.quiesce.stacks.openvstorage.node.RabbitState;
import io.quiesce.stacks.openvstorage.node.RabbitState.Answering;
import io.quiesce.stacks.openvstorage.node.RabbitState.BrokerStopped;
import io.quiesce.stacks.openvstorage.node.RabbitState.Down;
import io.quiesce.stacks.openvstorage.node.RabbitState.NotAllowed;
import io.quiesce.stacks.openvstorage.node.Repair;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Judges RabbitMQ from every master's view of the cluster. One master may see a partition that another does not (pull
 * request 1 of rabbitmq/rabbitmq-server-release). A broker on an extra node is ignored.
 *
 * <p>If no side of a partition has a majority, a person must choose, because the choice decides which messages are
 * lost. A person also decides if the members see each other but still report a partition.
 */
final class RabbitProblems {

    private static final ProblemSubject DAEMON = ProblemSubject.service(NodeFacts.RABBITMQ_SERVICE);

    private final ClusterAnswers answers;
    private final Map<Target, Answering> views = new LinkedHashMap<>();
    private final Map<String, Target> answeringMembers = new TreeMap<>();
    private final List<Problem> problems = new ArrayList<>();

    private RabbitProblems(ClusterAnswers answers) {
        this.answers = answers;
    }

    static List<Problem> find(ClusterAnswers answers) {
        if (FrameworkConfiguration.merge(answers.facts().values()).outside().contains(NodeFacts.RABBITMQ_SERVICE)) {
            return List.of();
        }
        RabbitProblems rules = new RabbitProblems(answers);
        List<Target> masters = answers.nodesWhere(NodeFacts::isMaster);
        masters.forEach(rules::checkMaster);
        rules.checkClusterSize(masters.size());
        rules.checkMissedMembers();
        rules.checkSilentMembers();
        rules.checkPartitions();
        return rules.problems;
    }

    private void checkMaster(Target target) {
        Reading<RabbitState> reading = answers.byNode(NodeAnswers::rabbit).get(target);
        if (reading == null) {
            problems.add(unknown(target.node(), ProblemSubject.RABBITMQ, "not checked", "an answer"));
        } else if (reading instanceof NotRead<RabbitState> failed) {
            problems.add(
                    unknown(target.node(), ProblemSubject.RABBITMQ, "not responding: " + failed.why(), "an answer"));
        } else {
            checkState(target, reading.orElseThrow());
        }
    }

    private void checkState(Target target, RabbitState state) {
        String node = target.node();
        if (state instanceof Answering answering) {
            views.put(target, answering);
            answering.nodes().stream()
                    .filter(member -> target(member).equals(Optional.of(target)))
                    .forEach(member -> answeringMembers.put(member, target));
            for (String alarm : answering.alarms()) {
                problems.add(fault(node, ProblemSubject.RABBITMQ, "in alarm: " + alarm, "no alarm"));
            }
        } else if (state instanceof Down down) {
            problems.add(fault(
                            node,
                            DAEMON,
                            "down: " + down.why(),
                            "running",
                            Repair.start(target, NodeFacts.RABBITMQ_SERVICE))
                    .withMayPass(answers.hasUptimeBelow(target, ServiceProblems.BOOT)));
        } else if (state instanceof BrokerStopped stopped) {
            String text = "up without its broker: " + stopped.why();
            problems.add(fault(node, DAEMON, text, "running", Repair.restart(target, NodeFacts.RABBITMQ_SERVICE))
                    .withMayPass(answers.hasUptimeBelow(target, BrokerStart.BROKER_BOOT)));
        } else if (state instanceof NotAllowed notAllowed) {
            problems.add(unknown(node, ProblemSubject.RABBITMQ, "not known: " + notAllowed.why(), "an answer"));
        }
    }

    /** Reports masters outside the common cluster. */
    private void checkClusterSize(int masters) {
        views.forEach((target, view) -> {
            Set<String> members = new TreeSet<>(view.nodes());
            if (members.size() < masters) {
                String state = "in a cluster of %d: %s".formatted(members.size(), String.join(", ", members));
                String expected = "in one cluster with all " + masters + " masters";
                problems.add(fault(target.node(), ProblemSubject.RABBITMQ, state, expected));
            }
        });
    }

    /** Reports the members that other brokers do not list as running, unless the member has reported its own state. */
    private void checkMissedMembers() {
        witnessesByMember(Answering::missed).forEach((member, witnesses) -> {
            if (target(member).flatMap(answers::rabbitState).isEmpty()) {
                problems.add(fault(nodeName(member), DAEMON, "not seen by " + String.join(", ", witnesses), "running"));
            }
        });
    }

    private void checkSilentMembers() {
        witnessesByMember(Answering::silent).forEach((member, witnesses) -> {
            String state = "without a listener, though " + String.join(", ", witnesses) + " still list it as running";
            problems.add(fault(nodeName(member), DAEMON, state, "running").withMayPass(true));
        });
    }

    /** Returns for each member the nodes that have it in this part of their view. */
    private Map<String, Set<String>> witnessesByMember(Function<Answering, Set<String>> part) {
        Map<String, Set<String>> witnesses = new TreeMap<>();
        views.forEach((target, view) -> {
            for (String member : part.apply(view)) {
                witnesses.computeIfAbsent(member, any -> new TreeSet<>()).add(target.node());
            }
        });
        return witnesses;
    }

    private Optional<Target> target(String member) {
        String host = member.substring(member.indexOf('@') + 1);
        return OpenVStorage.targets(answers.cluster()).stream()
                .filter(target -> answers.hasHostName(target, host))
                .findFirst();
    }

    private String nodeName(String member) {
        return target(member).map(Target::node).orElse(member);
    }

    /**
     * Reports partitions. The remedy is to restart the brokers outside the trusted side. It runs automatically only if
     * one side has more than half of all members; that side is then trusted.
     */
    private void checkPartitions() {
        List<Set<String>> sides = sides();
        if (views.values().stream().noneMatch(Answering::partitioned)) {
            checkViewsAgree();
        } else if (sides.size() > 1) {
            String listing = sides.stream().map(side -> String.join(", ", side)).collect(Collectors.joining(" | "));
            problems.add(splitCluster("partitioned: " + listing).withRepairs(remedy(sides)));
        } else {
            Map<String, Set<String>> partitions = new TreeMap<>();
            views.values().forEach(view -> partitions.putAll(view.partitions()));
            problems.add(splitCluster("reporting a partition: " + partitions));
        }
    }

    private Problem splitCluster(String state) {
        return fault(answers.cluster().name(), ProblemSubject.RABBITMQ, state, "one cluster without partitions");
    }

    private List<Repair> remedy(List<Set<String>> sides) {
        Set<String> members = new TreeSet<>();
        views.values().forEach(view -> members.addAll(view.nodes()));
        Optional<Set<String>> trusted = sides.stream()
                .filter(side -> new Quorum(members.size(), side.size()).holds())
                .findFirst();
        if (trusted.isEmpty()) {
            return List.of();
        }
        return answeringMembers.entrySet().stream()
                .filter(member -> !trusted.get().contains(member.getKey()))
                .map(member -> Repair.restart(member.getValue(), NodeFacts.RABBITMQ_SERVICE))
                .toList();
    }

    /** Reports differing views as temporary. Without a partition, they differ because they were read moments apart. */
    private void checkViewsAgree() {
        List<String> doubts = new ArrayList<>();
        for (String member : answeringMembers.keySet()) {
            for (String other : answeringMembers.keySet()) {
                if (!seesRunning(member, other)) {
                    doubts.add(member + " cannot see " + other);
                }
            }
        }
        if (!doubts.isEmpty()) {
            String state = "inconsistent: " + String.join(", ", doubts);
            problems.add(splitCluster(state).withMayPass(true));
        }
    }

    /** Groups the members that answered. Two members are on the same side if each lists the other as running. */
    private List<Set<String>> sides() {
        List<Set<String>> sides = new ArrayList<>();
        List<String> unplaced = new ArrayList<>(answeringMembers.keySet());
        while (!unplaced.isEmpty()) {
            List<String> side = new ArrayList<>(List.of(unplaced.remove(0)));
            for (int i = 0; i < side.size(); i++) { // the side grows while its members bring in others
                String member = side.get(i);
                unplaced.stream()
                        .filter(other -> seesRunning(member, other) && seesRunning(other, member))
                        .forEach(side::add);
                unplaced.removeAll(side);
            }
            sides.add(new TreeSet<>(side));
        }
        return sides;
    }

    private boolean seesRunning(String member, String other) {
        Answering view = views.get(answeringMembers.get(member));
        return view != null && view.running().contains(other);
    }
}
