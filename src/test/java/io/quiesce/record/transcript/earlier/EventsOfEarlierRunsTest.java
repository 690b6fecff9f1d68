package io.quiesce.record.transcript.earlier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.quiesce.record.audit.AuditEntry;
import io.quiesce.record.audit.AuditInMemory;
import io.quiesce.record.transcript.TestRows;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.UUID;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.migration.JavaMigration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;

class EventsOfEarlierRunsTest {

    private static final Instant THEN = Instant.parse("2025-03-01T10:00:00Z");
    private static final String REQUEST =
            "{'force':{'askedBy':'olga','choice':'destroy','what':[{'what':'web','node':'n1'}]}}";

    private final DataSource database = database();
    private final JdbcClient jdbc = JdbcClient.create(database);

    DataSource database() {
        return TestRows.emptyDatabase();
    }

    @BeforeEach
    void anEarlierSchema() {
        TestRows.migrate(database, "13");
    }

    private void decided(String taskId, String task, String person, String choice, String comment, String shown) {
        jdbc.sql("insert into decision (root_id, task_id, task, person, decided_at, choice, comment_text, shown)"
                        + " values ('run', ?, ?, ?, ?, ?, ?, ?)")
                .params(taskId, task, person, THEN.atOffset(ZoneOffset.UTC), choice, comment, shown.replace('\'', '"'))
                .update();
    }

    private void answered(String task, String person, String choice, String comment, String shown) {
        decided(UUID.randomUUID().toString(), task, person, choice, comment, shown);
    }

    private List<AuditEntry> upgrade() {
        Flyway.configure()
                .dataSource(database)
                .javaMigrations(new EventsOfEarlierRuns())
                .ignoreMigrationPatterns("*:missing")
                .load()
                .migrate();
        return AuditInMemory.entries(jdbc);
    }

    @Test
    void releasedAndTypedDecisionsAreImportedOnce() {
        jdbc.sql(
                        "insert into plan (root_id, cluster, hash, body, made_at) values ('run', 'ovs', '', '', current_timestamp)")
                .update();
        String plan = "{'planView':{'findings':[{'severity':'needs consent','subject':'n2','text':'host says'}]}}";
        answered("Task_ApprovePlan", "arno", "approve", "fine", plan);
        answered("Task_DecideLongVmDrain", "olga", "destroy", "it hangs", "{}");
        answered("Task_ConfirmForce", "arno", "confirm", "agreed", REQUEST);
        answered("Task_ResolveFailure", "olga", "retry", "", "no JSON");
        decided("typed", "Task_ResolveFailure", "olga", "skip", "it is dead", "{}");
        decided("", "the page of the run", "olga", "abort", "called off", "{}");
        TestRows.migrate(database, "30");
        jdbc.sql("update decision set question = 'resolve-failure', step = 's', objects = '[\"n3\"]', unclear = '[]'"
                        + " where task_id = 'typed'")
                .update();

        List<AuditEntry> events = upgrade();

        assertThat(events)
                .extracting(
                        AuditEntry::kind,
                        AuditEntry::person,
                        AuditEntry::secondPerson,
                        AuditEntry::comment,
                        AuditEntry::forced,
                        event -> event.detail("objects") + event.detail("accepted"))
                .containsExactly(
                        tuple("plan-approved", "arno", "", "fine", true, "n2"),
                        tuple("force-requested", "olga", "", "it hangs", false, "n1/web"),
                        tuple("forced", "olga", "arno", "it hangs", true, "n1/web"),
                        tuple("decision", "olga", "", "", false, ""),
                        tuple("decision", "olga", "", "it is dead", true, "n3"),
                        tuple("run-aborted", "olga", "", "called off", false, ""));
        assertThat(events.get(2).detail("secondComment")).isEqualTo("agreed");
        assertThat(events)
                .extracting(AuditEntry::imported, AuditEntry::at, AuditEntry::cluster)
                .containsOnly(tuple(true, THEN, "ovs"));
        assertThat(events.toString()).doesNotContain("host says");
        assertThat(upgrade()).isEqualTo(events);
    }

    /** Flyway refuses a database that has recorded other values. */
    @Test
    void theMigrationKeepsItsIdentity() {
        JavaMigration migration = new EventsOfEarlierRuns();

        assertThat(migration.getVersion()).hasToString("56.1");
        assertThat(migration.getDescription()).isEqualTo("events of earlier runs");
        assertThat(migration.getChecksum()).isNull();
        assertThat(migration.canExecuteInTransaction()).isTrue();
    }
}
