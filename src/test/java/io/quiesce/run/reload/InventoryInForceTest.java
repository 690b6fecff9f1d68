package io.quiesce.run.reload;

import static io.quiesce.run.reload.InventoryOnDisk.bmc;
import static io.quiesce.run.reload.InventoryOnDisk.cluster;
import static io.quiesce.run.reload.InventoryOnDisk.site;
import static io.quiesce.run.reload.InventoryOnDisk.text;
import static io.quiesce.run.reload.InventoryOnDisk.write;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.yaml.WatchedInventory;
import io.quiesce.record.audit.AuditInMemory;
import io.quiesce.record.transcript.TestRows;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.lock.RunInventories;
import io.quiesce.support.Stacks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;

class InventoryInForceTest {

    private static final String WEB = cluster("web", "hosts", "a:2201", "b:2202");
    private static final String DB = cluster("db", "hosts", "d:2204");
    private static final String OTHER_WEB = cluster("web", "hosts", "a:2299");

    @TempDir
    Path folder;

    private final JdbcClient jdbc = JdbcClient.create(database());
    private Engine engine;

    DataSource database() {
        return TestRows.migratedDatabase();
    }

    /** An engine with a file of its own. */
    private final class Engine {

        final Path file;
        final InventoryInForce inForce;
        final InventoryPoll poll;

        Engine(String name, String text) {
            file = write(folder.resolve(name + ".yml"), text);
            WatchedInventory watched = new WatchedInventory(file, Stacks.KNOWN);
            inForce = new InventoryInForce(watched, new RunInventories(jdbc));
            poll = new InventoryPoll(
                    watched, inForce, AuditInMemory.log(jdbc, new DataSourceTransactionManager(), Clock.systemUTC()));
        }

        void save(String... parts) {
            write(file, text(parts));
            poll.poll();
            poll.poll();
        }

        void lock(String cluster, String runId) {
            inForce.catchUp();
            insertLock(cluster, cluster, runId);
            keepFor(cluster, runId);
        }

        void keepFor(String cluster, String runId) {
            inForce.saveForRun(new ClusterLock(cluster, runId, "r", "p", "", Map.of(), Instant.EPOCH));
        }

        List<String> nodes(String cluster) {
            return inForce.inventory().require(cluster).nodes().stream()
                    .map(node -> node.name() + ":" + node.port())
                    .toList();
        }
    }

    private void insertLock(String key, String cluster, String runId) {
        jdbc.sql("""
                        insert into lease (lock_key, cluster, root_id, runbook, person, reason, settings, taken_at, state)
                        values (?, ?, ?, 'r', 'p', '', '{}', current_timestamp, 'held')""").params(key, cluster, runId).update();
    }

    private void release(String runId) {
        jdbc.sql("delete from lease where root_id = ?").param(runId).update();
        engine.poll.poll();
    }

