package io.quiesce.stacks.openvstorage.node;

import static io.quiesce.stacks.openvstorage.node.RabbitMq.WHAT;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.core.basics.Json;
import io.quiesce.core.command.UnreadableOutputException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Reads the JSON that {@code rabbitmqctl cluster_status} can print since 3.7. */
final class RabbitJsonDialect {

    private RabbitJsonDialect() {}

    static RabbitState parse(String text) {
        JsonNode status =
                Json.parse(text).orElseThrow(() -> new UnreadableOutputException(WHAT, text, "one JSON object"));
        if (!status.has("running_nodes") || (!status.has("disk_nodes") && !status.has("nodes"))) {
            throw new UnreadableOutputException(WHAT, text, "JSON with running_nodes, and with disk_nodes or nodes");
        }
        JsonNode split = status.path("partitions");
        if (!split.isObject() && !(split.isArray() && split.isEmpty())) {
            throw new UnreadableOutputException(WHAT, text, "JSON with the partitions of each node");
        }
        Set<String> nodes = names(status.path("disk_nodes"));
        nodes.addAll(names(status.path("ram_nodes")));
        // 3.7 has the members in one object, by their kind
        status.path("nodes").forEach(kind -> nodes.addAll(names(kind)));
        Set<String> running = running(status.path("running_nodes"), nodes);
        Set<String> silent = new TreeSet<>(running);
        silent.removeIf(node -> !isSilent(status, node));
        Map<String, Set<String>> partitions = new TreeMap<>();
        split.properties().forEach(node -> partitions.put(node.getKey(), names(node.getValue())));
        return RabbitMq.checkedView(nodes, running, silent, partitions, alarms(status.path("alarms")));
    }

    private static boolean isSilent(JsonNode status, String node) {
        JsonNode listeners = status.path("listeners").path(node);
        JsonNode version = status.path("versions").path(node).path("rabbitmq_version");
        return (status.has("listeners") && listeners.isEmpty())
                || (status.has("versions") && version.asText().isEmpty());
    }

    /** Reads an object with the alarms of each node, or one list of all. */
    private static List<String> alarms(JsonNode value) {
        List<String> alarms = new ArrayList<>();
        if (value.isObject()) {
            for (Map.Entry<String, JsonNode> node : value.properties()) {
                JsonNode ofNode = node.getValue();
                if (!ofNode.isEmpty() && !RabbitMq.isNodeDown(ofNode.toString())) {
                    alarms.add(node.getKey() + ": " + ofNode);
                }
            }
        } else {
            value.forEach(alarm -> alarms.add(alarm.isTextual() ? alarm.asText() : alarm.toString()));
        }
        return alarms;
    }

    /** RabbitMQ 4.1.0 to 4.1.3 join the names without a separator. The known member names are used to split them. */
    private static Set<String> running(JsonNode value, Set<String> nodes) {
        if (!value.isTextual()) {
            return names(value);
        }
        Set<String> running = new TreeSet<>();
        String rest = value.asText();
        while (!rest.isEmpty()) {
            String next = nodes.stream()
                    .filter(rest::startsWith)
                    .max(Comparator.comparingInt(String::length))
                    .orElseThrow(() -> new UnreadableOutputException(WHAT, value.asText(), "a list of member names"));
            running.add(next);
            rest = rest.substring(next.length());
        }
        return running;
    }

    private static Set<String> names(JsonNode list) {
        Set<String> names = new TreeSet<>();
        list.forEach(name -> names.add(name.asText()));
        return names;
    }
}
