package io.quiesce.scenario.engines;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quiesce.record.transcript.TestRows;
import io.quiesce.scenario.Desk;
import io.quiesce.scenario.LabHosts;
import io.quiesce.scenario.Run;
import io.quiesce.scenario.crash.CrashScenario.Store;
import io.quiesce.support.Postgres;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Today's engine and lab, started on the database and the hosts that an earlier release left behind. */
final class Upgrade implements AutoCloseable {

    static final String OVS = LabHosts.CLUSTER;
    static final String SYSTEMD = "ovs-lab-systemd";
    static final String VX = "vx-lab";
    static final String FAILOVER = "vx-lab-failover";
    static final String BARE = "vx-lab-bare";
    static final String CEPH = "ceph-lab";
    static final String HOSTS = "hosts-lab";
    static final String REASON = "begun by the release before";
    static final String ENDED = "Aborted by the upgrade: ";
    static final double PACE = 0.05;

    private final Forked lab;
    private final Forked engine;
    private final int labPort;
    private final int port;
    private final String archive;
    private final JsonNode listedRuns;
    private final List<LabHosts.Effect> effectsBefore;

    /** @param archive one of the archives of {@link LeftBehind} */
    Upgrade(Path directory, String archive, Store store) throws IOException {
        this(directory, archive, database -> {}, store);
    }

    /** @param meanwhile edits the database before today's engine opens it */
    Upgrade(Path directory, String archive, Consumer<JdbcClient> meanwhile) throws IOException {
        this(directory, archive, meanwhile, Store.H2);
    }

    /** For PostgreSQL, {@code quiesce database copy} moves the archive's database there first. */
    private Upgrade(Path directory, String archive, Consumer<JdbcClient> meanwhile, Store store) throws IOException {
        try (Forked first = Forked.lab(directory, PACE)) {
            first.awaitPort();
        }
        LeftBehind.putInto(directory, archive);
        JdbcClient database = Forked.jdbc(directory);
        if (!List.of(LeftBehind.FORMAT_1, LeftBehind.FORMAT_2).contains(archive)) {
            // these copies name the ports and keys of the lab that made the archive
            database.sql("delete from run_inventory").update();
        }
        // as if the earlier release had stopped a moment ago
        database.sql("insert into engine values ('earlier', 'earlier', 'here', current_timestamp, current_timestamp)")
                .update();
        trustItsKeys(database, directory);
        meanwhile.accept(database);
        String url = store == Store.H2 ? Forked.database(directory) : copyToPostgres(directory);
        lab = Forked.lab(directory, PACE);
        labPort = lab.awaitPort();
        effectsBefore = effects();
        engine = Forked.start(directory, "engine", engineArguments(directory, url));
        port = engine.awaitPort();
        this.archive = archive;
        listedRuns = listRuns(port);
    }

    /** The archives lack the folder of the seal, but each signature begins with its public key. */
    private static void trustItsKeys(JdbcClient database, Path directory) throws IOException {
        if (TestRows.number(database, "select count(*) from information_schema.tables where table_name = 'SEAL'") > 0) {
            Path folder = Files.createDirectories(directory.resolve("data/seal"));
            for (String signature : TestRows.texts(database, "select signature from seal where no = 1")) {
                byte[] bytes = Base64.getMimeDecoder().decode(signature.replaceAll("-----[A-Z ]+-----", ""));
                String key = Base64.getEncoder().encodeToString(Arrays.copyOfRange(bytes, 14, 65));
                Files.writeString(folder.resolve("earlier.pub"), "ssh-ed25519 " + key);
            }
        }
    }

    /** What has really changed on the hosts of all clusters. */
    List<LabHosts.Effect> effects() {
        return Stream.of(OVS, SYSTEMD, VX, FAILOVER, BARE, CEPH, HOSTS)
                .flatMap(cluster -> hosts(cluster).effects().stream())
                .toList();
    }

