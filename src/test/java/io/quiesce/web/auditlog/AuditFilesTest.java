package io.quiesce.web.auditlog;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.basics.Json;
import io.quiesce.record.audit.AuditEntry;
import io.quiesce.record.audit.AuditEvent;
import io.quiesce.record.audit.AuditKind;
import java.io.IOException;
import java.io.StringReader;
import java.time.ZoneId;
import java.util.List;
import java.util.function.Supplier;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVRecord;
import org.junit.jupiter.api.Test;

class AuditFilesTest {

    private static final AuditEntry FORCE = Entry.of(
            7,
            "2027-01-12T18:02:30Z",
            AuditEvent.of(AuditKind.FORCED, "olga", "Forced the stop")
                    .withSecondPerson("abe")
                    .withComment("Its power supply,\n\"PSU 2\", is failing.")
                    .with("secondComment", "=1+1")
                    .asForced());
    private static final AuditEntry LOGIN =
            Entry.of(6, "2027-01-12T18:00:00Z", AuditEvent.of(AuditKind.LOGIN_FAILED, "@SUM(A1)", "a;-2"));

    private static Supplier<List<AuditEntry>> twoBatches() {
        return List.of(List.of(FORCE), List.of(LOGIN), List.<AuditEntry>of()).iterator()::next;
    }

    @Test
    void theCsvHasBothPeopleAndBothCommentsAndNoFormula() throws IOException {
        StringBuilder out = new StringBuilder();

        AuditFiles.csv(twoBatches(), ZoneId.of("Europe/Berlin"), out);

        List<CSVRecord> rows = CSVFormat.RFC4180
                .builder()
                .setHeader()
                .get()
                .parse(new StringReader(out.toString()))
                .getRecords();
        assertThat(rows).hasSize(2).allMatch(CSVRecord::isConsistent);
        assertThat(rows.get(0).toMap())
                .containsEntry("time", "2027-01-12T18:02:30Z")
                .containsEntry("time_local", "2027-01-12 19:02:30")
                .containsEntry("person", "olga")
                .containsEntry("second_person", "abe")
                .containsEntry("forced", "true")
                .containsEntry("comment", FORCE.comment())
                .containsEntry("second_comment", "'=1+1");
        assertThat(rows.get(1).toMap()).containsEntry("person", "'@SUM(A1)").containsEntry("text", "a;'-2");
    }

    @Test
    void theJsonIsAnArrayOfTheSealedLines() throws IOException {
        StringBuilder out = new StringBuilder();
        StringBuilder empty = new StringBuilder();

        AuditFiles.json(twoBatches(), out);
        AuditFiles.json(List::of, empty);

        assertThat(out.toString().lines()).containsExactly("[", FORCE.jsonLine() + ",", LOGIN.jsonLine(), "]");
        assertThat(Json.parse(empty.toString()).orElseThrow().isArray()).isTrue();
    }
}
