package io.quiesce.scenario.vxvm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.core.basics.Json;
import io.quiesce.scenario.Run;
import io.quiesce.scenario.ScenarioIT;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

/** Scenarios on the clusters of VxVM that the lab simulates. */
public abstract class VxScenarioIT extends ScenarioIT {

    public static final String LEAVE = "vxvm-clean-leave";
    static final String REJOIN = "vxvm-rejoin";
    static final String ASSESS = "vxvm-assess-recovery";

    @Override
    public String cluster() {
        return "vx-lab";
    }

    public Map<String, Object> variablesFor(String node) {
        return Map.of("cluster", cluster(), "node", node, "reason", "a new memory module");
    }

    /** A leave whose plan a person has approved. */
    public Run leaving(String node) {
        Run run = start(LEAVE, variablesFor(node));
        run.approve();
        return run;
    }

    Run rejoining(String node) {
        Run run = start(REJOIN, variablesFor(node));
        run.approve();
        return run;
    }

    /** Returns the object of each occurrence of this effect, oldest first. */
    List<String> happened(String effect) {
        return hosts.objectsOf(effect);
    }

    /** Counts the command lines with these words that the nodes received. */
    long sent(String words) {
        return hosts.nodes().stream()
                .flatMap(node -> hosts.journal(node).stream())
                .filter(line -> line.contains(words))
                .count();
    }

    public void awaitEffect(String effect) {
        await().atMost(Duration.ofSeconds(60))
                .pollInterval(Duration.ofMillis(200))
                .until(() -> !hosts.effects(effect).isEmpty());
    }

    /** Returns the remaining work in the last sample of a drain, or "" before the first sample. */
    String lastSample(Run run, String drain) {
        return jdbc
                .sql("select rest from sample where root_id = ? and drain = ? order by no desc")
                .param(run.id())
                .param(drain)
                .query(String.class)
                .list()
                .stream()
                .findFirst()
                .orElse("");
    }

    void awaitSample(Run run, String drain, String words) {
        await().atMost(Duration.ofSeconds(120))
                .pollInterval(Duration.ofMillis(200))
                .until(() -> {
                    assertThat(run.ended())
                            .as(() -> "the run ended, " + run.outcome())
                            .isFalse();
                    return lastSample(run, drain).contains(words);
                });
    }

    void awaitNote(Run run, String words) {
        await().atMost(Duration.ofSeconds(60))
                .pollInterval(Duration.ofMillis(100))
                .until(() -> notes(run).stream().anyMatch(note -> note.contains(words)));
    }

    /** The leave of one node began once and was never asked for a second time. */
    void assertAskedOnce(String node) {
        assertThat(happened("leave begun")).containsExactly(node);
        assertThat(hosts.effects("leave asked again")).isEmpty();
        assertThat(happened("offline asked again")).doesNotContain("cvm");
    }

    void assertEnd(Run run, String end) {
        assertThat(run.end()).as(String.join("\n", notes(run))).isEqualTo(end);
        assertThat(leases()).isZero();
    }

    /** Returns the samples of a drain in order, each as a list of rows. */
    List<JsonNode> samples(Run run, String drain) {
        return jdbc.sql("select rest from sample where root_id = ? and drain = ? order by no")
                .params(run.id(), drain)
                .query((row, index) -> Json.readTree("a sample", row.getString("rest")))
                .list();
    }

    void awaitUntil(Callable<Boolean> condition) {
        await().atMost(Duration.ofSeconds(60))
                .pollInterval(Duration.ofMillis(200))
                .until(condition);
    }
}
