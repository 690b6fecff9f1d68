package io.quiesce.web.history;

import io.quiesce.core.database.SqlTimes;
import io.quiesce.record.transcript.SearchWords;
import io.quiesce.run.row.RunRows;
import io.quiesce.web.visitor.Visitor;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Finds runs. Thread-safe. */
@Component
public final class RunSearch {

    static final int PER_PAGE = 50;

    /** Counting stops at this number. Beyond it, the page only says that there are more. */
    static final int COUNTED = 1_000;

    private final JdbcClient jdbc;
    private final RunList runs;
    private final RunsByWord byWord;

    RunSearch(JdbcClient jdbc, RunList runs, RunsByWord byWord) {
        this.jdbc = jdbc;
        this.runs = runs;
        this.byWord = byWord;
    }

    /**
     * One page of what was found.
     *
     * @param count how many there are in all, {@value #COUNTED} at most
     * @param more whether there are more than that
     */
    public record PageOfRuns(List<RunFacts> runs, int count, boolean more, int page, boolean hasNext) {

        public PageOfRuns {
            runs = List.copyOf(runs);
        }

        public int first() {
            return runs.isEmpty() ? 0 : (page - 1) * PER_PAGE + 1;
        }

        public int last() {
            return (page - 1) * PER_PAGE + runs.size();
        }
    }

    public PageOfRuns find(RunQuery query, Visitor visitor) {
        int from = (query.page() - 1) * PER_PAGE;
        if (!wordRanges(query).isEmpty()) {
            List<String> all = all(query, visitor, Math.max(from + PER_PAGE, COUNTED) + 1);
            return page(query, all.stream().skip(from).toList(), all.size());
        }
        RunConditions conditions = new RunConditions(query).visibleTo(visitor);
        List<String> ids =
                ids(query, conditions, " offset " + from + " rows fetch first " + (PER_PAGE + 1) + " rows only");
        return page(query, ids, count(conditions));
    }

    /** Builds a page from the first ids. Further ids only show that there is a next page. */
    private PageOfRuns page(RunQuery query, List<String> ids, int counted) {
        return new PageOfRuns(
                runs.facts(ids.subList(0, Math.min(ids.size(), PER_PAGE))),
                Math.min(counted, COUNTED),
                counted > COUNTED,
                query.page(),
                ids.size() > PER_PAGE);
    }

    /** Returns the ids of the matching runs, in the query's sort order. */
    public List<String> all(RunQuery query, int limit) {
        return all(query, new RunConditions(query), limit);
    }

    /** Like {@link #all(RunQuery, int)}, among the runs that this visitor may read. */
    public List<String> all(RunQuery query, Visitor visitor, int limit) {
        return all(query, new RunConditions(query).visibleTo(visitor), limit);
    }

    private List<String> all(RunQuery query, RunConditions conditions, int limit) {
        List<WordRange> words = wordRanges(query);
        return words.isEmpty()
                ? ids(query, conditions, " fetch first " + limit + " rows only")
                : byWord.filter(words, ids(query, conditions, "")).limit(limit).toList();
    }

    /** Returns the ids of the most recently ended runs, the latest first. Routine runs and children are left out. */
    public List<String> recentlyEndedIds(int limit) {
        return jdbc.sql("""
                        select id from run where ended_at is not null and not routine and %s
                        order by ended_at desc, id fetch first %s rows only""".formatted(RunRows.WITHOUT_PARENT, limit))
                .query(String.class)
                .list();
    }

    /** Returns the ids of a runbook's ended runs on one cluster that started before this time, the latest first. */
    public List<String> latestEnded(String runbook, String cluster, Instant before, int limit) {
        String sql = """
                select id from run
                where runbook = ? and started_at < ? and cluster = ? and state = 'ended' and kind = 'MAINTENANCE'
                order by runbook, started_at desc fetch first ? rows only""";
        return jdbc.sql(sql)
                .params(runbook, SqlTimes.toParameter(before), cluster, limit)
                .query(String.class)
                .list();
    }

    /** Maps each runbook to its latest run that has ended. Plan-only runs do not count. */
    public Map<String, RunFacts> lastByRunbook(List<String> runbooks) {
        String sql = """
                select id from run where runbook = ? and ended_at is not null and kind <> 'PLAN_ONLY'
                order by runbook, started_at desc fetch first 1 rows only""";
        List<String> ids = runbooks.stream()
                .flatMap(runbook -> jdbc.sql(sql).param(runbook).query(String.class).list().stream())
                .toList();
        return runs.facts(ids).stream()
                .collect(Collectors.toMap(run -> run.runbook().key(), run -> run, (one, other) -> one));
    }

    /** Includes the node filter, because a run's nodes are indexed among its words. */
    private static List<WordRange> wordRanges(RunQuery query) {
        List<WordRange> words = new ArrayList<>();
        if (!query.value("node").isEmpty()) {
            words.add(WordRange.whole(SearchWords.node(query.value("node"))));
        }
        query.prefixes().forEach(word -> words.add(isWhole(word) ? WordRange.whole(word) : WordRange.beginning(word)));
        return words;
    }

    /** A single letter would match too many words as a prefix, and 10.0.0.1 must not match 10.0.0.12. */
    private static boolean isWhole(String word) {
        return word.codePointCount(0, word.length()) == 1 || SearchWords.isAddress(word);
    }

    private int count(RunConditions conditions) {
        return jdbc.sql("select count(*) from (%s fetch first %s rows only) found"
                        .formatted(conditions.select(), COUNTED + 1))
                .params(conditions.parameters())
                .query(Integer.class)
                .single();
    }

    private List<String> ids(RunQuery query, RunConditions conditions, String bounds) {
        return jdbc.sql(conditions.select() + " order by " + order(query) + bounds)
                .params(conditions.parameters())
                .query(String.class)
                .list();
    }

    private static String order(RunQuery query) {
        String column = switch (query.order()) {
            case STARTED -> "p.started_at";
            case ENDED -> "p.ended_at";
            case TOOK -> "p.took_millis";
            case RUNBOOK -> "p.runbook";
            case WHERE -> "p.place";
            case PERSON -> "p.person";
        };
        String sorting = column + (query.descending() ? " desc" : " asc");
        return query.order() == RunQuery.Order.STARTED
                ? sorting + ", p.id"
                : sorting + " nulls last, p.started_at desc, p.id";
    }
}
