package io.quiesce.scenario;

import io.quiesce.inventory.Node;
import io.quiesce.inventory.yaml.InventoryFile;
import io.quiesce.support.Stacks;
import io.quiesce.support.wire.Wire;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Simulates additional nodes. Each is a node of {@code ovs-lab} behind its own wire, on a different port. */
public final class FurtherNodes implements AutoCloseable {

    private final Path near;
    private final Path nearKeys;
    private final List<Node> real;
    private final List<String> known;
    private final List<String> keys;
    private final List<Wire> wires = new ArrayList<>();

    public FurtherNodes(Path lab) throws IOException {
        near = lab.resolve("inventory.yml");
        nearKeys = lab.resolve("known_hosts");
        real = List.copyOf(InventoryFile.read(near, Stacks.KNOWN)
                .cluster(LabHosts.CLUSTER)
                .orElseThrow()
                .nodes());
        known = Files.readAllLines(nearKeys);
        keys = new ArrayList<>(known);
    }

    /** Adds a node and returns its port. */
    public int add() throws IOException {
        Node node = real.get(wires.size() % real.size());
        Wire wire = new Wire(node.port());
        wires.add(wire);
        known.stream()
                .filter(line -> line.contains("]:" + node.port() + " "))
                .map(line -> line.replace("]:" + node.port() + " ", "]:" + wire.port() + " "))
                .forEach(keys::add);
        return wire.port();
    }

    public List<Wire> wires() {
        return List.copyOf(wires);
    }

    /** Writes an inventory of the lab's clusters and of further ones into a folder. */
    public Path writeInventory(Path folder, String clusters) throws IOException {
        Path farKeys = Files.write(folder.resolve("known_hosts"), keys);
        return Files.writeString(
                folder.resolve("inventory.yml"),
                Files.readString(near).replace(nearKeys.toString(), farKeys.toString()) + clusters);
    }

    @Override
    public void close() throws IOException {
        for (Wire wire : wires) {
            wire.close();
        }
    }
}