    /** Waits until the runs that the upgrade has ended hold no lock, and expects the hosts to be as they were. */
    void assertHostsAreUntouched() {
        Desk auditor = new Desk(port, "auditor");
        await().atMost(Run.PATIENCE)
                .untilAsserted(
                        () -> assertThat(auditor.get("/api/v1/clusters").body().findValues("heldBy"))
                                .isNotEmpty()
                                .allMatch(JsonNode::isNull));
        assertThat(effects()).isEqualTo(effectsBefore);
    }

    /** Expects the page of each run to open, and the whole audit log to be sealed and intact. */
    void assertRecordIsWhole() {
        Desk auditor = new Desk(port, "auditor");
        assertThat(listedRuns).isNotEmpty().allSatisfy(run -> {
            String page = "/runs/" + run.path("id").asText();
            assertThat(auditor.get(page + "/live").status()).as(page).isEqualTo(200);
            assertThat(auditor.file(page + "/record.html")).as(page).asString().contains("<h1");
        });
        auditor.post("/audit/verify", null);
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(new String(auditor.file("/audit"), StandardCharsets.UTF_8).lines())
                        .filteredOn(line -> line.contains("</h1>"))
                        .singleElement()
                        .asString()
                        .contains("The audit log is unaltered up to"));
    }

    static JsonNode listRuns(int port) {
        return new Desk(port, "admin").get("/api/v1/runs?kind=all").body().path("runs");
    }

    /** Compares the list right after the upgrade with the one that a release gave for this archive. */
    void assertRunsWereListedAsBefore(boolean activeRunsGoOn) throws IOException {
        JsonNode before =
                new ObjectMapper().readTree(Upgrade.class.getResourceAsStream(archive.replace(".zip", "-runs.json")));
        assertThat(before).isNotEmpty().allSatisfy(run -> {
            if (activeRunsGoOn || !run.path("ended").isNull()) {
                assertThat(listedRuns).contains(run);
            } else {
                assertThat(listedRuns)
                        .filteredOn(now -> now.path("id").equals(run.path("id")))
                        .singleElement()
                        .satisfies(
                                now -> assertThat(now.path("ending").asText()).startsWith(ENDED));
            }
        });
    }

    static String copyToPostgres(Path directory) {
        String url = Postgres.empty().url();
        try (Forked copy = Forked.start(
                directory, "copy", List.of("database", "copy", "--from", LeftBehind.DATABASE, "--to", url))) {
            assertThat(copy.awaitEnd()).as(copy::output).isZero();
        }
        return url;
    }

    static List<String> engineArguments(Path directory, String database) {
        return List.of(
                "--server.address=127.0.0.1",
                "--server.port=0",
                "--spring.datasource.url=" + database,
                "--quiesce.inventory=" + directory.resolve("lab/inventory.yml"),
                "--quiesce.lab=true",
                "--quiesce.drain.stuck-after=60s",
                "--quiesce.drain.down-within=60s",
                "--quiesce.vxvm.settle-for=500ms",
                "--quiesce.vxvm.done-within=60s");
    }

    int port() {
        return port;
    }

    LabHosts hosts(String cluster) {
        return new LabHosts(labPort, cluster);
    }

    /** The last run that the earlier release began on a cluster. */
    Run earlierRun(String businessKey) {
        return earlierRun(businessKey, run -> true);
    }

    Run earlierRun(String businessKey, String runbook) {
        return earlierRun(businessKey, run -> run.path("runbook").asText().equals(runbook));
    }

    private Run earlierRun(String businessKey, Predicate<JsonNode> isWanted) {
        JsonNode latest = listedRuns
                .valueStream()
                .filter(isWanted)
                .filter(run -> businessKey.equals(
                        (run.path("cluster").asText() + "/" + run.path("node").asText()).replaceFirst("/$", "")))
                .findFirst()
                .orElseThrow();
        return new Run(port, latest.path("id").asText(), businessKey);
    }

    /** Until a drain has ended by itself, its short limit opens its task again and again. */
    static String endOfDrain(Run run) {
        await().atMost(Duration.ofMinutes(3)).until(() -> {
            assertThat(run.incidents()).isEmpty();
            return run.ended();
        });
        return run.outcome();
    }

    @Override
    public void close() {
        engine.close();
        lab.close();
    }
}
