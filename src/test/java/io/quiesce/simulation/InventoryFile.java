package io.quiesce.simulation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quiesce.story.scripted.ScriptedCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.yaml.snakeyaml.Yaml;

/** A copy of the stories' inventory, adapted to the cluster of a case. */
final class InventoryFile {

    private static final Path ORIGINAL = Path.of("src/test/resources/story/inventory.yml");
    private static final ObjectMapper TREES = new ObjectMapper();
    private static final String NEW_CLUSTER =
            "{ name: %s, reboot: { patch: install-updates, needed: needs-reboot }, nodes: [] }";
    private static final String NEW_APPLICATION =
            "{ name: %1$s, running: %1$s status, halt: %1$s stop, start: %1$s start }";
    private static final String NEW_NODE = """
            name: %1$s
            address: 127.0.0.1
            port: 1015%2$d
            power: { redfish: { url: "https://127.0.0.1:1025%2$d", user: admin, password-file: no-password } }
            """;

    final Path path = Path.of("target/simulation/inventory-%d.yml"
            .formatted(ProcessHandle.current().pid()));

    private final ObjectNode original;
    private String text = "";

    InventoryFile() {
        try {
            original = parse(Files.readString(ORIGINAL));
            Files.createDirectories(path.getParent());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        write(original);
        path.toFile().deleteOnExit();
    }

    /**
     * @param renamed the node that gets another name; empty for none
     * @return whether the file has changed
     */
    boolean save(Model model, Shape shape, String renamed) {
        ObjectNode inventory = original.deepCopy();
        for (ScriptedCluster hosts : model.clusters()) {
            ObjectNode cluster = entry(inventory.withArray("/quiesce/clusters"), hosts.name(), NEW_CLUSTER);
            for (String name : hosts.nodes()) {
                ObjectNode node = entry(cluster.withArray("/nodes"), name, NEW_NODE);
                if (shape.has(Shape.Trait.BATCHES) && !node.has("facts")) {
                    node.putObject("facts")
                            .put(
                                    "rack",
                                    "r"
                                            + hosts.nodes().indexOf(name)
                                                    % (hosts.nodes().size() - 1));
                }
                model.roleOf(name).ifPresent(role -> node.putArray("roles").add(role));
                node.put("name", name.equals(renamed) ? name + "-new" : name);
            }
            if (model instanceof ScriptsModel scripts) {
                cluster.put("stack", scripts.stack);
            } else {
                cluster.withObject("/reboot").put("patch", "auto");
            }
            if (model instanceof VeritasModel veritas && veritas.hasCollector()) {
                entry(cluster.withArray("/applications"), HoldersModel.COLLECTOR, NEW_APPLICATION);
            }
            if (shape.has(Shape.Trait.HOOKS)) {
                cluster.withObject("/reboot").put("before", "depool").put("after", "repool");
            }
            if (shape.has(Shape.Trait.PEER_HEALTH)) {
                cluster.withObject("/reboot").put("health", World.COUNT_MEMBERS);
            }
        }
        return write(inventory);
    }

    /** Finds the entry with this name, or adds it from the template. */
    private static ObjectNode entry(ArrayNode list, String name, String template) {
        for (JsonNode entry : list) {
            if (entry.path("name").asText().equals(name)) {
                return (ObjectNode) entry;
            }
        }
        ObjectNode added = parse(template.formatted(name, list.size()));
        list.add(added);
        return added;
    }

    private static ObjectNode parse(String yaml) {
        return TREES.valueToTree(new Yaml().load(yaml));
    }

    private boolean write(JsonNode inventory) {
        String before = text;
        text = inventory.toPrettyString();
        try {
            Files.writeString(path, text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return !text.equals(before);
    }
}
