package io.quiesce.lab;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quiesce.lab.bmc.LabBmcAccess;
import io.quiesce.lab.state.KeyFiles;
import io.quiesce.lab.state.LabException;
import io.quiesce.lab.state.StateFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Writes the files for an engine: the inventory of nodes and BMCs, and the trusted host keys. */
final class LabInventoryFiles {

    private static final List<List<String>> SITE_TIERS =
            List.of(List.of("hosts-lab"), List.of("ceph-lab", "ovs-lab", "vx-lab"));

    private LabInventoryFiles() {}

    static void write(Path directory, List<LabCluster> clusters, LabBmcAccess access) {
        try {
            Files.writeString(directory.resolve("known_hosts"), knownHosts(clusters));
            Files.writeString(directory.resolve("inventory.yml"), inventory(directory, clusters, access));
        } catch (IOException e) {
            throw new LabException("cannot write the inventory of the lab to " + directory, e);
        }
    }

    private static String knownHosts(List<LabCluster> clusters) {
        StringBuilder lines = new StringBuilder();
        for (LabCluster cluster : clusters) {
            for (LabNode node : cluster.nodes()) {
                String key = KeyFiles.line(node.trueHostKey().getPublic());
                lines.append("[127.0.0.1]:%d %s %s\n".formatted(node.port(), key, node.fullName()));
            }
        }
        return lines.toString();
    }

    private static String inventory(Path directory, List<LabCluster> clusters, LabBmcAccess access) {
        StringBuilder yaml = new StringBuilder("# The simulated clusters of the lab; written anew at each start.\n");
        yaml.append("quiesce:\n  ssh: { user: root, identity: %s, known-hosts: %s, connect-timeout: 5s }\n"
                .formatted(quoted(directory.resolve("identity")), quoted(directory.resolve("known_hosts"))));
        appendSite(yaml, clusters);
        yaml.append("  clusters:\n");
        for (LabCluster cluster : clusters) {
            ObjectNode description = cluster.description();
            yaml.append("    - name: %s\n      stack: %s\n      nodes:\n".formatted(cluster.name(), cluster.stack()));
            for (LabNode node : cluster.nodes()) {
                JsonNode described = described(description, node);
                yaml.append(nodeEntry(node, roles(described, node), access).indent(8));
                appendMap(yaml, "          facts", described.path("facts"));
            }
            appendMap(yaml, "      reboot", description.path("reboot"));
            appendVpools(yaml, description.path("vpools"));
            appendApplications(yaml, description.path("applications"));
            appendSchedule(yaml, cluster);
        }
        return yaml.toString();
    }

    /** The site's readiness check runs only on the hour, since the clusters' own checks keep a fresh lab busy. */
    private static void appendSite(StringBuilder yaml, List<LabCluster> clusters) {
        List<String> names = clusters.stream().map(LabCluster::name).toList();
        if (SITE_TIERS.stream().allMatch(names::containsAll)) {
            yaml.append("""
                    sites:
                      - name: site-lab
                        tiers: %s
                        battery: 15m
                        schedule: { readiness: [{ runbook: site-shutdown, cron: "0 * * * *" }] }
                    """.formatted(SITE_TIERS).indent(2));
        }
    }

    private static String nodeEntry(LabNode node, List<String> roles, LabBmcAccess access) {
        return """
                - name: %s
                  address: 127.0.0.1
                  port: %d
                  roles: [%s]
                  power:
                    redfish: { url: %s, user: %s, password-file: %s, certificate: %s }
                """.formatted(
                        node.name(),
                        node.port(),
                        String.join(", ", roles),
                        quoted("https://127.0.0.1:" + node.bmcPort()),
                        LabBmcAccess.USER,
                        quoted(access.passwordFile()),
                        quoted(access.certificate()));
    }

    /** Each command costs the lab a real shell, so the intervals are long. */
    private static void appendSchedule(StringBuilder yaml, LabCluster cluster) {
        String runbook = cluster.stack().equals("vxvm")
                ? "vxvm-clean-leave, node: " + cluster.nodes().get(0).name()
                : cluster.stack() + "-shutdown";
        yaml.append("      schedule: { state: 10m, readiness: [{ runbook: %s, every: 1h }] }\n".formatted(runbook));
    }

    private static void appendVpools(StringBuilder yaml, JsonNode vpools) {
        if (!vpools.isEmpty()) {
            yaml.append("      vpools:\n");
            for (JsonNode vpool : vpools) {
                yaml.append("        - { name: %s, mount: %s, config: %s }\n"
                        .formatted(
                                vpool.path("name").asText(),
                                quoted(vpool.path("mount").asText()),
                                quoted(vpool.path("config").asText())));
            }
        }
    }

    private static void appendApplications(StringBuilder yaml, JsonNode applications) {
        if (!applications.isEmpty()) {
            yaml.append("      applications:\n");
            for (JsonNode application : applications) {
                yaml.append("        - { name: %s, running: %s, halt: %s, start: %s%s }\n"
                        .formatted(
                                application.path("name").asText(),
                                quoted(line(application, "running", "status")),
                                quoted(line(application, "halt", "stop")),
                                quoted(line(application, "start", "start")),
                                application.has("mayRunOn") ? ", nodes: " + application.get("mayRunOn") : ""));
            }
        }
    }

    /** Returns the named command line of the definition. Defaults to the control program followed by the action. */
    private static String line(JsonNode application, String name, String action) {
        return application.path(name).asText(application.path("control").asText() + " " + action);
    }

    /** A map in JSON is valid YAML. */
    private static void appendMap(StringBuilder yaml, String indentedKey, JsonNode map) {
        if (!map.isEmpty()) {
            yaml.append("%s: %s\n".formatted(indentedKey, map));
        }
    }

    private static JsonNode described(ObjectNode description, LabNode node) {
        for (JsonNode described : description.path("nodes")) {
            if (described.path("name").asText().equals(node.name())) {
                return described;
            }
        }
        return StateFile.object();
    }

    private static List<String> roles(JsonNode described, LabNode node) {
        List<String> roles = new ArrayList<>();
        described.path("roles").forEach(role -> roles.add(role.asText()));
        return roles.isEmpty() ? List.of(node.role()) : roles;
    }

    private static String quoted(Object text) {
        return "\"" + text.toString().replace("\\", "\\\\").replace("\"", "\\\"") + "\"";
    }
}
