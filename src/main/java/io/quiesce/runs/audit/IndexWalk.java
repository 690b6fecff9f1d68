package io.quiesce.runs.audit;

import io.quiesce.audit.AuditCategory;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * Reads the matches of one category along one index, newest first and in batches. It holds no connection between two
 * batches. Not thread-safe.
 */
final class IndexWalk {

    /** The filters that have an index, the most selective first. The first one that a search has picks the index. */
    private static final List<String> INDEXED = List.of("forced", "node", "person", "cluster");

    /** An entry's place in the log. Imported entries have high numbers, so the time comes first. */
    record Position(OffsetDateTime at, long no) {

        static final Comparator<Position> NEWEST_FIRST = Comparator.comparing(
                        Position::at, OffsetDateTime.timeLineOrder())
                .thenComparingLong(Position::no)
                .reversed();

        static final RowMapper<Position> OF_ROW =
                (row, index) -> new Position(row.getObject(1, OffsetDateTime.class), row.getLong(2));
    }

    private final JdbcClient jdbc;
    private final AuditCategory category;
    private final String order;
    private final List<String> conditions = new ArrayList<>();
    private final List<Object> values = new ArrayList<>();
    private final Deque<Position> batch = new ArrayDeque<>();
    private @Nullable Position last;
    private boolean exhausted;

    /** @param column the first column of the index; empty for the index of categories */
    private IndexWalk(JdbcClient jdbc, AuditQuery query, String column, Object value, AuditCategory category) {
        this.jdbc = jdbc;
        this.category = category;
        // H2 reads an index in order only if the clause names its constant columns too
        this.order = (column.isEmpty() ? "" : column + ", ") + "category, happened_at desc, no desc";
        if (!column.isEmpty()) {
            where(column + " = ?", value);
        }
        where("category = ?", category.value());
        query.from().ifPresent(from -> where("happened_at >= ?", from.atOffset(ZoneOffset.UTC)));
        query.to().ifPresent(to -> where("happened_at < ?", to.atOffset(ZoneOffset.UTC)));
    }

    /** Returns the walks that together find all matches, in every category. */
    static List<IndexWalk> overMatches(JdbcClient jdbc, AuditQuery query) {
        List<IndexWalk> walks = overCandidates(jdbc, query);
        walks.forEach(walk -> walk.checkRows(query));
        return walks;
    }

    /** Returns the walks over the entries that the index alone cannot rule out. */
    static List<IndexWalk> overCandidates(JdbcClient jdbc, AuditQuery query) {
        String filter = filters(query).findFirst().orElse("");
        Object value = filter.equals("forced") ? Boolean.TRUE : query.value(filter);
        List<IndexWalk> walks = new ArrayList<>();
        for (String column : filter.equals("person") ? List.of("person", "second_person") : List.of(filter)) {
            for (AuditCategory category : AuditCategory.values()) {
                walks.add(new IndexWalk(jdbc, query, column, value, category));
            }
        }
        return walks;
    }

    /** Whether one index answers the search, so that its cost does not grow with the log. */
    static boolean needsNoRows(AuditQuery query) {
        return !query.has("text") && filters(query).count() <= 1;
    }

    private static Stream<String> filters(AuditQuery query) {
        return INDEXED.stream().filter(query::has);
    }

    private void checkRows(AuditQuery query) {
        // appending '' keeps the database from choosing that column's index, which has another order
        filters(query).skip(1).forEach(filter -> {
            String value = query.value(filter);
            if (filter.equals("person")) {
                where("(person || '' = ? or second_person || '' = ?)", value, value);
            } else {
                where(filter + " || '' = ?", value);
            }
        });
        for (String word : query.words()) {
            String pattern = "%" + word.replaceAll("[!%_]", "!$0") + "%";
            where(
                    "(text ilike ? escape '!' or comment_text ilike ? escape '!' or details ilike ? escape '!'"
                            + " or run_id || '' = ?)",
                    pattern,
                    pattern,
                    pattern,
                    word);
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
            int size = AuditSearch.MAX_COUNTED + 1;
            batch.addAll(jdbc.sql("select happened_at, no from audit_event where %s order by %s limit %s"
                            .formatted(String.join(" and ", all), order, size))
                    .params(parameters)
                    .query(Position.OF_ROW)
                    .list());
            exhausted = batch.size() < size;
            last = batch.peekLast();
        }
        return batch;
    }
}
