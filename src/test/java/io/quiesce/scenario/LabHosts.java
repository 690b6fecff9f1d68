package io.quiesce.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The lab's own view of its hosts: the commands received, their effects and the power states. */
public final class LabHosts {

    public static final String CLUSTER = "ovs-lab";

    // digest of the run, digest of the piece of work, node, what is done
    private static final Pattern COMMAND_ID =
            Pattern.compile("\\b[0-9a-f]{10}\\.[0-9a-f]{8}\\.[a-z]+-[a-z0-9]+\\.[A-Za-z0-9._-]+");

    private final Desk anonymous;
    private final String cluster;

    public LabHosts(int port) {
        this(port, CLUSTER);
    }

    public LabHosts(int port, String cluster) {
        this(new Desk(port, ""), cluster);
    }

    private LabHosts(Desk anonymous, String cluster) {
        this.anonymous = anonymous;
        this.cluster = cluster;
    }

    /** Returns the hosts of another cluster of the same lab. */
    public LabHosts of(String otherCluster) {
        return new LabHosts(anonymous, otherCluster);
    }

    /** Something that really changed on a node. */
    public record Effect(Instant time, String node, String effect, String object) {}

    public void reset() {
        requireOk(anonymous.post("/lab/clusters/" + cluster + "/reset", Map.of()));
    }

    public void fault(String node, String fault, Map<String, Object> parameters) {
        requireOk(anonymous.put("/lab/clusters/" + cluster + "/nodes/" + node + "/faults/" + fault, parameters));
    }

    public void fix(String node, String fault) {
        requireOk(anonymous.delete("/lab/clusters/" + cluster + "/nodes/" + node + "/faults/" + fault));
    }

    /** Pulls the plug of a node, or presses its button. */
    public void power(String node, String state) {
        requireOk(anonymous.post("/lab/clusters/" + cluster + "/nodes/" + node + "/power", Map.of("power", state)));
    }

    Map<String, String> power() {
        Map<String, String> power = new TreeMap<>();
        for (JsonNode one : requireOk(anonymous.get("/lab/clusters")).body()) {
            if (one.path("name").asText().equals(cluster)) {
                one.path("nodes")
                        .forEach(node -> power.put(
                                node.path("name").asText(), node.path("power").asText()));
            }
        }
        return power;
    }

    public List<String> off() {
        return power().entrySet().stream()
                .filter(node -> node.getValue().equals("off"))
                .map(Map.Entry::getKey)
                .toList();
    }

    public List<String> nodes() {
        return List.copyOf(power().keySet());
    }

    /** The systemd services of all nodes. Each entry reads like "ceph-osd@3 running". */
    public List<String> services() {
        List<String> services = new ArrayList<>();
        requireOk(anonymous.get("/lab/clusters/" + cluster))
                .body()
                .findValues("services")
                .forEach(own -> own.forEach(service -> services.add(service.asText())));
        return services;
    }

    /** Every command line a node was sent. */
    public List<String> journal(String node) {
        List<String> lines = new ArrayList<>();
        requireOk(anonymous.get("/lab/clusters/" + cluster + "/nodes/" + node + "/journal"))
                .body()
                .forEach(entry -> lines.add(entry.path("command").asText()));
        return lines;
    }

    /** The nodes whose BMCs were told to cut the power. */
    public List<String> cutOff() {
        return nodes().stream()
                .filter(node -> requireOk(anonymous.get("/lab/clusters/" + cluster + "/nodes/" + node + "/controller"))
                        .body()
                        .toString()
                        .contains("ForceOff"))
                .toList();
    }

    /** The ids of all commands that any node was sent. */
    public Set<String> commandIds() {
        Set<String> ids = new TreeSet<>();
        for (String node : nodes()) {
            for (String line : journal(node)) {
                COMMAND_ID.matcher(line).results().map(MatchResult::group).forEach(ids::add);
            }
        }
        return ids;
    }

    /** Returns the commands that are still running on a node, each in an open session. */
    public List<String> atWork(String node) {
        List<String> lines = new ArrayList<>();
        requireOk(anonymous.get("/lab/clusters/" + cluster + "/nodes/" + node + "/journal"))
                .body()
                .forEach(entry -> {
                    if (entry.path("exit").isNull()) {
                        lines.add(entry.path("command").asText());
                    }
                });
        return lines;
    }

    /** All effects of all nodes, in the order of time. */
    public List<Effect> effects() {
        List<Effect> effects = new ArrayList<>();
        for (JsonNode entry : requireOk(anonymous.get("/lab/clusters/" + cluster + "/effects"))
                .body()) {
            effects.add(new Effect(
                    Instant.parse(entry.path("time").asText()),
                    entry.path("node").asText(),
                    entry.path("effect").asText(),
                    entry.path("object").asText()));
        }
        effects.sort(Comparator.comparing(Effect::time));
        return effects;
    }

    public List<Effect> effects(String effect) {
        return effects().stream().filter(one -> one.effect().equals(effect)).toList();
    }

    public List<String> objectsOf(String effect) {
        return effects(effect).stream().map(Effect::object).toList();
    }

    /** Each entry reads like "ovs-e1 db01". */
    public List<String> sortedNodesAndObjectsOf(String effect) {
        return effects(effect).stream()
                .map(one -> one.node() + " " + one.object())
                .sorted()
                .toList();
    }

    /** Snapshots that were made and not deleted. */
    public List<String> snapshotsLeft() {
        List<String> left = new ArrayList<>();
        for (Effect effect : effects()) {
            if (effect.effect().equals("snapshot made")) {
                left.add(effect.object());
            } else if (effect.effect().equals("snapshot deleted")) {
                left.remove(effect.object());
            }
        }
        return left;
    }

    /** All effects of a whole shutdown of {@code ovs-lab} are there, each once. */
    public void assertShutDownWithEachActDoneOnce() {
        assertThat(off()).containsExactly("ovs-e1", "ovs-e2", "ovs-m1", "ovs-m2", "ovs-m3");
        assertThat(effects("vm shutdown asked"))
                .extracting(Effect::object)
                .containsExactlyInAnyOrder("db01", "mail01", "web01", "files01", "web02");
        assertThat(effects("snapshot made")).hasSize(12);
        assertThat(effects("shutdown requested")).hasSize(5);
        assertThat(effects())
                .filteredOn(effect -> !effect.effect().startsWith("service"))
                .extracting(effect -> effect.node() + " " + effect.effect() + " " + effect.object())
                .doesNotHaveDuplicates();
        assertThat(snapshotsLeft()).isEmpty();
    }

    private static Desk.Answer requireOk(Desk.Answer answer) {
        if (!answer.ok()) {
            throw new AssertionError("the lab answered " + answer.status() + " " + answer.body());
        }
        return answer;
    }
}
