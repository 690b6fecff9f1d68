package io.quiesce.scenario.engines;

import static io.quiesce.scenario.engines.Upgrade.BARE;
import static io.quiesce.scenario.engines.Upgrade.REASON;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.scenario.Desk;
import io.quiesce.scenario.LabHosts;
import io.quiesce.scenario.Run;
import io.quiesce.support.Part;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The runs of commit 156406e. */
@Tag(Part.UPGRADE)
class UpgradeIT extends OlderRuns {

    UpgradeIT() {
        super(LeftBehind.FORMAT_1);
    }

    @Test
    void aNodeComesBackByTheRecordOfTheLeaveThatEndedBefore() {
        LabHosts bare = upgrade.hosts(BARE);
        Run left = upgrade.earlierRun(BARE + "/vb-2");
        assertThat(left.outcome()).isEqualTo("End_NodeHasLeftCleanly");

        Run rejoin = Run.start(
                upgrade.port(),
                "vxvm-rejoin",
                Map.of("cluster", BARE, "node", "vb-2", "reason", "a new memory module"));
        rejoin.approve();

        assertThat(rejoin.end()).isEqualTo("End_NodeIsBack");
        assertThat(bare.effects("mounted")).extracting(LabHosts.Effect::object).containsExactly("/data");
        assertThat(bare.effects("application started"))
                .extracting(LabHosts.Effect::object)
                .containsExactly("batch");
    }

    @Test
    void runsFromBeforeTheUpgradeAreStillShown() {
        Desk auditor = new Desk(upgrade.port(), "auditor");
        Run left = upgrade.earlierRun(BARE + "/vb-2");

        assertThat(new String(auditor.file("/runs"), StandardCharsets.UTF_8)).contains(REASON, "vx-3", "vb-2", "os-e1");
        assertThat(new String(auditor.file("/runs?text=batchctl&node=vb-2"), StandardCharsets.UTF_8))
                .contains("/runs/" + left.id());
        JsonNode shown =
                auditor.get("/runs/" + left.id() + "/live?commands=500").body();
        assertThat(shown.path("run").path("ending").asText()).isNotEmpty();
        assertThat(shown.path("decisions").findValuesAsText("comment")).containsExactly("because of the test");
        assertThat(shown.path("notes").toString()).contains("vb-2");
        assertThat(shown.path("commands").findValuesAsText("line"))
                .hasSizeGreaterThan(10)
                .anySatisfy(line -> assertThat(line).contains("batchctl stop"));
        for (JsonNode instance : shown.path("instances")) {
            String diagram = "/runs/" + left.id() + "/diagram/"
                    + instance.path("runbook").path("id").asText();
            assertThat(new String(auditor.file(diagram), StandardCharsets.UTF_8))
                    .contains("definitions");
        }
    }
}
