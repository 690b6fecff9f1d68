package io.quiesce.record.results;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.quiesce.core.basics.SecretMask;
import io.quiesce.record.audit.AuditEntry;
import io.quiesce.record.audit.AuditInMemory;
import io.quiesce.record.audit.AuditKind;
import io.quiesce.record.audit.AuditLog;
import io.quiesce.record.transcript.Origin;
import io.quiesce.record.transcript.TestRows;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.record.transcript.TranscriptsInMemory;
import io.quiesce.web.auditlog.AuditRow;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;

class StepResultsTest {

    private static final Origin ORIGIN = new Origin("run", "work", "Task_Flush", "olga");

    private final DataSource database = database();
    private final JdbcClient jdbc = JdbcClient.create(database);
    private final AuditLog log = AuditInMemory.log(database, Clock.systemUTC());
    private final Transcript transcript =
            TranscriptsInMemory.transcript(jdbc, new DataSourceTransactionManager(database), Clock.systemUTC());
    private final StepResults results = new StepResults(jdbc, transcript, log, Clock.systemUTC());

    DataSource database() {
        return TestRows.migratedDatabase();
    }

    private void save(int volumes, int flushed, String disk) {
        List<ResultRow> rows = IntStream.range(0, volumes)
                .mapToObj(n -> new ResultRow("vp/" + n, "e1", n < flushed, disk, Map.of("disk", disk)))
                .toList();
        results.save(
                ORIGIN, new ResultTable("flush", "Flush", "summary", List.of(ResultColumn.text("disk", "Disk")), rows));
    }

    @Test
    void aResultChangesUntilItIsClosedAndIsLoggedOnceWithEveryRow() {
        save(1000, 0, "a.raw");
        save(1000, 999, "a.raw");
        assertThat(AuditInMemory.entries(jdbc)).isEmpty();

        transcript.runFenced(() -> true, () -> {
            results.close(ORIGIN, "flush");
            return true;
        });
        results.closeAll("run", "olga");
        save(1, 1, "a.raw");

        assertThat(results.findSummaries("run"))
                .extracting(ResultSummary::rowCount, ResultSummary::okCount, ResultSummary::closed)
                .containsExactly(tuple(1000, 999, true), tuple(1, 1, false));
        assertThat(AuditInMemory.entries(jdbc, AuditKind.STEP_EVIDENCE))
                .hasSize(1000)
                .filteredOn(event -> event.detail("ok").equals("false"))
                .extracting(AuditEntry::node, event -> event.detail("object"), event -> event.detail("disk"))
                .containsExactly(tuple("e1", "vp/999", "a.raw"));
        assertThat(AuditRow.of(AuditInMemory.entries(jdbc), Set.of(), ZoneOffset.UTC))
                .extracting(
                        row -> row.lines().size(), row -> row.newest().sign().contains("warning"))
                .containsExactly(tuple(999, false), tuple(1, true), tuple(1, true));
    }

    @Test
    void closingOneKindOfResultLeavesTheOtherOpen() {
        save(1, 1, "a.raw");
        results.save(ORIGIN, new ResultTable("leave", "Leave", "summary", List.of(), List.of()));

        results.close(ORIGIN, "leave");

        assertThat(results.findSummaries("run"))
                .extracting(ResultSummary::kind, ResultSummary::closed)
                .containsExactly(tuple("flush", false), tuple("leave", true));
    }

    @Test
    void aResultHoldsNoSecretAndBelongsToItsRun() {
        SecretMask.KNOWN.add("zqresultsecret");
        save(1, 1, "zqresultsecret\0.raw");
        long no = results.findSummaries("run").get(0).no();

        assertThat(results.find("run", no).toString()).contains("[masked]").doesNotContain("zqresultsecret");
        assertThat(results.find("another", no)).isEmpty();
    }
}
