package io.quiesce.lab;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quiesce.lab.state.Journal;
import io.quiesce.lab.state.StateFile;
import java.util.List;

/** Builds the JSON views of the lab from its state files. */
final class LabView {

    private LabView() {}

    /** A cluster with its nodes, their power and their faults. */
    static ObjectNode cluster(LabCluster cluster) {
        ObjectNode view = named(cluster);
        ArrayNode nodes = view.putArray("nodes");
        cluster.nodes().forEach(node -> nodes.add(node(node)));
        return view;
    }

    private static ObjectNode named(LabCluster cluster) {
        return StateFile.object().put("name", cluster.name()).put("stack", cluster.stack());
    }

    private static ObjectNode node(LabNode node) {
        ObjectNode view = StateFile.object();
        view.put("name", node.name());
        view.put("role", node.role());
        view.put("port", node.port());
        view.put("power", node.power());
        view.put("changing", node.isChanging());
        view.putObject("controller")
                .put("port", node.bmcPort())
                .put("answers", node.bmcAnswers())
                .put("power", node.powerState().redfish());
        view.set("faults", node.faults().all());
        return view;
    }

    /** Returns the changes that really took place on the nodes of a cluster, node by node. */
    static ArrayNode effects(LabCluster cluster) {
        ArrayNode all = StateFile.JSON.createArrayNode();
        for (LabNode node : cluster.nodes()) {
            node.effects().forEach(effect -> all.add(effect.put("node", node.name())));
        }
        return all;
    }

    /** Like {@link #cluster}, plus each node's last command, VMs, volumes, VxVM membership and services. */
    static ObjectNode details(LabCluster cluster) {
        ObjectNode view = named(cluster);
        JsonNode volumes = StateFile.readAny(cluster.directory().resolve("state/volumes.json"));
        JsonNode members = StateFile.readAny(cluster.directory().resolve("state/vxvm.json"));
        JsonNode hosts = StateFile.readAny(cluster.directory().resolve("state/hosts.json"));
        ArrayNode nodes = view.putArray("nodes");
        for (LabNode node : cluster.nodes()) {
            ObjectNode each = nodes.addObject().setAll(node(node));
            addVirtualMachines(each.putArray("vms"), node);
            ArrayNode owned = each.putArray("volumes");
            for (JsonNode volume : volumes) {
                if (volume.path("owner").asText().equals(node.name())) {
                    owned.add(volume(volume));
                }
            }
            if (members.has("nodes")) {
                each.set("member", member(members, node.name()));
            }
            if (hosts.has("units")) {
                addServices(each.putArray("services"), hosts.path("units").path(node.name()));
            }
            putCommands(each, node.journal().entries());
        }
        return view;
    }

    private static void addVirtualMachines(ArrayNode machines, LabNode node) {
        for (JsonNode machine : StateFile.readAny(node.directory().resolve("vms.json"))) {
            machines.addObject()
                    .put("name", machine.path("name").asText())
                    .put("state", machine.path("state").asText());
        }
    }

    private static void addServices(ArrayNode services, JsonNode units) {
        for (var unit : units.properties()) {
            services.add(unit.getKey() + " " + unit.getValue().path("state").asText());
        }
    }

    private static void putCommands(ObjectNode view, List<Journal.Entry> journal) {
        view.put("commands", journal.size());
        if (!journal.isEmpty()) {
            view.putPOJO("last", journal.getLast());
        }
    }

    /** Returns a node's VxVM membership, with its mounts, online resources and programs. */
    private static ObjectNode member(JsonNode cluster, String node) {
        JsonNode known = cluster.path("nodes").path(node);
        ObjectNode view = StateFile.object();
        view.put("state", known.path("cvm").asText());
        view.put("master", cluster.path("master").asText().equals(node));
        view.put("leaving", known.path("leave").isObject());
        ArrayNode mounts = view.putArray("mounts");
        for (JsonNode mount : cluster.path("mounts")) {
            if (mount.path("node").asText().equals(node)) {
                mounts.add(mount.path("mount").asText());
            }
        }
        ArrayNode online = view.putArray("online");
        cluster.path("resources").fields().forEachRemaining(resource -> {
            if (resource.getValue().path(node).path("state").asText().equals("ONLINE")) {
                online.add(resource.getKey());
            }
        });
        ArrayNode programs = view.putArray("programs");
        for (JsonNode process : cluster.path("processes")) {
            if (process.path("node").asText().equals(node)) {
                programs.add(process.path("command").asText());
            }
        }
        return view;
    }

    private static ObjectNode volume(JsonNode volume) {
        int onTheWay = 0;
        for (JsonNode snapshot : volume.path("snapshots")) {
            onTheWay += snapshot.path("inBackend").asBoolean() ? 0 : 1;
        }
        return StateFile.object()
                .put("name", volume.path("devicename").asText().replaceFirst("^/", ""))
                .put("vpool", volume.path("vpool").asText())
                .put("type", volume.path("type").asText())
                .put("pendingBytes", volume.path("pendingBytes").asLong())
                .put("snapshots", volume.path("snapshots").size())
                .put("onTheWay", onTheWay);
    }
}
