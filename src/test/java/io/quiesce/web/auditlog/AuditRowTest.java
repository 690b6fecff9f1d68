package io.quiesce.web.auditlog;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.record.audit.AuditEntry;
import io.quiesce.record.audit.AuditEvent;
import io.quiesce.record.audit.AuditKind;
import java.time.ZoneId;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class AuditRowTest {

    private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");
    private static final AuditEvent DECISION =
            AuditEvent.of(AuditKind.DECISION, "olga", "Resumed").withRun("a");

    private static final List<AuditEntry> ENTRIES = List.of(
            Entry.of(6, "2027-01-12T21:29:40Z", change("a", "ce-2")),
            Entry.of(5, "2027-01-12T21:25:00Z", DECISION),
            Entry.of(4, "2027-01-12T21:21:00Z", change("b", "ed-1")),
            Entry.of(3, "2027-01-12T20:34:10Z", change("a", "ce-1")),
            Entry.of(2, "2027-01-11T23:10:00Z", change("b", "ed-1")),
            Entry.of(1, "2027-01-11T22:50:00Z", change("b", "ed-1")));

    private static AuditEvent change(String run, String node) {
        return AuditEvent.of(AuditKind.HOST_CHANGED, "olga", "Stopped")
                .withRun(run)
                .withNode(node);
    }

    private static List<Long> numbers(AuditRow row) {
        return row.lines().stream().map(line -> line.entry().no()).toList();
    }

    @Test
    void foldsTheChangesOfEachRunAndLocalDayAndLeavesDecisionsVisible() {
        List<AuditRow> rows = AuditRow.of(ENTRIES, Set.of(), BERLIN);

        assertThat(rows)
                .map(AuditRowTest::numbers)
                .containsExactly(List.of(6L, 3L), List.of(5L), List.of(4L, 2L), List.of(1L));
        assertThat(rows).map(AuditRow::day).containsExactly("Tue 12 Jan 2027", "", "", "Mon 11 Jan 2027");
        assertThat(rows.get(0).title()).isEqualTo("Changed 2 hosts");
        assertThat(rows.get(0).extent()).isEqualTo("2 changes since 21:34");
        assertThat(rows.get(2).title()).isEqualTo("Changed ed-1");
    }

    @Test
    void nothingUnsealedStandsBelowTheSealEvenIfItWasCommittedLate() {
        List<AuditRow> rows = AuditRow.of(ENTRIES, Set.of(6L, 4L), BERLIN);

        assertThat(rows).hasSize(6);
        assertThat(rows)
                .filteredOn(AuditRow::firstSealed)
                .map(AuditRowTest::numbers)
                .containsExactly(List.of(3L));
    }

    @Test
    void hasNoSealLineIfTheLastEntryIsUnsealed() {
        assertThat(AuditRow.of(ENTRIES, Set.of(1L), BERLIN)).noneMatch(AuditRow::firstSealed);
    }

    @Test
    void showsCharactersThatCouldDisguiseAComment() {
        AuditEvent event = DECISION.withComment("a\u202Eb")
                .withSecondPerson("x\u200By")
                .with("accepted", "\u202E")
                .with("step", "s");

        AuditLine line = new AuditLine(Entry.of(1, "2027-01-12T21:29:40Z", event), BERLIN);

        assertThat(line.comment()).contains("a[U+202E]b");
        assertThat(line.secondPerson()).isEqualTo("x[U+200B]y");
        assertThat(line.details()).isEqualTo("accepted: [U+202E]");
    }
}
