package io.quiesce.web.search;

import io.quiesce.record.transcript.Words;
import io.quiesce.run.lease.ChildRuns;
import io.quiesce.web.history.RunFacts;
import io.quiesce.web.history.RunList;
import io.quiesce.web.history.StartableRunbooks;
import java.util.ArrayList;
import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Finds runs. Thread-safe.
 *
 * <p>Reads the engine's table of process instances with SQL. The engine's query API cannot filter by word or node. It
 * also counts every match, while users only need to know whether there are more.
 */
@Component
public final class RunSearch {

    static final int PER_PAGE = 50;

    /** Counting stops at this number. Beyond it, the page only says that there are more. */
    static final int COUNTED = 1_000;

    private final JdbcClient jdbc;
    private final RunList runs;
    private final RunsByWord byWord;
    private final StartableRunbooks startable;

    RunSearch(JdbcClient jdbc, RunList runs, RunsByWord byWord, StartableRunbooks startable) {
        this.jdbc = jdbc;
        this.runs = runs;
        this.byWord = byWord;
        this.startable = startable;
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

    public PageOfRuns find(RunQuery query) {
        int from = (query.page() - 1) * PER_PAGE;
        if (!wordRanges(query).isEmpty()) {
            List<String> all = all(query, Math.max(from + PER_PAGE, COUNTED) + 1);
            return page(query, all.stream().skip(from).toList(), all.size());
        }
        RunConditions conditions = new RunConditions(query, startable);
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
    public List<String> all(RunQuery query, int atMost) {
        RunConditions conditions = new RunConditions(query, startable);
        List<WordRange> words = wordRanges(query);
        return words.isEmpty()
                ? ids(query, conditions, " fetch first " + atMost + " rows only")
                : byWord.having(words, ids(query, conditions, "")).limit(atMost).toList();
    }

    /** Returns the ids of the most recently ended runs, the latest first. Routine runs and children are left out. */
    public List<String> recentlyEndedIds(int atMost) {
        return jdbc.sql(
                        """
                        select p.ID_ from ACT_HI_PROCINST p
                        where p.SUPER_PROCESS_INSTANCE_ID_ is null and p.END_TIME_ is not null
                          and p.ID_ not in (select root_id from read_only_run where routine) and p.ID_ not in %s
                        order by p.END_TIME_ desc, p.ID_ fetch first %s rows only"""
                                .formatted(ChildRuns.IDS, atMost))
                .query(String.class)
                .list();
    }

    record Ended(String id, StateCandidates.Kind kind, boolean hasPlan) {}

    /**
     * Returns the ended runs that held a lock and whose business key has this prefix, the latest first. Window functions
     * could return fewer rows, but take twice as long to sort all runs by their texts.
     */
    List<Ended> ended(String prefix) {
        return jdbc.sql(
                        """
                        select p.ID_, coalesce(p.BUSINESS_KEY_, ''), p.PROC_DEF_KEY_, p.END_ACT_ID_, n.root_id
                        from ACT_HI_PROCINST p left join plan n on n.root_id = p.ID_
                        where p.SUPER_PROCESS_INSTANCE_ID_ is null and p.END_TIME_ is not null
                          and p.ID_ not in (select root_id from read_only_run) and p.ID_ not in %s
                          and (:prefix = '' or p.BUSINESS_KEY_ like :begins)
                        order by p.END_TIME_ desc, p.START_TIME_ desc, p.ID_"""
                                .formatted(ChildRuns.IDS_OF_NODES))
                .param("prefix", prefix)
                .param("begins", prefix + "%")
                .query((row, index) -> new Ended(
                        row.getString(1),
                        new StateCandidates.Kind(row.getString(2), row.getString(3), row.getString(4)),
                        row.getString(5) != null))
                .list();
    }

    /** Includes the node filter, because a run's nodes are indexed among its words. */
    private static List<WordRange> wordRanges(RunQuery query) {
        List<WordRange> words = new ArrayList<>();
        if (!query.value("node").isEmpty()) {
            words.add(WordRange.whole(Words.node(query.value("node"))));
        }
        query.prefixes().forEach(word -> words.add(isWhole(word) ? WordRange.whole(word) : WordRange.beginning(word)));
        return words;
    }

    /** A single letter would match too many words as a prefix, and 10.0.0.1 must not match 10.0.0.12. */
    private static boolean isWhole(String word) {
        return word.codePointCount(0, word.length()) == 1 || Words.isAddress(word);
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
        String column =
                switch (query.order()) {
                    case STARTED -> "p.START_TIME_";
                    case ENDED -> "p.END_TIME_";
                    case TOOK -> "p.DURATION_";
                    case RUNBOOK -> "p.PROC_DEF_KEY_";
                    case WHERE -> "p.BUSINESS_KEY_";
                    case PERSON -> "p.START_USER_ID_";
                };
        String sorting = column + (query.descending() ? " desc" : " asc");
        return query.order() == RunQuery.Order.STARTED
                ? sorting + ", p.ID_"
                : sorting + " nulls last, p.START_TIME_ desc, p.ID_";
    }
}
