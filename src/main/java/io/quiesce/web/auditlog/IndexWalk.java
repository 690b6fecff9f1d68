package io.quiesce.web.auditlog;

import io.quiesce.core.database.SqlClient;
import io.quiesce.record.audit.AuditCategory;
import io.quiesce.record.audit.HostIndex;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the matches of one category along one index, newest first and in batches. It holds no connection between two
 * batches. Not thread-safe.
 */
final class IndexWalk {

    /** The filters that have an index, the most selective first. The first one that a search has picks the index. */
    private static final List<String> INDEXED = List.of("forced", "node", "person", "cluster");

    /** An entry's place in the log. Imported entries have high numbers, so the time comes first. */
    record Position(Instant at, long no) {

        static final Comparator<Position> NEWEST_FIRST = Comparator.comparing(Position::at)
                .thenComparingLong(Position::no)
                .reversed();
    }

    private final SqlClient database;
    private final AuditCategory category;
    private final String source;
    private final String order;
    private final List<String> conditions = new ArrayList<>();
    private final List<Object> values = new ArrayList<>();
    private final Deque<Position> batch = new ArrayDeque<>();
    private @Nullable Position last;
    private boolean exhausted;

    /** @param filter the filter that picks the index; empty for the index of categories */
    private IndexWalk(SqlClient database, AuditQuery query, String filter, String column, AuditCategory category) {
        this.database = database;
        this.category = category;
        this.source = "audit_event";
        List<String> others = new ArrayList<>(filters(query).skip(1).toList());
        List<String> constant = new ArrayList<>();
        if (!filter.isEmpty()) {
            constant.add(column);
            where(column + " = ?", filter.equals("forced") ? Boolean.TRUE : query.value(filter));
        }
        if (column.equals("person") && others.remove("cluster")) {
            constant.add("cluster");
            where("cluster = ?", query.value("cluster"));
        }
        constant.add("category");
        where("category = ?", category.value());
        // H2 reads an index in order only if the clause names its constant columns too
        this.order = String.join(", ", constant) + ", happened_at desc, no desc";
        checkPeriod(query);
        others.forEach(other -> check(other, query.value(other)));
    }

    /** Reads along the index of runs, and sorts what it finds. */
    private IndexWalk(SqlClient database, AuditQuery query, List<String> runs, AuditCategory category) {
        this.database = database;
        this.category = category;
        this.source = "audit_event";
        this.order = "happened_at desc, no desc";
        where("run_id in (%s)".formatted(String.join(", ", Collections.nCopies(runs.size(), "?"))), runs.toArray());
        check("category", category.value());
        checkPeriod(query);
        filters(query).forEach(filter -> check(filter, query.value(filter)));
    }

    /** Reads the decisions that have affected the query's host, and sorts them. */
    private IndexWalk(SqlClient database, AuditQuery query) {
        this.database = database;
        this.category = AuditCategory.DECISIONS;
        // an outer join makes H2 begin with the host
        this.source = "(%s) hosts left join audit_event on no = event_no".formatted(HostIndex.DECISIONS_OF_HOST);
        this.order = "happened_at desc, no desc";
        values.addAll(List.of(query.value("node"), query.value("node")));
        check("category", category.value());
        checkPeriod(query);
        filters(query).filter(filter -> !filter.equals("node")).forEach(filter -> check(filter, query.value(filter)));
    }

    /** Returns the walks that together find all matches, in every category. */
    static List<IndexWalk> overMatches(SqlClient database, AuditQuery query, RunsByReason runs) {
        List<IndexWalk> walks = overCandidates(database, query);
        walks.forEach(walk -> walk.checkWords(query, runs));
        return walks;
    }

    /** Returns the walks over the matches in the runs that a word has found by their reason, if those are few. */
    static List<IndexWalk> overRuns(SqlClient database, AuditQuery query, RunsByReason runs) {
        List<IndexWalk> walks = new ArrayList<>();
        for (AuditCategory category :
                runs.few().isEmpty() ? List.<AuditCategory>of() : List.of(AuditCategory.values())) {
            IndexWalk walk = new IndexWalk(database, query, runs.few(), category);
            walk.checkWords(query, runs);
            walks.add(walk);
        }
        if (query.has("node") && !runs.few().isEmpty()) {
            IndexWalk decisions = new IndexWalk(database, query);
            decisions.checkWords(query, runs);
            walks.add(decisions);
        }
        return walks;
    }

    /** Returns the walks over the entries that match all filters but the text. */
    static List<IndexWalk> overCandidates(SqlClient database, AuditQuery query) {
        String filter = filters(query).findFirst().orElse("");
        List<IndexWalk> walks = new ArrayList<>();
        for (String column : filter.equals("person") ? List.of("person", "second_person") : List.of(filter)) {
            for (AuditCategory category : AuditCategory.values()) {
                walks.add(new IndexWalk(database, query, filter, column, category));
            }
        }
        if (query.has("node")) {
            walks.add(new IndexWalk(database, query));
        }
        return walks;
    }

    private static Stream<String> filters(AuditQuery query) {
        return INDEXED.stream().filter(query::has);
    }

    /** Appending '' keeps the database from choosing that column's index, which has another order. */
    private void check(String filter, String value) {
        if (filter.equals("forced")) {
            where("case when forced then 1 end = 1");
        } else if (filter.equals("person")) {
            where("(person || '' = ? or second_person || '' = ?)", value, value);
        } else {
            where(filter + " || '' = ?", value);
        }
    }

    private void checkPeriod(AuditQuery query) {
        query.from().ifPresent(from -> where("happened_at >= ?", from));
        query.to().ifPresent(to -> where("happened_at < ?", to));
    }

    private void checkWords(AuditQuery query, RunsByReason runs) {
        for (String word : query.words()) {
            String pattern = RunsByReason.pattern(word);
            List<Object> parameters = new ArrayList<>(List.of(pattern, pattern, pattern, word));
            parameters.addAll(runs.runsWith(word));
            where(
                    "(text ilike ? escape '!' or comment_text ilike ? escape '!' or details ilike ? escape '!' or run_id || '' in (?%s))"
                            .formatted(", ?".repeat(runs.runsWith(word).size())),
                    parameters.toArray());
        }
    }

    private void where(String condition, Object... parameters) {
        conditions.add(condition);
        values.addAll(List.of(parameters));
    }

    AuditCategory category() {
        return category;
    }

    /** Skips the entries from the newest down to this one. Call it before reading. */
    void startAfter(Position position) {
        last = position;
    }

    /** Returns the entries that were read and not yet taken. Reads the next batch if there are none. */
    Deque<Position> ahead() {
        if (batch.isEmpty() && !exhausted) {
            List<String> all = new ArrayList<>(conditions);
            List<Object> parameters = new ArrayList<>(values);
            Optional.ofNullable(last).ifPresent(after -> {
                all.add("happened_at <= ? and (happened_at < ? or no < ?)");
                parameters.addAll(List.of(after.at(), after.at(), after.no()));
            });
            // only a batch that starts at the newest entry is counted
            int size = (last == null ? AuditSearch.MAX_COUNTED : AuditSearch.PAGE) + 1;
            batch.addAll(database.sql(
                            "select happened_at as at, no from %s where %s order by %s limit %s"
                                    .formatted(source, String.join(" and ", all), order, size),
                            parameters.toArray())
                    .list(Position.class));
            exhausted = batch.size() < size;
            last = batch.peekLast();
        }
        return batch;
    }
}
