package io.quiesce.stacks.openvstorage.node;

import static io.quiesce.stacks.openvstorage.node.RabbitMq.WHAT;

import io.quiesce.core.command.UnreadableOutputException;
import io.quiesce.stacks.openvstorage.node.RabbitState.BrokerStopped;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the Erlang term that {@code rabbitmqctl cluster_status} prints from 3.2 to 3.7. */
final class RabbitTermDialect {

    private RabbitTermDialect() {}

    static RabbitState parse(String text) {
        String term = inBrackets(text.replaceAll("[\\s']", ""), 0);
        Set<String> nodes = nodeNames(requiredValue(term, "nodes", text));
        if (!term.contains("{running_nodes,")) {
            return new BrokerStopped("the answer has no running_nodes: the broker is stopped or still booting");
        }
        Set<String> running = nodeNames(requiredValue(term, "running_nodes", text));
        Map<String, Set<String>> partitions = new TreeMap<>();
        pairs(requiredValue(term, "partitions", text)).forEach((node, peers) -> partitions.put(node, nodeNames(peers)));
        return RabbitMq.checkedView(nodes, running, withoutListener(term, running), partitions, alarms(term));
    }

    private static Set<String> withoutListener(String term, Set<String> running) {
        Optional<Map<String, String>> listeners = value(term, "listeners").map(RabbitTermDialect::pairs);
        if (listeners.isEmpty()) {
            return Set.of();
        }
        return running.stream()
                .filter(node -> listeners.get().getOrDefault(node, "").isEmpty())
                .collect(Collectors.toSet());
    }

    private static List<String> alarms(String term) {
        List<String> alarms = new ArrayList<>();
        pairs(value(term, "alarms").orElse("")).forEach((node, alarm) -> {
            if (!alarm.isEmpty() && !RabbitMq.isNodeDown(alarm)) {
                alarms.add(node + ": " + alarm);
            }
        });
        return alarms;
    }

    /** Returns every atom but the keys, so that a name that is not understood is refused instead of skipped. */
    private static Set<String> nodeNames(String text) {
        return Stream.of(text.replaceAll("\\{\\w+,", "").split("[\\[\\]{},]", -1))
                .filter(name -> !name.isEmpty())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static String requiredValue(String term, String key, String asPrinted) {
        return value(term, key).orElseThrow(() -> new UnreadableOutputException(WHAT, asPrinted, "{" + key + ",[…]}"));
    }

    /** Returns the text between the brackets of {@code {key,[…]}}. */
    private static Optional<String> value(String term, String key) {
        int at = term.indexOf("{" + key + ",[");
        return at < 0 ? Optional.empty() : Optional.of(inBrackets(term, at + key.length() + 2));
    }

    private static String inBrackets(String term, int open) {
        int depth = 0;
        for (int i = open; i < term.length(); i++) {
            if (term.charAt(i) == '[') {
                depth++;
            } else if (term.charAt(i) == ']' && --depth == 0) {
                return term.substring(open + 1, i);
            }
        }
        throw new UnreadableOutputException(WHAT, term, "balanced brackets");
    }

    /** Reads {@code {a,[…]},{b,[…]}}. */
    private static Map<String, String> pairs(String text) {
        Map<String, String> pairs = new TreeMap<>();
        int at = 0;
        while (at < text.length()) {
            int comma = text.indexOf(",[", at);
            if (text.charAt(at) != '{' || comma < 0) {
                throw new UnreadableOutputException(WHAT, text, "pairs of a node and a list");
            }
            String value = inBrackets(text, comma + 1);
            pairs.put(text.substring(at + 1, comma), value);
            at = comma + ",[".length() + value.length() + "]}".length();
            if (text.startsWith(",", at)) {
                at++;
            }
        }
        return pairs;
    }
}
