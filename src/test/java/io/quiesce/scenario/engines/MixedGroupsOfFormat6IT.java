package io.quiesce.scenario.engines;

import static io.quiesce.scenario.engines.Upgrade.BARE;
import static io.quiesce.scenario.engines.Upgrade.FAILOVER;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.scenario.Desk;
import io.quiesce.scenario.Run;
import io.quiesce.scenario.crash.CrashScenario.Store;
import io.quiesce.support.Part;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Release 1.3.0 has begun to move {@code db_grp}, a service group with a database and its mount, on three clusters. */
@Tag(Part.UPGRADE)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MixedGroupsOfFormat6IT {

    private Upgrade upgrade;

    @BeforeAll
    void exchangeTheJar(@TempDir Path directory) throws IOException {
        upgrade = new Upgrade(directory, LeftBehind.FORMAT_6_MIXED, Store.H2);
        upgrade.assertHostsAreUntouched();
    }

    @AfterAll
    void end() {
        upgrade.close();
    }

    @Test
    void aNewRejoinTakesBackTheGroupThatWasSwitched() {
        assertThat(stillInEffect(upgrade.earlierRun(FAILOVER + "/vf-2")).toString())
                .contains("db_grp", "vf-2");

        assertIsBackWithItsGroup(rejoin(FAILOVER, "vf-2"), FAILOVER, "vf-2");
    }

    @Test
    void aNewRejoinFinishesTheOneThatTheUpgradeHasEnded() {
        assertThat(stillInEffect(upgrade.earlierRun(BARE + "/vb-2", "vxvm-rejoin"))
                        .toString())
                .contains("db_grp");
        upgrade.hosts(BARE).fix("vb-1", "frozen-group");

        assertIsBackWithItsGroup(rejoin(BARE, "vb-2"), BARE, "vb-2");
    }

    private Run rejoin(String cluster, String node) {
        Run run = Run.start(
                upgrade.port(), "vxvm-rejoin", Map.of("cluster", cluster, "node", node, "reason", "repaired"));
        run.approve();
        return run;
    }

    private void assertIsBackWithItsGroup(Run rejoin, String cluster, String node) {
        assertThat(rejoin.end()).isEqualTo("End_NodeIsBack");
        assertThat(upgrade.hosts(cluster).sortedNodesAndObjectsOf("group online"))
                .containsOnlyOnce(node + " db_grp");
        assertThat(stillInEffect(rejoin)).isEmpty();
    }

    private JsonNode stillInEffect(Run run) {
        return read("/api/v1/runs/" + run.id()).required("openChanges");
    }

    private JsonNode read(String path) {
        return new Desk(upgrade.port(), "auditor").get(path).body();
    }
}
