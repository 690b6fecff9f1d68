package io.quiesce.web.auditlog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.record.audit.AuditEntry;
import io.quiesce.record.audit.AuditEvent;
import io.quiesce.record.audit.AuditInMemory;
import io.quiesce.record.audit.AuditKind;
import io.quiesce.record.transcript.TestRows;
import io.quiesce.web.auditlog.AuditSearch.Found;
import io.quiesce.web.auditlog.AuditSearch.Tab;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;

class AuditSearchTest {

    private static final Instant NOW = Instant.parse("2027-01-12T12:00:00Z");

    private final DataSource database = database();
    private final JdbcClient jdbc = JdbcClient.create(database);
    private final AuditSearch search = new AuditSearch(new JdbcTemplate(database));

    DataSource database() {
        return TestRows.migratedDatabase();
    }

    /** The numbers from 1 to {@code count}, as a table with the column {@code x}. */
    String series(int count) {
        return "system_range(1, %d)".formatted(count);
    }

    @Test
    void eachFilterNarrowsAloneAndTogetherWithOthers() {
        record(1, AuditEvent.of(AuditKind.LOGIN, "abe", "login"));
        record(2, event(AuditKind.HOST_CHANGED, "olga", "change", "ceph", "ce-1"));
        record(
                3,
                event(AuditKind.FORCED, "olga", "force", "edge", "ed-1")
                        .withSecondPerson("abe")
                        .asForced());
        record(30, event(AuditKind.DECISION, "otto", "imported", "ceph", "ce-2").asForced());

        assertThat(texts()).containsExactly("login", "change", "force", "imported");
        assertThat(texts("kind", "decisions")).containsExactly("force", "imported");
        assertThat(texts("period", "day")).containsExactly("login", "change", "force");
        assertThat(texts("from", "2027-01-12T09:00", "to", "2027-01-12T11:00")).containsExactly("change", "force");
        assertThat(texts("cluster", "ceph")).containsExactly("change", "imported");
        assertThat(texts("node", "ce-1")).containsExactly("change");
        assertThat(texts("person", "abe")).containsExactly("login", "force");
        assertThat(texts("forced", "yes")).containsExactly("force", "imported");
        assertThat(texts("forced", "yes", "person", "abe")).containsExactly("force");
        assertThat(texts("forced", "yes", "node", "ce-2")).containsExactly("imported");
        assertThat(texts("person", "olga", "cluster", "ceph")).containsExactly("change");
        assertThat(search.page(query("person", "abe", "kind", "logins")).tabs())
                .filteredOn(tab -> tab.count() > 0)
                .map(tab -> tab.label() + " " + tab.countText())
                .containsExactly("All 2", "Decisions 1", "Logins 1");
    }

    @Test
    void findsAllWordsInTextCommentsAndDetailsAndKnowsNoWildcards() {
        record(
                1,
                AuditEvent.of(AuditKind.FORCED, "olga", "Forced")
                        .withComment("100% sure!")
                        .with("secondComment", "See CHG-1011"));
        record(2, AuditEvent.of(AuditKind.DECISION, "olga", "Skipped").withRun("run-7"));

        assertThat(texts("text", "chg-1011 SURE! forc")).containsExactly("Forced");
        assertThat(texts("text", "%")).containsExactly("Forced");
        assertThat(texts("text", "run-7")).containsExactly("Skipped");
        assertThat(texts("text", "_")).isEmpty();
        assertThat(texts("text", "sure skipped")).isEmpty();
    }

    @Test
    void pagesAndExportsHoldEachEntryOnceAlthoughTimesAreEqual() {
        fill(2_500);
        List<Long> all =
                LongStream.iterate(2_500, no -> no - 1).limit(2_500).boxed().toList();

        Found page = search.page(query("person", "olga"));
        List<Long> paged = new ArrayList<>(numbers(page.entries()));
        while (page.older()) {
            page = search.page(query("person", "olga", "before", page.lastNumber()));
            paged.addAll(numbers(page.entries()));
        }

        assertThat(paged).isEqualTo(all);
        assertThat(page.tabs()).map(Tab::countText).startsWith("1,250+", "0", "1,000+", "0", "250");
        assertThat(exported(query("person", "olga"))).isEqualTo(all);
        assertThatThrownBy(() -> search.page(query("before", "9999"))).isInstanceOf(RequestRefused.class);
    }

