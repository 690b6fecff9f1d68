package io.quiesce.scenario.engines;

import static io.quiesce.scenario.engines.Upgrade.BARE;
import static io.quiesce.scenario.engines.Upgrade.CEPH;
import static io.quiesce.scenario.engines.Upgrade.FAILOVER;
import static io.quiesce.scenario.engines.Upgrade.HOSTS;
import static io.quiesce.scenario.engines.Upgrade.OVS;
import static io.quiesce.scenario.engines.Upgrade.SYSTEMD;
import static io.quiesce.scenario.engines.Upgrade.VX;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quiesce.runbooks.Modeler;
import io.quiesce.scenario.Desk;
import io.quiesce.scenario.LabHosts;
import io.quiesce.scenario.Run;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Starts runs on a packaged release, and archives what they leave. Runs only on request; the README beside the archives says how. */
final class LeftBehindMaker {

    @TempDir
    Path directory;

    @Test
    void keepsRunsInFlight() throws IOException, SQLException {
        keep(LeftBehind.FORMAT_7, (labPort, port) -> {
            startRuns(labPort, port);
            Path list = resource(LeftBehind.FORMAT_7.replace(".zip", "-runs.json"));
            Files.writeString(list, Upgrade.listRuns(port).toPrettyString() + "\n");
        });
    }

    @Test
    void keepsOpenChangesAndRunsThatWaitForTheirTime() throws IOException, SQLException {
        keep(LeftBehind.FORMAT_7_OPEN, (labPort, port) -> {
            deployFaultyEdits(port);
            leaveChangesOpen(port);
        });
    }

    @Test
    void keepsLeavesAndRejoinsWithMixedGroups() throws IOException, SQLException {
        keep(LeftBehind.FORMAT_6_MIXED, (labPort, port) -> {
            defineMixedGroup(labPort, VX, Map.of("parallel", true));
            defineMixedGroup(labPort, FAILOVER, Map.of("parallel", false, "onlineOn", "vf-2"));
            defineMixedGroup(labPort, BARE, Map.of("parallel", false, "onlineOn", "vb-2"));
            moveMixedGroups(labPort, port);
        });
    }

    private interface Work {
        void on(int labPort, int port) throws IOException;
    }

    private static Path resource(String name) {
        return Path.of("src/test/resources" + name);
    }

    private void keep(String archive, Work work) throws IOException, SQLException {
        Path jar = Path.of(System.getProperty("release")).toAbsolutePath();
        try (Forked lab = Forked.jar(
                jar, directory, "lab", List.of("lab", "--directory=lab", "--port=0", "--pace=" + Upgrade.PACE))) {
            int labPort = lab.awaitPort();
            try (Forked engine = Forked.jar(
                    jar, directory, "engine", Upgrade.engineArguments(directory, Forked.database(directory)))) {
                work.on(labPort, engine.awaitPort());
            }
        }
        String url = "jdbc:h2:file:" + directory.resolve("db");
        try (Connection connection = DriverManager.getConnection(url, "sa", "");
                Statement statement = connection.createStatement()) {
            statement.execute("shutdown compact");
        }
        LeftBehind.keep(directory, resource(archive));
    }

    /** Puts a cluster under VCS, with only the CVM group and {@code db_grp}. Its nodes and applications stay. */
    private void defineMixedGroup(int labPort, String cluster, Map<String, Object> placement) throws IOException {
        ObjectMapper json = new ObjectMapper();
        ObjectNode mixed = (ObjectNode)
                json.readTree(resource("/previous-release/mixed-group.json").toFile());
        mixed.withObject("/groups/1").setAll(json.<ObjectNode>valueToTree(placement));
        Path file = directory.resolve("lab/programs/clusters/" + cluster + ".json");
        ObjectNode definition = (ObjectNode) json.readTree(file.toFile());
        definition.withArray("diskGroups").add(mixed.remove("diskGroup"));
        definition.setAll(mixed);
        json.writeValue(file.toFile(), definition);
        new LabHosts(labPort, cluster).reset();
    }

    private static void moveMixedGroups(int labPort, int port) {
        List<Run> leaves = List.of(
                start(port, "vxvm-clean-leave", FAILOVER, Map.of("node", "vf-2")),
                start(port, "vxvm-clean-leave", BARE, Map.of("node", "vb-2")));
        leaves.forEach(Run::approve);
        holdBeforeTheGroupMoves(
                start(port, "vxvm-clean-leave", VX, Map.of("node", "vx-3")), new LabHosts(labPort, VX), "vx-1");
        assertThat(leaves).map(Run::end).containsOnly("End_NodeHasLeftCleanly");
        holdBeforeTheGroupMoves(
                start(port, "vxvm-rejoin", BARE, Map.of("node", "vb-2")), new LabHosts(labPort, BARE), "vb-1");
    }

    /**
     * The group is frozen after the plan was made, so the run asks before it sends the group's command. Unlike a run
     * that waits for its approval or its time, it will not make its plan again.
     */
    private static void holdBeforeTheGroupMoves(Run run, LabHosts hosts, String member) {
        run.awaitTask("Task_ApprovePlan");
        hosts.fault(member, "frozen-group", Map.of("group", "db_grp"));
        run.approve();
        assertThat(run.shown("Task_ResolveFailure", "failure").toString()).contains("db_grp is frozen");
    }

    /** Only releases up to 1.4.0 accept these. */
    private static void deployFaultyEdits(int port) throws IOException {
        deploy(port, "ceph-shutdown", diagram -> Modeler.deleteArrow(diagram, "Flow_Clients_Services"));
        deploy(port, "hosts-reboot-host", diagram -> {
            String added = Modeler.addCommand(diagram, "Call_BeforeHook", "Sync disks", "sync");
            return Modeler.bypass(added, "Call_Added");
        });
    }

    private static void deploy(int port, String runbook, UnaryOperator<String> edit) throws IOException {
        String file = runbook + ".bpmn";
        String shipped = Files.readString(Path.of("processes", file));
        HttpResponse<String> answer =
                new Modeler(port, "editor", "lab").deploy(runbook, Map.of(file, edit.apply(shipped)));
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    }

    private static void leaveChangesOpen(int port) {
        List<Run> runs = List.of(
                start(port, "hosts-shutdown", HOSTS, Map.of()),
                start(port, "ceph-stop-host", CEPH, Map.of("node", "ce-4")),
                start(port, "vxvm-clean-leave", BARE, Map.of("node", "vb-2")),
                start(port, "vxvm-clean-leave", VX, Map.of("node", "vx-3")));
        runs.forEach(Run::approve);
        assertThat(runs)
                .map(Run::end)
                .containsExactly(
                        "End_HostsAreOff", "End_HostIsOff", "End_NodeHasLeftCleanly", "End_NodeHasLeftCleanly");

        Instant soon = Instant.now().plusSeconds(120);
        Map<String, Object> later = Map.of("notBefore", soon.toString());
        Map<String, Object> briefly =
                Run.with(later, "notAfter", soon.plusSeconds(1).toString());
        List<Run> waiting = List.of(
                start(port, "hosts-restart", HOSTS, later), start(port, "open-vstorage-shutdown", OVS, briefly));
        waiting.forEach(Run::approve);
        waiting.forEach(run -> await().atMost(Duration.ofMinutes(1))
                .until(() -> new Desk(port, "admin")
                        .get("/runs/" + run.id() + "/live")
                        .body()
                        .toString()
                        .contains("approved, and starts at")));
        assertThat(Instant.now()).isBefore(soon);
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
