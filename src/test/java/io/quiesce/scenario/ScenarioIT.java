package io.quiesce.scenario;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Target;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;

/** The base of all scenarios. Each test starts with reset hosts and no run. */
@InLab
public abstract class ScenarioIT {

    public static final Map<String, Object> SHUTDOWN =
            Map.of("cluster", LabHosts.CLUSTER, "reason", "power work in the server room");

    static {
        // when a node goes off during a read-only command, its SSH server throws on a thread of the JDK, which would
        // fail any await
        Awaitility.doNotCatchUncaughtExceptionsByDefault();
    }

    @LocalServerPort
    public int port;

    @Autowired
    public JdbcClient jdbc;

    @Autowired
    public CommandRunner wire;

    public LabHosts hosts;

    /** The cluster of the lab that the scenarios are about. */
    public String cluster() {
        return LabHosts.CLUSTER;
    }

    @BeforeEach
    public void beginWithAllNew() {
        hosts = new LabHosts(port, cluster());
        jdbc.sql("delete from memo where name = 'final check'").update();
        Desk admin = new Desk(port, "admin");
        JsonNode left = admin.get("/engine-rest/process-instance?rootProcessInstances=true")
                .body();
        for (JsonNode instance : left) {
            for (String fault : List.of("unreachable", "hangs", "slow", "host-key-changed")) {
                hosts.nodes().forEach(node -> hosts.fix(node, fault));
            }
            admin.delete("/engine-rest/process-instance/" + instance.path("id").asText() + "?skipCustomListeners=true");
        }
        await().atMost(Duration.ofSeconds(40)).until(() -> {
            // removes cluster locks that runs of earlier tests kept for an administrator
            jdbc.sql("delete from lease where state = 'unknown'").update();
            return leases() == 0;
        });
        jdbc.sql("delete from power_failure").update();
        hosts.reset();
    }

    public long leases() {
        return jdbc.sql("select count(*) from lease").query(Long.class).single();
    }

    /** Runs a command line on a node outside any run, and returns its output. */
    public String byHand(String node, String line) {
        return byHand(cluster(), node, line);
    }

    public String byHand(String cluster, String node, String line) {
        Command command = Command.readOnly("by-hand-" + UUID.randomUUID(), line, Duration.ofSeconds(30));
        return ((Exited) wire.run(new Target(cluster, node), command)).out().text();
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
