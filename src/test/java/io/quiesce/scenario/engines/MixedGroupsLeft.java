package io.quiesce.scenario.engines;

import static io.quiesce.scenario.engines.Upgrade.BARE;
import static io.quiesce.scenario.engines.Upgrade.FAILOVER;
import static io.quiesce.scenario.engines.Upgrade.VX;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.scenario.Desk;
import io.quiesce.scenario.LabHosts;
import io.quiesce.scenario.Run;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Release 1.3.0 has begun to move {@code db_grp}, a service group with a database and its mount, on three clusters. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class MixedGroupsLeft {

    static final String FAILURE = "Task_ResolveFailure";

    private static final Pattern REQUEST =
            Pattern.compile("hagrp -(offline|online|switch) db_grp -(sys|to) [\\w-]+|hares -(offline|online) \\w+");

    private final Map<String, String> fingerprints = new HashMap<>();

    Upgrade upgrade;

    @BeforeAll
    void exchangeTheJar(@TempDir Path directory) throws IOException {
        upgrade = new Upgrade(directory, LeftBehind.FORMAT_6_MIXED, this::readFingerprints);
    }

    private void readFingerprints(JdbcClient database) {
        database.sql("select root_id, hash from plan where approved_by is not null")
                .query(row -> {
                    fingerprints.put(row.getString("root_id"), row.getString("hash"));
                });
    }

    @AfterAll
    void end() {
        upgrade.close();
    }

    /** Continues the leave of {@code vx-3}, which is about to take the parallel group offline. */
    final Run continueApprovedLeave() {
        return unfreezeAndRetry(upgrade.earlierRun(VX + "/vx-3"), VX, "vx-1");
    }

    /** Continues the rejoin of {@code vb-2}, which is about to switch the group back from {@code vb-1}. */
    final Run continueApprovedRejoin() {
        return unfreezeAndRetry(upgrade.earlierRun(BARE + "/vb-2", "vxvm-rejoin"), BARE, "vb-1");
    }

    private Run unfreezeAndRetry(Run run, String cluster, String member) {
        upgrade.hosts(cluster).fix(member, "frozen-group");
        run.decide("operator", FAILURE, "retry");
        return run;
    }

    /** Plans the rejoin of {@code vf-2}, whose leave has switched the group to {@code vf-1}. */
    final Run planRejoin() {
        assertThat(stillInEffect(upgrade.earlierRun(FAILOVER + "/vf-2")).toString())
                .contains("db_grp", "vf-2");
        Run run = Run.start(
                upgrade.port(), "vxvm-rejoin", Map.of("cluster", FAILOVER, "node", "vf-2", "reason", "repaired"));
        run.awaitTask("Task_ApprovePlan");
        return run;
    }

    /** The requests for the group or for a single resource that any node has received, also from release 1.3.0. */
    final List<String> requests(String cluster) {
        LabHosts hosts = upgrade.hosts(cluster);
        return hosts.nodes().stream()
                .flatMap(node -> hosts.journal(node).stream())
                .flatMap(line ->
                        REQUEST.matcher(line).results().map(MatchResult::group).distinct())
                .toList();
    }

    final void assertHasLeftAsApproved(Run leave) {
        assertThat(leave.end()).isEqualTo("End_NodeHasLeftCleanly");
        assertKeepsItsFingerprint(leave);
        assertThat(requests(VX)).containsExactly("hagrp -offline db_grp -sys vx-3");
    }

    final void assertHasRejoinedAsApproved(Run rejoin) {
        assertIsBackWithItsGroup(rejoin, BARE, "vb-2");
        assertKeepsItsFingerprint(rejoin);
        assertThat(requests(BARE))
                .containsExactlyInAnyOrder("hagrp -switch db_grp -to vb-1", "hagrp -switch db_grp -to vb-2");
    }

    final void assertIsBackWithItsGroup(Run rejoin, String cluster, String node) {
        assertThat(rejoin.end()).isEqualTo("End_NodeIsBack");
        assertThat(upgrade.hosts(cluster).sortedNodesAndObjectsOf("group online"))
                .containsOnlyOnce(node + " db_grp");
        assertThat(stillInEffect(rejoin)).isEmpty();
    }

    private void assertKeepsItsFingerprint(Run run) {
        assertThat(read("/runs/" + run.id() + "/plan.json").path("hash").asText())
                .isEqualTo(fingerprints.get(run.id()));
    }

    private JsonNode stillInEffect(Run run) {
        return read("/api/v1/runs/" + run.id()).required("openChanges");
    }

    private JsonNode read(String path) {
        return new Desk(upgrade.port(), "auditor").get(path).body();
    }
}