    @Test
    void aSearchThatLeavesOutOldEntriesSaysSoButAnExportLeavesOutNone() {
        record(30, event(AuditKind.FORCED, "otto", "CHG-1011", "edge", "ed-1").asForced());
        fill(AuditSearch.RECENT + 1);

        Found recent = search.page(query("text", "CHG-1011"));
        Found whole = search.page(query("text", "CHG-1011", "whole", "yes"));
        Found amongFew = search.page(query("text", "CHG-1011", "forced", "yes"));

        assertThat(recent.entries()).isEmpty();
        assertThat(recent.searchedSince()).contains(NOW);
        assertThat(List.of(whole, amongFew, search.page(query("cluster", "edge"))))
                .allMatch(found ->
                        found.entries().size() == 1 && found.searchedSince().isEmpty());
        assertThat(exported(query("text", "CHG-1011"))).containsExactly(1L);
    }

    @Test
    void combinedFiltersFindOldEntriesHoweverManyOthersMatchOneOfThem() {
        record(30, event(AuditKind.FORCED, "olga", "asked", "edge", "ed-1").asForced());
        record(
                31,
                event(AuditKind.FORCED, "otto", "confirmed", "edge", "ed-1")
                        .withSecondPerson("olga")
                        .asForced());
        fill(AuditSearch.RECENT + 1);
        jdbc.sql("update audit_event set forced = true, node = 'ed-1' where cluster = ''")
                .update();

        assertThat(texts("person", "olga", "cluster", "edge")).containsExactly("asked", "confirmed");
        assertThat(texts("forced", "yes", "cluster", "edge")).containsExactly("asked", "confirmed");
        assertThat(texts("node", "ed-1", "person", "otto")).containsExactly("confirmed");
        assertThat(texts("person", "olga", "cluster", "edge", "text", "ask")).containsExactly("asked");
    }

    @Test
    void aWordOfManyReasonsFindsTheEventsOfThoseRunsInShortAndLongPeriods() {
        fill(600);
        jdbc.sql("update audit_event set kind = 'run-started', run_id = 'run-' || no, comment_text = 'Patch-7/b22'")
                .update();
        record(2, AuditEvent.of(AuditKind.DECISION, "olga", "own").withRun("run-5"));
        record(1, AuditEvent.of(AuditKind.DECISION, "olga", "other").withRun("run-0"));

        assertThat(texts("text", "patch-7/B22", "to", "2027-01-12T11:30")).containsExactly("own");

        jdbc.sql("update audit_event set happened_at = happened_at - interval '1' day")
                .update();
        fill(2 * AuditSearch.RECENT);

        assertThat(texts("text", "patch", "kind", "decisions", "whole", "yes")).containsExactly("own");
    }

    @Test
    void aReasonOfAnyLengthIsStoredAndFindsItsRun() {
        for (int letters : List.of(0, 664, 665, 3_900)) {
            // Random letters of three bytes cannot be compressed. 664 of them fill an entry of PostgreSQL's index.
            String reason = "CHG-204 "
                    + new String(new Random(1).ints(letters, 0x4e00, 0x9fa0).toArray(), 0, letters);
            record(
                    2,
                    AuditEvent.of(AuditKind.RUN_STARTED, "olga", "start")
                            .withRun("run-" + letters)
                            .withComment(reason));
            record(1, AuditEvent.of(AuditKind.DECISION, "olga", "of " + letters).withRun("run-" + letters));
        }

        assertThat(texts("text", "chg-204", "kind", "decisions"))
                .containsExactly("of 3900", "of 665", "of 664", "of 0");
    }

