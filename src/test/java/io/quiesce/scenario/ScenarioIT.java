package io.quiesce.scenario;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.command.Command;
import io.quiesce.command.CommandResult.Exited;
import io.quiesce.command.CommandRunner;
import io.quiesce.command.Target;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInfo;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;

/** The base of all scenarios. Each test starts with reset hosts and no run. */
@InLab
public abstract class ScenarioIT {

    public static final Map<String, Object> SHUTDOWN =
            Map.of("cluster", LabHosts.CLUSTER, "reason", "power work in the server room");

    /** Whether the tests that evaluate all scenarios afterwards run too. */
    private static final boolean ALL_TESTS = Boolean.getBoolean("allTests");

    @LocalServerPort
    public int port;

    @Autowired
    public JdbcClient jdbc;

    @Autowired
    public CommandRunner wire;

    public LabHosts hosts;

    private Instant begun = Instant.now();

    /** The cluster of the lab that the scenarios are about. */
    public String cluster() {
        return LabHosts.CLUSTER;
    }

    @BeforeEach
    public void beginWithAllNew() {
        hosts = new LabHosts(port, cluster());
        Desk admin = new Desk(port, "admin");
        JsonNode left = admin.get("/engine-rest/process-instance?rootProcessInstances=true")
                .body();
        for (JsonNode instance : left) {
            for (String fault : List.of("unreachable", "hangs", "slow", "host-key-changed")) {
                hosts.nodes().forEach(node -> hosts.mend(node, fault));
            }
            admin.delete("/engine-rest/process-instance/" + instance.path("id").asText() + "?skipCustomListeners=true");
        }
        await().atMost(Duration.ofSeconds(40)).until(() -> {
            // removes leases that runs of earlier tests kept for an administrator
            jdbc.sql("delete from lease where state = 'unknown'").update();
            return leases() == 0;
        });
        hosts.reset();
        begun = Instant.now();
    }

    /** For {@link ReachedFlowNodesIT}. Each test has its own file, so that running one again keeps what others reached. */
    @AfterEach
    void writeDownWhichFlowNodesWereReached(TestInfo test) throws IOException {
        if (!ALL_TESTS) {
            return;
        }
        Files.createDirectories(ReachedFlowNodesIT.REACHED);
        List<String> reached = jdbc.sql("select distinct proc_def_key_ || ' ' || act_id_ from act_hi_actinst")
                .query(String.class)
                .list();
        String name = test.getTestClass().orElseThrow().getSimpleName() + "-"
                + test.getTestMethod().orElseThrow().getName();
        Files.write(ReachedFlowNodesIT.REACHED.resolve(name + ".txt"), reached);
    }

    /** Saves records for {@link DrawnPathsIT}. Runs that are still active when their test ends are left out. */
    @AfterEach
    void fileTheRecordsOfRunsThatAreOver(TestInfo test) throws IOException {
        if (!ALL_TESTS) {
            return;
        }
        Files.createDirectories(DrawnPathsIT.RECORDS);
        List<String> runs = jdbc.sql(
                        "select proc_inst_id_ from act_hi_procinst where super_process_instance_id_ is null"
                                + " and end_time_ is not null and start_time_ >= ?")
                .param(Timestamp.from(begun))
                .query(String.class)
                .list();
        for (String run : runs) {
            Files.write(
                    DrawnPathsIT.RECORDS.resolve(
                            test.getTestClass().orElseThrow().getSimpleName() + "-" + run + ".html"),
                    new Desk(port, "auditor").file("/runs/" + run + "/record.html"));
        }
    }

    public long leases() {
        return jdbc.sql("select count(*) from lease").query(Long.class).single();
    }

    /** Makes Quiesce probe the nodes of an open failure at once, instead of after a minute. */
    public void lookNow(Run run) {
        int before = looks(run);
        await().atMost(Duration.ofMinutes(1)).until(() -> {
            jdbc.sql(
                            "update work set due_at = created_at where root_id = ? and bean = 'retryOnceMended' and state = 'QUEUED'")
                    .param(run.id())
                    .update();
            return looks(run) > before;
        });
    }

    private int looks(Run run) {
        return jdbc.sql(
                        "select count(*) from command where root_id = ? and step = 'Task_ResolveFailure' and line = 'true'"
                                + " and ended_at is not null")
                .param(run.id())
                .query(Integer.class)
                .single();
    }

    /** Who answered what about failures, and why. */
    public List<String> answersToFailures(Run run) {
        return jdbc.sql("select person || ': ' || choice || ': ' || comment_text from decision where root_id = ?"
                        + " and task = 'Task_ResolveFailure' order by no")
                .param(run.id())
                .query(String.class)
                .list();
    }

    /** Runs a command line on a node outside any run, and returns its output. */
    public String byHand(String node, String line) {
        Command command = Command.read("by-hand-" + UUID.randomUUID(), line, Duration.ofSeconds(30));
        return ((Exited) wire.run(new Target(cluster(), node), command)).out().text();
    }

    public Desk.Answer tryToStart(String person, Map<String, Object> values) {
        return tryToStart(person, "open-vstorage-shutdown", values);
    }

    public Desk.Answer tryToStart(String person, String runbook, Map<String, Object> values) {
        return new Desk(port, person).start(runbook, values);
    }

    public Run start(Map<String, Object> values) {
        return start("open-vstorage-shutdown", values);
    }

    public Run start(String runbook, Map<String, Object> values) {
        return Run.start(port, runbook, values);
    }

    public Run startAndApprove() {
        Run run = start(SHUTDOWN);
        run.approve();
        return run;
    }

    public long commands(Run run) {
        return jdbc.sql("select count(*) from command where root_id = ?")
                .param(run.id())
                .query(Long.class)
                .single();
    }

    public List<String> notes(Run run) {
        return jdbc.sql("select text from note where root_id = ? order by no")
                .param(run.id())
                .query(String.class)
                .list();
    }
}
