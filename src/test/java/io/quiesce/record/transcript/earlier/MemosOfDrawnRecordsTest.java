package io.quiesce.record.transcript.earlier;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.record.transcript.TestRows;
import io.quiesce.run.lock.BmcsInMemory;
import io.quiesce.run.lock.Memo;
import io.quiesce.run.lock.Memos;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.RunsInMemory;
import io.quiesce.steps.support.CommandMemos;
import io.quiesce.steps.support.CommandProgress;
import io.quiesce.steps.support.NodeMemos;
import io.quiesce.steps.support.Placeholders;
import java.time.Clock;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MemosOfDrawnRecordsTest {

    private static final OffsetDateTime THEN = OffsetDateTime.parse("2026-03-01T10:00:00Z");

    private final DataSource database = database();
    private final BmcsInMemory stores = new BmcsInMemory(database);
    private final Memos memos = stores.memos(Clock.systemUTC());

    DataSource database() {
        return TestRows.emptyDatabase();
    }

    @BeforeEach
    void theSchemaWithATableForEachKind() {
        TestRows.migrate(database, "82");
    }

    private void store(String table, String run, String body) {
        stores.jdbc()
                .sql("insert into %s (root_id, cluster, made_at, body) values (?, 'east', ?, ?)".formatted(table))
                .params(run, THEN, body)
                .update();
    }

    private void upgrade() {
        Flyway.configure()
                .dataSource(database)
                .javaMigrations(new MemosOfDrawnRecords())
                .ignoreMigrationPatterns("*:missing")
                .target("87")
                .load()
                .migrate();
    }

    @Test
    void eachFieldAndEachInternalListBecomesAMemo() {
        store("drawn_record", "run", """
                {"values": {"osds": ["0", "3"], "drained nodes": ["n1"], "lost nodes": ["n2"], "hostsAbsent": ["n3"],
                            "hosts kept on": ["n4"], "health without n1,n2": ["{\\"subject\\": \\"n3\\"}"]},
                 "off": ["n5"], "lastToAnswer": "n6", "failedTries": {},
                 "visits": {"work": {"since": "1970-01-01T00:00:00Z", "begun": ["n2"], "done": [], "answers": {}}}}""");

        upgrade();

        Run run = RunsInMemory.of("run", null, RunsInMemory.sources(stores, Clock.systemUTC()));
        assertThat(run.memory().get(Placeholders.GIVEN)).isEqualTo(Map.of("osds", List.of("0", "3")));
        assertThat(Stream.of(NodeMemos.DRAINED, NodeMemos.LOST, NodeMemos.ABSENT, NodeMemos.KEPT_ON, NodeMemos.OFF)
                        .flatMap(memo -> run.memory().get(memo).stream()))
                .containsExactly("n1", "n2", "n3", "n4", "n5");
        assertThat(CommandMemos.progress(run))
                .contains(CommandProgress.from(Instant.EPOCH).withBegun(List.of("n2")));
        assertThat(body("lastToAnswer")).isEqualTo("\"n6\"");
        assertThat(body("health without")).isEqualTo("{\"n1,n2\":[{\"subject\":\"n3\"}]}");
    }

    @Test
    void theOtherRecordsKeepTheirTextClusterAndTime() {
        List<String> tables = List.of(
                "shutdown_record",
                "health_record",
                "rabbit_record",
                "leave_record",
                "check_record",
                "final_check_record");
        tables.forEach(table -> store(table, "run", "[\"%s\"]".formatted(table)));

        upgrade();

        assertThat(Stream.of("shutdown", "health", "rabbit", "leave", "checks", "final check")
                        .flatMap(name -> memos.findLatest(Memo.ofNames(name), "east", 5).stream()))
                .isEqualTo(tables.stream()
                        .map(table -> new Memos.Dated<>("run", THEN.toInstant(), List.of(table)))
                        .toList());
    }

    @Test
    void noRowIsLostBetweenTwoBatches() {
        IntStream.range(0, 1001).forEach(number -> store("drawn_record", "run" + number, "{\"off\": [\"n1\"]}"));

        upgrade();

        assertThat(memos.findLatest(NodeMemos.OFF, "east", 2000)).hasSize(1001);
    }

    private String body(String name) {
        return TestRows.text(stores.jdbc(), "select body from memo where name = ?", name);
    }
}
