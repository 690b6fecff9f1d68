package io.quiesce.web.auditlog;

import io.quiesce.core.database.SqlClient;
import io.quiesce.core.database.SqlClient.BoundStatement;
import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.record.audit.AuditCategory;
import io.quiesce.record.audit.AuditEntry;
import io.quiesce.record.audit.IndexOfReasons;
import io.quiesce.web.auditlog.IndexWalk.Position;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Finds entries of the audit log, newest first. Thread-safe.
 *
 * <p>Indexes answer every filter but the text, and counts stop at {@link #MAX_COUNTED}. If the other filters leave more
 * entries than that, a search by text covers the {@link #RECENT} newest of its period and says so, unless it asks for
 * the whole. The runs that it finds by their reason are searched however old they are.
 */
@Component
public final class AuditSearch {

    static final int PAGE = 200;
    static final int MAX_COUNTED = 1_000;

    /** About as many rows as H2 reads from its file in a tenth of a second. */
    static final int RECENT = 5_000;

    /** @param kind the value of the parameter; empty for all kinds */
    public record Tab(String kind, String label, long count, boolean more) {

        public String countText() {
            return String.format(Locale.ENGLISH, more ? "%,d+" : "%,d", count);
        }
    }

    /**
     * @param tabs the matches of each kind, on all pages
     * @param older whether another page follows
     * @param searchedSince present if earlier entries of the period were not searched
     */
    public record Found(List<Tab> tabs, List<AuditEntry> entries, boolean older, Optional<Instant> searchedSince) {

        public String lastNumber() {
            return Long.toString(entries.getLast().no());
        }
    }

    private final SqlClient database;
    private final List<String> reasons;

    AuditSearch(JdbcTemplate template) {
        this.database = new SqlClient(JdbcClient.create(template));
        this.reasons = Objects.requireNonNull(template.execute(IndexOfReasons::conditions));
    }

    /** @throws RequestRefused if the search continues after an entry that does not exist */
    public Found page(AuditQuery asked) {
        Optional<Instant> since = searchLimit(asked);
        RunsByReason runs = RunsByReason.find(database, reasons, asked);
        AuditQuery searched = since.map(asked::since).orElse(asked);
        RunsByReason ofPeriod =
                runs.areMany() ? runsOfShortPeriod(searched).map(runs::among).orElse(runs) : runs;
        Supplier<List<IndexWalk>> matches = () -> {
            List<IndexWalk> all = new ArrayList<>(IndexWalk.overMatches(database, searched, ofPeriod));
            since.ifPresent(any -> all.addAll(IndexWalk.overRuns(database, asked, runs)));
            return all;
        };
        List<IndexWalk> walks = matches.get();
        List<Tab> tabs = tabs(walks);
        List<Long> numbers = take(shown(asked, asked.has("before") ? matches.get() : walks), PAGE + 1);
        return new Found(
                tabs, entries(numbers.subList(0, Math.min(PAGE, numbers.size()))), numbers.size() > PAGE, since);
    }

    /**
     * Returns all matches in batches, the last of which is empty. Entries that are newer than this call are left out.
     *
     * @throws RequestRefused if the search continues after an entry that does not exist
     */
    public Supplier<List<AuditEntry>> all(AuditQuery query) {
        List<IndexWalk> walks =
                shown(query, IndexWalk.overMatches(database, query, RunsByReason.find(database, reasons, query)));
        walks.forEach(IndexWalk::ahead);
        return () -> entries(take(walks, PAGE));
    }

    private Optional<Instant> searchLimit(AuditQuery query) {
        if (query.has("whole") || !query.has("text")) {
            return Optional.empty();
        }
        return newestOfPeriod("happened_at", query, 1, RECENT)
                .optional(Instant.class)
                .filter(limit -> count(IndexWalk.overCandidates(database, query).stream()) > MAX_COUNTED);
    }

    /** H2 compares each entry with each run of a word, so it pays to leave out the runs of other periods. */
    private Optional<Set<String>> runsOfShortPeriod(AuditQuery query) {
        int tooMany = 2 * RECENT;
        List<String> runs = newestOfPeriod("run_id", query, tooMany, 0).list(String.class);
        return runs.size() < tooMany ? Optional.of(Set.copyOf(runs)) : Optional.empty();
    }

    private BoundStatement newestOfPeriod(String column, AuditQuery query, int limit, int offset) {
        String sql =
                "select %s from audit_event where happened_at >= ? and happened_at < ? order by happened_at desc limit %s offset %s"
                        .formatted(column, limit, offset);
        return database.sql(
                sql, query.from().orElse(Instant.EPOCH), query.to().orElse(Instant.parse("9999-01-01T00:00:00Z")));
    }

    private static List<Tab> tabs(List<IndexWalk> walks) {
        List<Tab> tabs = new ArrayList<>();
        for (AuditCategory category : AuditCategory.values()) {
            long count = count(walks.stream().filter(walk -> walk.category() == category));
            tabs.add(new Tab(category.value(), category.label(), Math.min(count, MAX_COUNTED), count > MAX_COUNTED));
        }
        long all = tabs.stream().mapToLong(Tab::count).sum();
        tabs.add(0, new Tab("", "All", all, tabs.stream().anyMatch(Tab::more)));
        return tabs;
    }

    /** Reads no further walk once the count exceeds {@link #MAX_COUNTED}. */
    private static long count(Stream<IndexWalk> walks) {
        return walks.flatMap(walk -> walk.ahead().stream())
                .map(Position::no)
                .distinct()
                .limit(MAX_COUNTED + 1L)
                .count();
    }

    private List<IndexWalk> shown(AuditQuery query, List<IndexWalk> all) {
        List<IndexWalk> walks =
                all.stream().filter(walk -> query.shows(walk.category())).toList();
        if (query.has("before")) {
            Position last = database.sql(
                            "select happened_at as at, no from audit_event where no = ?",
                            Long.parseLong(query.value("before")))
                    .optional(Position.class)
                    .orElseThrow(() -> RequestRefused.unknown("entry", query.value("before")));
            walks.forEach(walk -> walk.startAfter(last));
        }
        return walks;
    }

    /** Merges the walks, and returns the numbers of the next entries. */
    private static List<Long> take(List<IndexWalk> walks, int maxEntries) {
        List<Long> numbers = new ArrayList<>();
        while (numbers.size() < maxEntries) {
            List<Deque<Position>> open = walks.stream()
                    .map(IndexWalk::ahead)
                    .filter(ahead -> !ahead.isEmpty())
                    .toList();
            if (open.isEmpty()) {
                break;
            }
            long newest = open.stream()
                    .map(Deque::getFirst)
                    .min(Position.NEWEST_FIRST)
                    .orElseThrow()
                    .no();
            // two walks may find the same entry, as when its person is also its second person
            open.stream().filter(ahead -> ahead.getFirst().no() == newest).forEach(Deque::removeFirst);
            numbers.add(newest);
        }
        return numbers;
    }

    private List<AuditEntry> entries(List<Long> numbers) {
        if (numbers.isEmpty()) {
            return List.of();
        }
        return database
                .sql("select " + AuditEntry.COLUMNS + " from audit_event where no in (:numbers)")
                .param("numbers", numbers)
                .list(AuditEntry::read)
                .stream()
                .sorted(Comparator.comparing(AuditEntry::at)
                        .thenComparingLong(AuditEntry::no)
                        .reversed())
                .toList();
    }
}
