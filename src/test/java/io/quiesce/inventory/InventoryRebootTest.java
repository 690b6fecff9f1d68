package io.quiesce.inventory;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.inventory.yaml.InventoryFolder;
import io.quiesce.steps.support.RebootOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class InventoryRebootTest extends InventoryFolder {

    private static String plain(String ofCluster, String ofNode) {
        return """
                quiesce:
                  clusters:
                    - name: plain
                      stack: hosts
                      facts: { channel: stable }
                      reboot: { %s }
                      nodes:
                        - { name: a, address: 127.0.0.2, facts: { rack: r1, channel: testing }, reboot: { %s } }
                        - { name: b, address: 127.0.0.3 }
                """.formatted(ofCluster, ofNode);
    }

    @Test
    void aNodeOverridesSingleKeysAndFactsOfItsCluster() {
        Cluster cluster = read(plain("patch: 'update {{channel}}', timeout: 5m", "timeout: 1h, health: probe"))
                .require("plain");

        assertThat(cluster.rebootOf("a"))
                .isEqualTo(new RebootSettings(
                        Optional.of("update 'testing'"),
                        Duration.ofMinutes(30),
                        Optional.empty(),
                        Duration.ofHours(1),
                        Optional.of("probe"),
                        Optional.empty(),
                        Optional.empty()));
        assertThat(cluster.rebootOf("b"))
                .isEqualTo(new RebootSettings(
                        Optional.of("update 'stable'"),
                        Duration.ofMinutes(30),
                        Optional.empty(),
                        Duration.ofMinutes(5),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty()));
        assertThat(cluster.nodes()).extracting(node -> node.facts().get("rack")).containsExactly(List.of("r1"), null);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"patch: 'update {{nothing}}'", "patch: ''", "needed: [a, b]", "timeout: soon", "pach: update"})
    void aFaultOfTheClusterIsReportedOnceForAllItsNodes(String keys) {
        assertThat(onlyFault(plain(keys, "")).line()).hasValue(6);
    }

    @Test
    void anOptionWithoutItsCommandIsRefused() {
        Cluster cluster = read(plain("", "patch: update")).require("plain");
        Map<String, String> patch = Map.of("patch", "true", "onlyIfNeeded", "false");

        assertThat(RebootOption.refusal(patch, cluster, List.of("a"))).isEmpty();
        assertThat(RebootOption.refusal(patch, cluster, List.of())).isEmpty();
        assertThat(RebootOption.refusal(patch, cluster, List.of("a", "b")))
                .hasValue("Patch first (patch) is true, but the inventory has no reboot.patch for b.");
        assertThat(RebootOption.refusal(Map.of("onlyIfNeeded", "true"), cluster, List.of()))
                .hasValue(
                        "Reboot only if needed (onlyIfNeeded) is true, but the inventory has no reboot.needed for plain.");
    }
}
