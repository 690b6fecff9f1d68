package io.quiesce.automation.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.facts.Readiness;
import io.quiesce.core.facts.Readiness.Answer;
import io.quiesce.record.transcript.TestRows;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.lock.ReadOnlyRun;
import io.quiesce.run.lock.ReadOnlyRuns;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Map;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;

class ScheduleTablesTest {

    private static final ScheduleKey SUBJECT = new ScheduleKey("east", "ceph-shutdown", "");
    private static final Instant NOON = Instant.parse("2026-01-31T12:00:00.123Z");

    private final JdbcClient jdbc = JdbcClient.create(database());

    DataSource database() {
        return TestRows.migratedDatabase();
    }

    @Test
    void onlyOneEngineClaimsADueEntry() {
        ScheduleRows rows = new ScheduleRows(jdbc);
        rows.add(SUBJECT, Instant.EPOCH);
        rows.add(SUBJECT, NOON);

        assertThat(rows.claim(SUBJECT, Instant.EPOCH, NOON)).isTrue();
        assertThat(rows.claim(SUBJECT, Instant.EPOCH, NOON)).isFalse();
        assertThat(rows.findAll()).isEqualTo(Map.of(SUBJECT, NOON));
    }

    @Test
    void onlyOneEngineClaimsAWindow() {
        WindowRows rows = new WindowRows(jdbc);
        rows.add("entry", Instant.EPOCH);
        rows.add("entry", NOON);
        WindowRows.Row read = rows.findAll().get("entry");

        assertThat(rows.claim(read, NOON)).isTrue();
        rows.saveRun("entry", "run");
        assertThat(rows.claim(read, NOON)).isFalse();
        assertThat(rows.findAll().values()).containsExactly(new WindowRows.Row("entry", NOON, "run"));
    }

    @Test
    void readinessNeedsItsLastRunAndTheOneThatChangedIt() {
        Readinesses readinesses = new Readinesses(jdbc);

        assertThat(readinesses.save(SUBJECT, false, Answer.UNKNOWN, "refused", "", NOON))
                .isEmpty();
        readinesses.save(SUBJECT, false, Answer.READY, "", "a", NOON);
        readinesses.save(SUBJECT, false, Answer.BLOCKED, "off", "b", NOON.plusSeconds(1));
        readinesses.save(SUBJECT, false, Answer.BLOCKED, "off", "c", NOON.plusSeconds(2));
        readinesses.save(SUBJECT, false, Answer.BLOCKED, "still off", "d", NOON.plusSeconds(3));

        assertThat(readinesses.findAll())
                .containsExactly(new Readiness(
                        "east",
                        "ceph-shutdown",
                        "",
                        Answer.BLOCKED,
                        "still off",
                        "d",
                        NOON.plusSeconds(3),
                        NOON,
                        null));
        assertThat(readinesses.neededRunIds()).containsExactlyInAnyOrder("b", "d");
    }

    @Test
    void onlyOldRoutineRunsAreSurplus() {
        ended("by a person", "east", false, 0);
        ended("elsewhere", "west", true, 1);
        ended("old", "east", true, 2);
        ReadOnlyRuns runs = ended("new", "east", true, 3);

        assertThat(runs.findSurplus(1)).containsExactly("old");
        assertThat(runs.find("new").orElseThrow().answer())
                .as("the first answer")
                .isEqualTo(Answer.READY);
    }

    private ReadOnlyRuns ended(String id, String cluster, boolean routine, int minute) {
        ReadOnlyRuns runs = new ReadOnlyRuns(jdbc, Clock.fixed(NOON.plus(Duration.ofMinutes(minute)), ZoneOffset.UTC));
        runs.begin(
                new ClusterLock(cluster, id, "ceph-shutdown", "olga", "why", Map.of(), NOON),
                ReadOnlyRun.Kind.PLAN_ONLY,
                routine);
        runs.saveAnswer(id, Answer.READY, "");
        runs.saveAnswer(id, Answer.UNKNOWN, "timed out");
        runs.saveEnd(id);
        return runs;
    }
}
