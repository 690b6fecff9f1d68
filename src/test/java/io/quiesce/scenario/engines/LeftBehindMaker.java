package io.quiesce.scenario.engines;

import static io.quiesce.scenario.engines.Upgrade.BARE;
import static io.quiesce.scenario.engines.Upgrade.CEPH;
import static io.quiesce.scenario.engines.Upgrade.HOSTS;
import static io.quiesce.scenario.engines.Upgrade.OVS;
import static io.quiesce.scenario.engines.Upgrade.SYSTEMD;
import static io.quiesce.scenario.engines.Upgrade.VX;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.scenario.LabHosts;
import io.quiesce.scenario.Run;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Starts runs on a packaged release, lets them wait for a person, and archives that state for {@link RunsInFlight}. Runs
 * only on request; the README beside the archive says how.
 */
final class LeftBehindMaker {

    @TempDir
    Path directory;

    @Test
    void keepsWhatTheReleaseLeavesBehind() throws IOException, SQLException {
        Path jar = Path.of(System.getProperty("release")).toAbsolutePath();
        try (Forked lab = Forked.jar(
                jar, directory, "lab", List.of("lab", "--directory=lab", "--port=0", "--pace=" + Upgrade.PACE))) {
            int labPort = lab.awaitPort();
            try (Forked engine = Forked.jar(jar, directory, "engine", Upgrade.engineArguments(directory))) {
                startRuns(labPort, engine.awaitPort());
            }
        }
        String url = "jdbc:h2:file:" + directory.resolve("db");
        try (Connection connection = DriverManager.getConnection(url, "sa", "");
                Statement statement = connection.createStatement()) {
            statement.execute("shutdown compact");
        }
        LeftBehind.keep(directory, Path.of("src/test/resources" + LeftBehind.FORMAT_3));
    }

    /** One run for each way to end. */
    private static void endRuns(int port) {
        Run series = start(port, "hosts-rolling-reboot", HOSTS, Map.of());
        series.approve();
        series.end();
        start(port, "open-vstorage-shutdown", OVS, Map.of("planOnly", true)).end();
        Run rejected = start(port, "hosts-shutdown", HOSTS, Map.of());
        rejected.decide("operator", "Task_ApprovePlan", "reject");
        rejected.end();
    }

    private static void startRuns(int labPort, int port) {
        endRuns(port);
        new LabHosts(labPort, VX).fault("vx-3", "process-holder", Map.of("target", "/oradata", "command", "rman"));
        new LabHosts(labPort, BARE)
                .fault("vb-2", "process-holder", Map.of("target", "datadg/journal", "command", "dd"));
        new LabHosts(labPort, SYSTEMD).fault("os-e1", "acpi-deaf-vm", Map.of());
        new LabHosts(labPort, CEPH).fault("ce-c1", "image-held", Map.of());

        Run forcedLeave = start(port, "vxvm-clean-leave", VX, Map.of("node", "vx-3", "drainLimit", "PT2S"));
        Run leave = start(port, "vxvm-clean-leave", BARE, Map.of("node", "vb-2", "drainLimit", "PT2S"));
        Run server = start(port, "open-vstorage-stop-server", SYSTEMD, Map.of("node", "os-e1", "drainLimit", "PT2S"));
        Run ceph = start(port, "ceph-shutdown", CEPH, Map.of("drainLimit", "PT20S"));
        List.of(forcedLeave, leave, server, ceph).forEach(Run::approve);
        start(port, "open-vstorage-shutdown", OVS, Map.of()).awaitTask("Task_ApprovePlan");
        start(port, "hosts-shutdown", HOSTS, Map.of()).awaitTask("Task_ApprovePlan");

        leave.awaitTask("Task_DecideLongDrain");
        assertThat(ceph.shown("Task_DecideLongWait", "drain").toString()).contains("vms/ledger");
        assertThat(forcedLeave.shown("Task_DecideLongDrain", "drain").toString())
                .contains("rman");
        forcedLeave.decide("operator", "Task_DecideLongDrain", "offline-anyway");
        forcedLeave.awaitTask("Task_ConfirmForce");
        assertThat(server.shown("Task_DecideLongVmDrain", "drain").toString()).contains("running");
        server.decide("operator", "Task_DecideLongVmDrain", "destroy");
        server.awaitTask("Task_ConfirmForce");
    }

    private static Run start(int port, String runbook, String cluster, Map<String, Object> more) {
        Map<String, Object> values = Map.of("cluster", cluster, "reason", Upgrade.REASON);
        for (Map.Entry<String, Object> each : more.entrySet()) {
            values = Run.with(values, each.getKey(), each.getValue());
        }
        return Run.start(port, runbook, values);
    }
}