    @Test
    void aHostFindsTheDecisionsOfItsRunsWithAnyOtherFilterAndInTheExport() {
        record(
                31,
                event(AuditKind.RUN_STARTED, "olga", "start", "ovs", "")
                        .withRun("r")
                        .withComment("CHG-7"));
        record(30, event(AuditKind.PLAN_APPROVED, "abe", "approval", "ovs", "").withRun("r"));
        record(3, event(AuditKind.HOST_CHANGED, "olga", "change", "ovs", "e1").withRun("r"));
        record(
                2,
                event(AuditKind.FORCED, "olga", "force", "ovs", "").withRun("r").asForced());
        record(1, event(AuditKind.DECISION, "olga", "own", "ovs", "e1").withRun("r"));

        assertThat(texts("node", "e1")).containsExactly("own", "force", "change", "approval");
        assertThat(texts("node", "e2")).isEmpty();
        assertThat(texts("node", "e1", "forced", "yes")).containsExactly("force");
        assertThat(texts("node", "e1", "person", "abe", "cluster", "ovs")).containsExactly("approval");
        assertThat(texts("node", "e1", "period", "day", "before", "5")).containsExactly("force", "change");
        assertThat(exported(query("node", "e1", "kind", "decisions"))).containsExactly(5L, 4L, 2L);
        assertThat(search.page(query("node", "e1")).tabs()).map(Tab::countText).startsWith("4", "3", "1");

        fill(AuditSearch.RECENT + 1);
        jdbc.sql("update audit_event set node = 'e1' where cluster = ''").update();
        assertThat(texts("node", "e1", "text", "CHG-7 appr")).containsExactly("approval");
    }

    private static AuditEvent event(AuditKind kind, String person, String text, String cluster, String node) {
        return AuditEvent.of(kind, person, text).withCluster(cluster).withNode(node);
    }

    private void record(int hoursAgo, AuditEvent event) {
        AuditInMemory.log(database, Clock.fixed(NOW.minusSeconds(3600L * hoursAgo), ZoneOffset.UTC))
                .record(event);
    }

    /** Adds entries of one instant. Each tenth is a login, and each seventh names its person twice. */
    private void fill(int count) {
        jdbc.sql("""
                        insert into audit_event (happened_at, kind, category, person, second_person, cluster, node,
                            run_id, runbook, comment_text, forced, imported, text, details)
                        select timestamp with time zone '2027-01-12 12:00:00+00', 'any',
                            case when mod(x, 10) = 0 then 'logins' else 'changes' end,
                            'olga', case when mod(x, 7) = 0 then 'olga' else '' end, '', '', '', '', '', false, false, '', '{}'
                        from\s""" + series(count)).update();
    }

    private static AuditQuery query(String... namesAndValues) {
        Map<String, String> parameters = new HashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            parameters.put(namesAndValues[i], namesAndValues[i + 1]);
        }
        return AuditQuery.of(parameters, NOW, ZoneOffset.UTC);
    }

    private List<String> texts(String... namesAndValues) {
        return search.page(query(namesAndValues)).entries().stream()
                .map(AuditEntry::text)
                .toList();
    }

    private List<Long> exported(AuditQuery query) {
        Supplier<List<AuditEntry>> batches = search.all(query);
        List<Long> numbers = new ArrayList<>();
        for (List<AuditEntry> batch = batches.get(); !batch.isEmpty(); batch = batches.get()) {
            numbers.addAll(numbers(batch));
        }
        return numbers;
    }

    private static List<Long> numbers(List<AuditEntry> entries) {
        return entries.stream().map(AuditEntry::no).toList();
    }

    @Test
    void aWordOfAReasonFindsAllEventsOfItsRunHoweverOldWithAnyOtherFilter() {
        record(
                9,
                event(AuditKind.RUN_STARTED, "olga", "start", "ceph", "")
                        .withRun("run-1")
                        .withComment("CHG-2041: new UPS"));
        record(
                8,
                event(AuditKind.FORCED, "olga", "force", "ceph", "ce-1")
                        .withRun("run-1")
                        .withSecondPerson("abe")
                        .asForced());
        record(
                7,
                event(AuditKind.FORCED, "olga", "other", "ceph", "ce-1")
                        .withRun("run-2")
                        .asForced());
        assertThat(texts("text", "chg-2041")).containsExactly("force", "start");

        fill(AuditSearch.RECENT + 1);

        assertThat(texts("text", "CHG-2041")).containsExactly("force", "start");
        assertThat(texts("text", "CHG-2041", "forced", "yes")).containsExactly("force");
        assertThat(texts("text", "CHG-2041 forc", "person", "olga", "kind", "decisions"))
                .containsExactly("force");
        assertThat(exported(query("text", "CHG-2041", "node", "ce-1"))).hasSize(1);
    }
}
