package io.quiesce.web.live;

import io.quiesce.core.command.NodePresence;
import io.quiesce.core.facts.Naming;
import io.quiesce.record.transcript.SeenNodes;
import io.quiesce.run.lock.NodeReboot;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes the recorded state of nodes in sentences. Contacts no host. Pure. */
final class NodeWords {

    private static final int MAX_NAMED = 6;

    private NodeWords() {}

    /** Such as {@code db-1 has rebooted.} Empty for a run that reboots nothing. */
    static String reboots(List<NodeReboot> reboots) {
        return reboots.stream()
                .collect(Collectors.groupingBy(
                        NodeReboot::state, TreeMap::new, Collectors.mapping(NodeReboot::node, Collectors.toList())))
                .entrySet()
                .stream()
                .map(same -> switch (same.getKey()) {
                    case PLANNED -> sentence(same.getValue(), "has", "have", "not been rebooted");
                    case REQUESTED ->
                        sentence(
                                same.getValue(),
                                "has",
                                "have",
                                "no confirmed reboot, but may have received the reboot command");
                    case ACCEPTED ->
                        sentence(
                                same.getValue(),
                                "has",
                                "have",
                                "accepted the reboot command. The reboot is not confirmed yet, and may still happen");
                    case REBOOTED -> sentence(same.getValue(), "has", "have", "rebooted");
                    case NOT_NEEDED -> sentence(same.getValue(), "needs", "need", "no reboot");
                })
                .collect(Collectors.joining(" "));
    }

    /** Such as {@code db-1 is off. db-2 was on at the last check.} */
    static String presence(List<SeenNodes.LastSighting> nodes) {
        Function<NodePresence, List<String>> those = presence -> nodes.stream()
                .filter(node -> node.presence() == presence)
                .map(node -> node.target().node())
                .toList();
        List<String> on = those.apply(NodePresence.UP);
        return Stream.of(
                        sentence(those.apply(NodePresence.DOWN), "is", "are", "off"),
                        sentence(those.apply(NodePresence.UNKNOWN), "does", "do", "not answer"),
                        sentence(on, "was", "were", "on at the last check"))
                .filter(sentence -> !sentence.isEmpty())
                .collect(Collectors.joining(" "));
    }

    private static String sentence(List<String> all, String ofOne, String ofMany, String rest) {
        List<String> nodes = all.stream().distinct().toList();
        return nodes.isEmpty()
                ? ""
                : "%s %s %s."
                        .formatted(Naming.firstFew(nodes, MAX_NAMED), Naming.verb(nodes.size(), ofOne, ofMany), rest);
    }
}