    @BeforeEach
    void startAnEngine() {
        engine = new Engine("first", text(WEB, DB, site("east", "[[web], [db]]")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"a:2201", "a:2201 b:2202 c:2203", "a:2201 renamed:2202", "a:2202 b:2201"})
    void aLockedClusterKeepsItsNodesWhileTheOthersChange(String nodes) {
        engine.lock("web", "run");

        engine.save(cluster("web", "hosts", nodes.split(" ")), cluster("db", "hosts", "e:2205"));

        assertThat(engine.nodes("web")).containsExactly("a:2201", "b:2202");
        assertThat(engine.nodes("db")).containsExactly("e:2205");
        assertThat(engine.inForce.pending()).containsExactly(new PendingChange("web", false));

        release("run");

        assertThat(engine.nodes("web")).containsExactly(nodes.split(" "));
        assertThat(engine.inForce.pending()).isEmpty();
        assertThat(jdbc.sql("select * from run_inventory").query().listOfRows()).isEmpty();
    }

    @Test
    void eachVersionOfTheFileIsInTheAuditLogOnce() {
        engine.save(WEB, DB);
        Engine second = new Engine("second", text(WEB, DB));
        second.poll.poll();
        engine.save(OTHER_WEB, DB);
        second.save(OTHER_WEB, DB);
        engine.save(OTHER_WEB, DB, "  - zq: misplaced\n");
        engine.poll.poll();
        new Engine("restarted", text(DB)).poll.poll();

        assertThat(AuditInMemory.entries(jdbc))
                .extracting(event -> (event.kind() + " " + event.cluster()).strip())
                .containsExactly(
                        "inventory-changed",
                        "inventory-changed east",
                        "inventory-changed web",
                        "inventory-refused",
                        "inventory-changed");
        assertThat(AuditInMemory.entries(jdbc).toString()).doesNotContain("zq", "misplaced");
    }

    @Test
    void nothingIsPendingIfOnlyOtherClustersChange() {
        engine.lock("web", "run");

        engine.save(WEB);

        assertThat(engine.inForce.pending()).isEmpty();
        assertThat(engine.inForce.inventory().clusters())
                .extracting(Cluster::name)
                .containsExactly("web");
    }

    @Test
    void aRestartedEngineKeepsAClusterThatItsFileHasDropped() {
        engine.lock("web", "run");

        Engine restarted = new Engine("first", text(DB));

        assertThat(restarted.nodes("web")).containsExactly("a:2201", "b:2202");
        assertThat(restarted.inForce.pending()).containsExactly(new PendingChange("web", true));
    }

    @Test
    void aRestartedEngineKeepsTheAddressThatAnSshConfigHasChanged() {
        String text = "quiesce: { clusters: [{ name: web, stack: hosts, ssh: { config: config },"
                + " nodes: [{ name: a, address: alias }] }] }";
        write(folder.resolve("config"), "Host alias\n HostName 127.0.0.1\n Port 2201\n User ops\n");
        Engine before = new Engine("first", text);
        before.lock("web", "run");
        write(folder.resolve("config"), "Host alias\n HostName 127.0.0.2\n Port 2299\n User root\n");

        Engine restarted = new Engine("first", text);

        assertThat(restarted.inForce.inventory().entries())
                .isEqualTo(before.inForce.inventory().entries());
        assertThat(restarted.inForce.pending()).containsExactly(new PendingChange("web", false));
    }

    @Test
    void aSecondEngineWithAnotherFileTakesTheNodesOfTheRunBeforeItsStep() {
        Engine second = new Engine("second", text(OTHER_WEB));
        engine.lock("web", "run");

        second.inForce.catchUp();

        assertThat(second.nodes("web")).containsExactly("a:2201", "b:2202");
    }

    @Test
    void aChildKeepsTheNodesOfItsSeriesEvenAfterThatHasEnded() {
        engine.lock("web", "series");
        engine.save(OTHER_WEB);
        insertLock("web lent", "web", "child");
        engine.keepFor("web", "child");

        release("series");

        assertThat(engine.nodes("web")).containsExactly("a:2201", "b:2202");
    }

    @Test
    void aSiteKeepsItsTiersItsClustersAndTheOneThatItLeavesOut() {
        engine.lock("east", "run");
        insertLock("web", "web", "row");
        jdbc.sql("update lease set site_run = 'run' where root_id = 'row'").update();

        engine.save(OTHER_WEB, site("east", "[[web]]"));

        assertThat(engine.inForce.inventory().site("east").orElseThrow().clusters())
                .containsExactly("web", "db");
        assertThat(engine.nodes("web")).containsExactly("a:2201", "b:2202");
        assertThat(engine.nodes("db")).containsExactly("d:2204");
    }

    @Test
    void aMachineThatMovedOutOfALockedClusterCannotBeLockedYet() {
        engine.lock("web", "run");

        engine.save(cluster("renamed", "hosts", "x:2202"), DB);

        assertThat(engine.inForce.overlap(List.of("db", "renamed")))
                .hasValueSatisfying(why -> assertThat(why).contains("node x of renamed", "cluster web"));
        assertThat(engine.inForce.overlap(List.of("db"))).isEmpty();
        release("run");
        assertThat(engine.inForce.overlap(List.of("renamed"))).isEmpty();
    }

    @Test
    void aCopyThatHasBecomeFaultyIsNamedAndDoesNotStopTheStart() throws IOException {
        Path certificate = write(folder.resolve("ca.pem"), "");
        new Engine("first", text(WEB, bmc("ca.pem"))).lock("web", "run");
        Files.delete(certificate);

        Engine restarted = new Engine("first", text(WEB));
        restarted.save(OTHER_WEB);

        assertThat(restarted.inForce.withoutTheirCopy()).containsExactly("web");
        assertThat(restarted.nodes("web")).containsExactly("a:2201", "b:2202");
    }

    @Test
    void listenersLearnOfEachChangeOnceAndAreRepeatedIfTheyFail() {
        List<List<String>> seen = new ArrayList<>();
        engine.inForce.inventory().onChange(() -> {
            seen.add(engine.nodes("web"));
            if (seen.size() == 1) {
                throw new IllegalStateException("not now");
            }
        });

        engine.save(OTHER_WEB);
        engine.save("# only a comment\n", OTHER_WEB);

        assertThat(seen).containsExactly(List.of("a:2299"), List.of("a:2299"));
    }
}
