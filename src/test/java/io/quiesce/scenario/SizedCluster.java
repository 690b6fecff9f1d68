package io.quiesce.scenario;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;

/**
 * A simulated cluster of Open vStorage of any size: three masters, two backend nodes and the rest extras. Each fourth
 * volume has something left to flush.
 */
public record SizedCluster(String name, int nodes, int machines, int volumes) {

    private static final String GUID = "6f0a1c9e-2b7d-4e58-8c31-94d5a7e0b2f6";

    private static final int MASTERS = 3;
    private static final int BACKENDS = 2;

    /** A jar that lets a lab simulate these clusters too, when it lies on the class path. */
    public static Path jar(Path directory, List<SizedCluster> clusters) throws IOException {
        Path jar = directory.resolve("clusters.jar");
        try (OutputStream file = Files.newOutputStream(jar);
                JarOutputStream out = new JarOutputStream(file)) {
            // a class path search finds a folder only if it has its own entry
            out.putNextEntry(new JarEntry("lab/"));
            out.putNextEntry(new JarEntry("lab/clusters/"));
            for (SizedCluster cluster : clusters) {
                out.putNextEntry(new JarEntry("lab/clusters/" + cluster.name() + ".json"));
                out.write(new ObjectMapper().writeValueAsBytes(cluster.definition()));
            }
        }
        return jar;
    }

    private Map<String, Object> definition() {
        Map<String, Object> definition = new LinkedHashMap<>();
        definition.put("name", name);
        definition.put("stack", "open-vstorage");
        definition.put("backends", List.of("be1"));
        definition.put(
                "vpools",
                List.of(
                        Map.of(
                                "name",
                                "vpool1",
                                "guid",
                                GUID,
                                "mount",
                                "/mnt/vpool1",
                                "config",
                                "arakoon://config/ovs/vpools/" + GUID
                                        + "/hosts/{storagedriver}/config?ini=%2Fopt%2FOpenvStorage%2Fconfig%2Farakoon_cacc.ini")));
        List<Map<String, Object>> all = new ArrayList<>();
        for (int number = 0; number < nodes; number++) {
            all.add(node(number));
        }
        definition.put("nodes", all);
        List<Map<String, Object>> owned = new ArrayList<>();
        List<Map<String, Object>> running = new ArrayList<>();
        for (int number = 0; number < volumes; number++) {
            owned.add(volume(number));
            if (number < machines) {
                running.add(machine(number));
            }
        }
        definition.put("virtualMachines", running);
        definition.put("volumes", owned);
        return definition;
    }

    private String node(int number, String role) {
        return "%s-%s%d".formatted(name, role.charAt(0), number);
    }

    private String owner(int volume) {
        int number = volume % (nodes - BACKENDS);
        return node(number, number < MASTERS ? "master" : "extra");
    }

    private Map<String, Object> node(int number) {
        String role = number < MASTERS ? "master" : number < nodes - BACKENDS ? "extra" : "backend";
        // era B: before it each node is asked about every volume, one after the other
        Map<String, Object> node = new LinkedHashMap<>(Map.of(
                "name",
                node(number, role),
                "role",
                role,
                "machineId",
                "%s%014d".formatted(name.substring(0, 2), number),
                "era",
                "B",
                "init",
                "systemd",
                "shutdownTailSeconds",
                2));
        if (role.equals("backend")) {
            node.put("asds", List.of("%sasd%02d".formatted(name.substring(0, 2), number)));
        } else {
            node.put("vpools", List.of("vpool1"));
            node.put("uploadMiBPerSecond", 32);
        }
        return node;
    }

    private static String disk(int volume) {
        return "disk%04d".formatted(volume);
    }

    private Map<String, Object> volume(int number) {
        return Map.of(
                "name",
                disk(number),
                "vpool",
                "vpool1",
                "owner",
                owner(number),
                "type",
                "BASE",
                "sizeGiB",
                20,
                "storedMiB",
                1000,
                "pendingMiB",
                number % 4 == 0 ? 32 : 0);
    }

    private Map<String, Object> machine(int number) {
        return Map.of(
                "name",
                "machine%04d".formatted(number),
                "node",
                owner(number),
                "autostart",
                true,
                "state",
                "running",
                "shutdownSeconds",
                3,
                "memoryKiB",
                1048576,
                "vcpus",
                1,
                "disks",
                List.of(disk(number)));
    }
}
