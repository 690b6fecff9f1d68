package io.quiesce.scenario.powerfailure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.scenario.Desk;
import io.quiesce.scenario.LabHosts;
import io.quiesce.scenario.Run;
import io.quiesce.scenario.Unpacked;
import io.quiesce.scenario.engines.Forked;
import io.quiesce.support.Part;
import io.quiesce.support.Postgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Real engines during a power failure. The Network UPS Tools report those in which an engine is killed. */
@Tag(Part.PROGRAMS)
class EmptyBatteryIT {

    private static final Duration PATIENCE = Duration.ofMinutes(4);
    private static final int LOW_BATTERY = 800;

    @TempDir
    Path directory;

    private final Deque<Forked> processes = new ArrayDeque<>();
    private LabHosts applications;
    private LabHosts ceph;
    private int port;

    @BeforeEach
    void startLab() throws IOException {
        Nut.PROGRAMS.forEach(Unpacked::program);
        processes.push(Forked.lab(directory, 0.05));
        int lab = processes.peek().awaitPort();
        applications = new LabHosts(lab, "hosts-lab");
        ceph = new LabHosts(lab, "ceph-lab");
        Path inventory = directory.resolve("lab/inventory.yml");
        Files.writeString(
                inventory,
                Files.readString(inventory)
                        .replaceFirst(
                                "  sites:\n( {4}.*\n)+",
                                "  sites: [{name: room, tiers: [[hosts-lab], [ceph-lab]], battery: 6m}]\n"));
    }

    private void approveInAdvance() {
        String until = LocalDate.now().plusDays(1).toString();
        new Desk(port, "operator")
                .post("/in-advance?cluster=room&ifNotReady=go-on&reason=batteries&until=" + until, null);
        assertThat(new Desk(port, "approver")
                        .post("/in-advance/1/approve", null)
                        .status())
                .isEqualTo(302);
    }

    @AfterEach
    void endProcesses() {
        processes.forEach(Forked::close);
    }

    @Test
    void nothingIsShutDownOnMainsButEverythingAtTheNextFailure(@TempDir Path first, @TempDir Path second)
            throws Exception {
        applications.fault("db-1", "service-will-not-stop", Map.of("service", "ledger"));
        killEngineInFirstTier(first);
        // the last moment for Ceph comes 30 seconds after the report
        Instant cephIsDue = Instant.now().plusSeconds(35);
        applications.fix("db-1", "service-will-not-stop");
        for (String state : List.of("off", "on")) {
            List.of(applications, ceph).forEach(cluster -> cluster.nodes().forEach(node -> cluster.power(node, state)));
        }

        startEngine();
        try (Nut nut = new Nut(second, port, "room")) {
            nut.start("");
            String site = approvedShutdowns("site").get(0);
            await().atMost(PATIENCE)
                    .until(() ->
                            Instant.now().isAfter(cephIsDue) && record(site).contains("The power may be back"));
            assertThat(approvedShutdowns("ceph")).isEmpty();
            assertThat(List.of(applications, ceph))
                    .allMatch(cluster -> cluster.off().isEmpty());

            nut.set("myups", "OB", LOW_BATTERY);

            awaitAllOff();
        }
    }

    @Test
    void anEngineThatIsBackAtOnceFinishesTheShutdownUnasked(@TempDir Path root) throws Exception {
        killEngineInFirstTier(root);
        assertThat(ceph.off()).isEmpty();

        startEngine();

        awaitAllOff();
        assertThat(ceph.effects("shutdown requested")).hasSize(4);
    }

    @Test
    void twoEnginesMakeEachMoveOnce() {
        String database = Postgres.empty().url();
        List<Integer> ports = new ArrayList<>();
        for (String name : List.of("east", "west")) {
            processes.push(Forked.engineOn(directory, database, List.of(), List.of(), "--quiesce.work.engine=" + name));
            port = processes.peek().awaitPort();
            ports.add(port);
        }
        approveInAdvance();
        applications.fault("db-1", "service-will-not-stop", Map.of("service", "ledger"));
        Run draft = Run.start(port, "hosts-shutdown", Map.of("cluster", "hosts-lab", "reason", "draft"));
        draft.awaitTask("Task_ApprovePlan");

        ports.parallelStream().forEach(each -> new Desk(each, "powersupply").post("/power-failure?cluster=room", null));
        await().atMost(PATIENCE).until(() -> applications.off().contains("db-2"));
        applications.power("db-1", "off");

        awaitAllOff();
        JdbcClient jdbc = JdbcClient.create(new DriverManagerDataSource(database));
        await().atMost(PATIENCE)
                .until(() -> jdbc.sql("select settled from power_failure")
                        .query(Boolean.class)
                        .single());
        assertThat(approvedShutdowns("site")).hasSize(1);
        assertThat(jdbc.sql("select choice from decision").query(String.class).list())
                .containsOnlyOnce("reject", "leave-out");
    }

    private void killEngineInFirstTier(Path root) throws IOException, InterruptedException {
        startEngine();
        approveInAdvance();
        try (Nut nut = new Nut(root, port, "room")) {
            nut.start("");
            nut.set("myups", "OB", LOW_BATTERY);
            await().atMost(PATIENCE)
                    .pollInterval(Duration.ofMillis(500))
                    .until(() -> !approvedShutdowns("hosts").isEmpty());
            processes.pop().kill();
        }
    }

    private void startEngine() {
        processes.push(Forked.engine(directory));
        port = processes.peek().awaitPort();
    }

    private List<String> approvedShutdowns(String stack) {
        return new Desk(port, "admin")
                        .get("/engine-rest/history/process-instance?processDefinitionKey=%s-shutdown".formatted(stack))
                        .body()
                        .findValuesAsText("id")
                        .stream()
                        .filter(run -> record(run).contains("Approved in advance"))
                        .toList();
    }

    private String record(String run) {
        return new Desk(port, "auditor")
                .get("/runs/%s/record.json".formatted(run))
                .body()
                .toString();
    }

    private void awaitAllOff() {
        await().atMost(PATIENCE).pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> {
            assertThat(applications.off()).containsExactly("db-1", "db-2");
            assertThat(ceph.off()).containsExactly("ce-1", "ce-2", "ce-3", "ce-4");
        });
    }
}
