package io.quiesce.scenario.engines;

import static io.quiesce.scenario.engines.Upgrade.BARE;
import static io.quiesce.scenario.engines.Upgrade.CEPH;
import static io.quiesce.scenario.engines.Upgrade.HOSTS;
import static io.quiesce.scenario.engines.Upgrade.OVS;
import static io.quiesce.scenario.engines.Upgrade.VX;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.run.row.RunRow;
import io.quiesce.scenario.Desk;
import io.quiesce.scenario.LabHosts;
import io.quiesce.scenario.Run;
import java.io.IOException;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.simple.JdbcClient;

/** An earlier release has left changes in effect, and approved runs that wait for their time. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class ChangesLeftOpen {

    private final String archive;

    Upgrade upgrade;

    ChangesLeftOpen(String archive) {
        this.archive = archive;
    }

    @BeforeAll
    void exchangeTheJar(@TempDir Path directory) throws IOException {
        upgrade = new Upgrade(directory, archive, ChangesLeftOpen::keepTheRestartInTime);
    }

    /** The archive's own times are long past. */
    private static void keepTheRestartInTime(JdbcClient database) {
        assertThat(database.sql("update waiting_run set missed_at = ? where cluster = ?")
                        .params(OffsetDateTime.now().plusHours(1), HOSTS)
                        .update())
                .isOne();
    }

    @AfterAll
    void end() {
        upgrade.close();
    }

    final JsonNode stillInEffect(Run run) {
        return new Desk(upgrade.port(), "auditor")
                .get("/api/v1/runs/" + run.id())
                .body()
                .required("openChanges");
    }

    final Run bringBack(String runbook, String cluster, String node) {
        Run run = Run.start(upgrade.port(), runbook, Map.of("cluster", cluster, "node", node, "reason", "repaired"));
        run.approve();
        return run;
    }

    final void assertUndoesTheShutdown(Run restart) {
        LabHosts hosts = upgrade.hosts(HOSTS);
        assertThat(restart.end()).isEqualTo("End_HostsAreBack");
        assertThat(hosts.off()).isEmpty();
        assertThat(hosts.services()).containsOnlyOnce("ledger running");
        assertThat(stillInEffect(restart)).isEmpty();
    }

    final void assertOnlyItsRunbookIsNew(Run restart) {
        assertThat(new Desk(upgrade.port(), "auditor")
                        .get("/runs/" + restart.id() + "/plan.json")
                        .body()
                        .path("changes"))
                .singleElement()
                .asString()
                .contains("new version");
    }

    final void assertVcsNodeRejoinsAndTakesBackItsGroup() {
        assertThat(stillInEffect(upgrade.earlierRun(VX + "/vx-3")).toString()).contains("oradb", "vx-3");
        int startsBefore = upgrade.hosts(VX).effects("group online").size();

        Run rejoin = bringBack("vxvm-rejoin", VX, "vx-3");

        assertThat(rejoin.end()).isEqualTo("End_NodeIsBack");
        assertThat(upgrade.hosts(VX).objectsOf("group online").stream().skip(startsBefore))
                .containsOnlyOnce("ora_mnt", "web_mnt", "oradb");
        assertThat(stillInEffect(rejoin)).isEmpty();
    }

    @Test
    void aShutdownWhoseTimeHasPassedDuringTheUpgradeChangesNothing() {
        assertThat(upgrade.earlierRun(OVS).end())
                .isEqualTo(archive.equals(LeftBehind.FORMAT_7_OPEN) ? RunRow.MISSED : RunRow.ABORTED);
        assertThat(upgrade.hosts(OVS).effects()).isEmpty();
    }

    final void assertTheWaitingRestartIsEndedAndANewOneUndoesTheShutdown() {
        assertThat(upgrade.earlierRun(HOSTS, "hosts-restart").end()).isEqualTo(RunRow.ABORTED);
        assertThat(upgrade.hosts(HOSTS).off()).containsExactly("db-1", "db-2");

        Run restart = Run.start(upgrade.port(), "hosts-restart", Map.of("cluster", HOSTS, "reason", "power is back"));
        restart.approve();

        assertUndoesTheShutdown(restart);
    }

    @Test
    void theNooutOfAStoppedCephHostIsStillNamedAndIsUnsetAtItsStart() {
        Run stop = upgrade.earlierRun(CEPH + "/ce-4");
        assertThat(stillInEffect(stop).toString()).contains("noout", "ce-4");

        Run start = bringBack("ceph-start-host", CEPH, "ce-4");

        assertThat(start.end()).isEqualTo("End_HostIsBack");
        assertThat(upgrade.hosts(CEPH).objectsOf("host flag unset")).containsExactly("noout osd.3", "noout osd.4");
        assertThat(stillInEffect(start)).isEmpty();
    }

    @Test
    void aNodeThatHasLeftIsStillNamedAndRejoinsWithItsApplication() {
        Run leave = upgrade.earlierRun(BARE + "/vb-2");
        assertThat(stillInEffect(leave).toString()).contains("batch", "vb-2");

        Run rejoin = bringBack("vxvm-rejoin", BARE, "vb-2");

        assertThat(rejoin.end()).isEqualTo("End_NodeIsBack");
        assertThat(upgrade.hosts(BARE).effects("joined cluster")).hasSize(1);
        assertThat(stillInEffect(rejoin)).isEmpty();
    }
}
