package io.quiesce.record.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.basics.Json;
import io.quiesce.record.transcript.Answer;
import io.quiesce.record.transcript.Answer.AnsweredTask;
import io.quiesce.record.transcript.DecisionScope;
import io.quiesce.record.transcript.Decisions;
import io.quiesce.record.transcript.Question;
import io.quiesce.record.transcript.TestRows;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Each case holds for new events, and for those that an earlier release has stored without an index. */
class HostIndexTest {

    private final DataSource database = database();
    private final JdbcClient jdbc = JdbcClient.create(database);
    private final AuditLog log = AuditInMemory.log(database, Clock.systemUTC());

    DataSource database() {
        return TestRows.migratedDatabase();
    }

    @BeforeEach
    void startARun() {
        List.of("e1", "e10", "e2", "off")
                .forEach(node -> jdbc.sql(
                                "insert into seen_node (cluster, node, presence, seen_at) values ('ovs', ?, 'DOWN', current_timestamp)")
                        .param(node)
                        .update());
        start("run", "");
    }

    private void start(String runId, String parent) {
        log.record(event(AuditKind.RUN_STARTED)
                .withRun(runId)
                .withRunbook("stop")
                .withCluster("ovs")
                .with("parent", parent));
    }

    private static AuditEvent event(AuditKind kind) {
        return AuditEvent.of(kind, "olga", "text").withRun("run");
    }

    private void change(String runId, String... nodes) {
        Stream.of(nodes)
                .forEach(node ->
                        log.record(event(AuditKind.HOST_CHANGED).withRun(runId).withNode(node)));
    }

    private List<String> hostsWithDecisions() {
        String sql = "select count(event_no) from (%s) found".formatted(HostIndex.DECISIONS_OF_HOST);
        return Stream.of("e1", "e10", "e2", "off")
                .filter(node -> TestRows.number(jdbc, sql, node, node) > 0)
                .toList();
    }

    private void assertAffects(String... hosts) {
        assertThat(hostsWithDecisions()).containsExactly(hosts);
        assertAffectsAfterUpgrade(hosts);
    }

    private void assertAffectsAfterUpgrade(String... hosts) {
        List<AuditEntry> sealed = AuditInMemory.entries(jdbc);
        jdbc.sql("delete from audit_run_host").update();
        jdbc.sql("delete from audit_decision_host").update();

        Flyway.configure()
                .dataSource(database)
                .javaMigrations(new HostsOfEarlierEvents())
                .ignoreMigrationPatterns("*:missing")
                .outOfOrder(true)
                .load()
                .migrate();

        assertThat(hostsWithDecisions()).containsExactly(hosts);
        assertThat(AuditInMemory.entries(jdbc)).isEqualTo(sealed);
    }

    @Test
    void anApprovalAffectsTheHostsThatItsRunAndItsChildrenChangeAndThoseOfItsWarnings() {
        log.record(event(AuditKind.PLAN_APPROVED).with("accepted", "silent off"));
        start("child", "run");
        start("another", "");
        change("run", "e10");
        change("child", "e2");
        change("another", "e1");

        assertAffects("e10", "e2", "off");
    }

    @Test
    void theApprovalOfASiteAffectsTheHostsThatTheTurnsOfItsSeriesChange() {
        log.record(event(AuditKind.PLAN_APPROVED));
        start("series", "run");
        start("turn", "series");
        change("turn", "e2");

        assertAffects("e2");
    }

    @Test
    void eachOfTwoForcesAffectsTheHostsOfItsOwnRequest() {
        requestForce(Clock.systemUTC(), "e1");
        requestForce(Clock.offset(Clock.systemUTC(), Duration.ofMinutes(1)), "e2");

        assertAffects("e1", "e10", "e2");
    }

    /** Of 300 volumes, only the last is on this node, so the event itself does not name it. The others are on e10. */
    private void requestForce(Clock clock, String node) {
        List<Map<String, String>> what = IntStream.range(0, 300)
                .mapToObj(n -> Map.of("what", "vp/" + n, "node", n < 299 ? "e10" : node))
                .toList();
        Set<String> volumes = what.stream().map(row -> row.get("what")).collect(Collectors.toSet());
        new Decisions(jdbc, clock, AuditInMemory.log(database, clock))
                .record(new Answer(
                        new AnsweredTask("run", "run", "t-" + node, "Task_Any", Question.LONG_WAIT),
                        "olga",
                        "proceed",
                        "",
                        "{}",
                        new DecisionScope("sampleFlush", volumes),
                        Optional.of(Json.write(Map.of("what", what)))));
    }

    @Test
    void aForceAffectsTheHostsOfAllItsObjectsAndNoOthers() {
        change("run", "e1", "e10", "e2");

        requestForce(Clock.systemUTC(), "e2");

        assertAffects("e10", "e2");
    }

    @ParameterizedTest
    @CsvSource({"'vp/a, vp/b', 2", "'e1/web, e1/db', 90", "'e1/web, e1…', 2"})
    void aForceWhoseHostsAreInDoubtCountsForTheWholeRun(String objects, int count) {
        change("run", "e1", "e2");
        log.record(event(AuditKind.FORCED).with("objects", objects).with("objectCount", count));

        assertAffects("e1", "e2");
    }

    @Test
    void aSkippedNodeOfASeriesAffectsNoOther() {
        change("run", "e1");
        log.record(event(AuditKind.DECISION).withNode("e2"));

        assertAffects("e2");
    }

    @Test
    void anImportedApprovalTakesItsHostsFromTheRecord() {
        new AuditRows(jdbc).insertImported(Instant.EPOCH, event(AuditKind.PLAN_APPROVED));
        String sql = """
                insert into command (command_id, root_id, work_id, step, person, cluster, node, kind, line, input, sent_at)
                values ('c', 'run', 'w', 's', 'olga', 'ovs', ?, ?, 'true', '', current_timestamp)""";
        jdbc.sql(sql).params("e1", "read").update();
        jdbc.sql(sql).params("e2", "act").update();

        assertAffectsAfterUpgrade("e2");
    }
}
