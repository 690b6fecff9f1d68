package io.quiesce.automation.metrics;

import static io.quiesce.support.Runs.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.core.basics.Json;
import io.quiesce.core.facts.ClusterState;
import io.quiesce.core.facts.DueReboots;
import io.quiesce.record.transcript.Sample;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.run.execution.Diagrams;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.run.step.Hang;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.ToldSteps;
import io.quiesce.support.InEngine;
import io.quiesce.support.Part;
import io.quiesce.support.Runs;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.camunda.bpm.engine.IdentityService;
import org.camunda.bpm.engine.RuntimeService;
import org.camunda.bpm.engine.identity.User;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Tests the metrics that Prometheus scrapes during runs. */
@InEngine
@Tag(Part.STORIES)
class GaugesIT {

    private static final Pattern NAME = Pattern.compile("\\bquiesce_[a-z_]+");

    @LocalServerPort
    int port;

    @Autowired
    private JdbcClient jdbc;

    @Autowired
    Runs runs;

    @Autowired
    ToldSteps steps;

    @Autowired
    ClusterLocks locks;

    @Autowired
    Transcript transcript;

    @Autowired
    RuntimeService runtime;

    @Autowired
    IdentityService identities;

    /** The runs that do not end by themselves. */
    private final List<String> started = new ArrayList<>();

    @BeforeEach
    void anAuditor() {
        if (identities.createUserQuery().userId("prometheus").count() == 0) {
            User user = identities.newUser("prometheus");
            user.setPassword("secret-of-prometheus");
            identities.saveUser(user);
            identities.createMembership("prometheus", "auditor");
        }
    }

    @AfterEach
    void nothingIsLeft() {
        steps.letAllGo();
        locks.findByCluster("test-ovs").ifPresent(lock -> locks.release(lock.runId()));
        started.stream()
                .filter(run -> !runs.isOver(run))
                .forEach(run -> runtime.deleteProcessInstance(run, "the test is over"));
        jdbc.sql("delete from readiness").update();
        jdbc.sql("delete from cluster_state").update();
    }

    /** Other tests share this application, so their leftovers may be counted too. */
    @Test
    void aScrapeTellsWhatIsGoingOnByTheNamesInTheManual() throws Exception {
        Hang hang = steps.hanging(Outcome.done());
        steps.tell("watched, at work", hang);
        steps.tell("watched, breaks", context -> {
            throw new IllegalStateException("nobody thought of this");
        });
        String draining = runs.start(Diagrams.oneStep(), "watched, at work");
        String broken = runs.start(Diagrams.oneStep(), "watched, breaks");
        started.add(broken);
        locks.take(new ClusterLock("test-ovs", draining, "oneStep", "olga", "a reason", Map.of(), Instant.now()));
        transcript.forRun(draining).recordSample("flush", new Sample(Instant.now(), 5, 9, "volumes", "[]", ""));
        transcript.forRun(draining).recordSample("flush", new Sample(Instant.now(), 4, 9, "volumes", "[]", ""));
        jdbc.sql("""
                insert into readiness (cluster, runbook, node, by_timer, answer, reason, run_id, changed_by, checked_at)
                values ('test-ovs', 'watched', 'n1', false, 'BLOCKED', '', '', '', current_timestamp)""").update();
        jdbc.sql("insert into cluster_state (status_run, cluster, checked_at, body) values ('s', 'test-ovs', now(), ?)")
                .param(Json.write(new ClusterState(
                        "test-ovs",
                        "s",
                        Instant.ofEpochSecond(1_000),
                        List.of(),
                        Map.of(),
                        null,
                        new DueReboots(List.of("n1"), List.of()),
                        false)))
                .update();
        hang.awaitBegun(1);
        runs.awaitIncident(broken);
        runs.deploy(question());
        started.add(runtime.startProcessInstanceByKey("watched", "test-ovs/n1").getId());
        started.add(runtime.startProcessInstanceByKey("watched", "test-ovs").getId());
        String child =
                runtime.startProcessInstanceByKey("watched", "test-ovs/n2").getId();
        started.add(child);
        jdbc.sql("update run set parent_id = ? where id = ?")
                .params(draining, child)
                .update();

        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(scraped().lines())
                        .contains(
                                "quiesce_runs{cluster=\"test-ovs\",runbook=\"watched\"} 2.0",
                                "quiesce_questions{group=\"watchers\"} 3.0",
                                "quiesce_drain_left{cluster=\"test-ovs\",unit=\"volumes\"} 4.0",
                                "quiesce_readiness{answer=\"blocked\",cluster=\"test-ovs\",node=\"n1\",runbook=\"watched\"} 1.0",
                                "quiesce_readiness{answer=\"ready\",cluster=\"test-ovs\",node=\"n1\",runbook=\"watched\"} 0.0",
                                "quiesce_cluster_state{cluster=\"test-ovs\",state=\"unknown\"} 1.0",
                                "quiesce_cluster_state_timestamp_seconds{cluster=\"test-ovs\"} 1000.0",
                                "quiesce_hosts_needing_reboot{cluster=\"test-ovs\"} 1.0",
                                "quiesce_engine_may_act 1.0"));

        String scraped = scraped();
        assertThat(scraped)
                .containsPattern("quiesce_steps\\{state=\"working\"} [1-9]")
                .containsPattern("quiesce_steps\\{state=\"stuck\"} [1-9]")
                .containsPattern("quiesce_oldest_question_seconds\\{group=\"watchers\"} [0-9]{1,2}\\.0")
                .contains("jvm_memory_used_bytes", "hikaricp_connections_active", "disk_free_bytes", "disk_total_bytes")
                .doesNotContain(draining, "olga", "a reason", "http_server_requests");
        assertThat(names(Files.readString(Path.of("docs/alerts.yml"))))
                .isNotEmpty()
                .isSubsetOf(names(scraped));
        assertThat(names(Files.readString(Path.of("docs/reference/events-and-metrics.md"))))
                .isEqualTo(described(scraped));
    }

    /** Returns the metric names without the three series that each histogram adds. */
    private static Set<String> described(String scraped) {
        Set<String> named = names(scraped);
        named.removeIf(name -> name.matches(".*_(bucket|count|sum)"));
        return named;
    }

    private static Set<String> names(String text) {
        Set<String> names = new TreeSet<>();
        for (Matcher name = NAME.matcher(text); name.find(); ) {
            names.add(name.group());
        }
        return names;
    }

    private static BpmnModelInstance question() {
        return Bpmn.createExecutableProcess("watched")
                .startEvent()
                .userTask("Task_Ask")
                .camundaCandidateGroups("watchers")
                .endEvent()
                .done();
    }

    private String scraped() throws Exception {
        String login =
                Base64.getEncoder().encodeToString("prometheus:secret-of-prometheus".getBytes(StandardCharsets.UTF_8));
        return HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/actuator/prometheus"))
                                .header("Authorization", "Basic " + login)
                                .build(),
                        BodyHandlers.ofString())
                .body();
    }
}
