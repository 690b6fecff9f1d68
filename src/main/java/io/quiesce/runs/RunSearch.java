package io.quiesce.runs;

import io.quiesce.runbooks.UndrawnAbort;
import io.quiesce.runs.LiveRun.Facts;
import io.quiesce.runs.LiveRun.State;
import io.quiesce.runs.RunsByWord.Wanted;
import io.quiesce.transcript.Words;
import java.nio.charset.StandardCharsets;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.core.simple.JdbcClient.StatementSpec;
import org.springframework.stereotype.Component;

/**
 * Finds runs. Thread-safe.
 *
 * <p>Reads the engine's table of process instances with SQL. The engine's query API cannot filter by word or node. It
 * also counts every match, while users only need to know whether there are more.
 */
@Component
final class RunSearch {

    static final int PER_PAGE = 50;

    /** Counting stops at this number. Beyond it, the page only says that there are more. */
    static final int COUNTED = 1_000;

    private static final String ROOTS = "p.SUPER_PROCESS_INSTANCE_ID_ is null";

    private final JdbcClient jdbc;
    private final RunList runs;
    private final RunsByWord byWord;
    private final SearchChoices choices;

    RunSearch(JdbcClient jdbc, RunList runs, RunsByWord byWord, SearchChoices choices) {
        this.jdbc = jdbc;
        this.runs = runs;
        this.byWord = byWord;
        this.choices = choices;
    }

    /**
     * One page of what was found.
     *
     * @param count how many there are in all, {@value #COUNTED} at most
     * @param more whether there are more than that
     * @param hasNext whether there is another page after this one
     */
    record Found(List<Facts> runs, int count, boolean more, int page, boolean hasNext) {

        Found {
            runs = List.copyOf(runs);
        }

        public int first() {
            return runs.isEmpty() ? 0 : (page - 1) * PER_PAGE + 1;
        }

        public int last() {
            return (page - 1) * PER_PAGE + runs.size();
        }
    }

    Found find(RunQuery query) {
        int from = (query.page() - 1) * PER_PAGE;
        if (hasWords(query)) {
            List<String> all = all(query, Math.max(from + PER_PAGE, COUNTED) + 1);
            return found(query, all.stream().skip(from).toList(), all.size());
        }
        Condition condition = condition(query);
        List<String> ids =
                ids(query, condition, " offset " + from + " rows fetch first " + (PER_PAGE + 1) + " rows only");
        return found(query, ids, count(condition));
    }

    /** Builds a page from the first ids. Further ids only show that there is a next page. */
    private Found found(RunQuery query, List<String> ids, int counted) {
        return new Found(
                runs.facts(ids.subList(0, Math.min(ids.size(), PER_PAGE))),
                Math.min(counted, COUNTED),
                counted > COUNTED,
                query.page(),
                ids.size() > PER_PAGE);
    }

    /** Returns the ids of the matching runs, in the query's sort order. */
    List<String> all(RunQuery query, int atMost) {
        Condition condition = condition(query);
        return hasWords(query)
                ? byWord.having(words(query), ids(query, condition, ""))
                        .limit(atMost)
                        .toList()
                : ids(query, condition, " fetch first " + atMost + " rows only");
    }

    /** Returns the ids of the most recently ended runs, the latest first. */
    List<String> lately(int atMost) {
        return jdbc.sql("select p.ID_ from ACT_HI_PROCINST p where " + ROOTS + " and p.END_TIME_ is not null"
                        + " order by p.END_TIME_ desc, p.ID_ fetch first " + atMost + " rows only")
                .query(String.class)
                .list();
    }

    /**
     * Maps each cluster to its most recently ended runs, the latest first. Runs with an unapproved plan that only read
     * come last, because they changed nothing. Only the latest 21 runs of a cluster are examined.
     *
     * <p>A run without a plan does not count if a later one has the same runbook, place and end. Regular health checks
     * would otherwise push out the run that switched a server off.
     *
     * @param only the cluster to search; empty for all
     */
    Map<String, List<String>> lastEnded(String only, int atMost) {
        String cluster = "case when position('/' in p.BUSINESS_KEY_) > 0"
                + " then substring(p.BUSINESS_KEY_ from 1 for position('/' in p.BUSINESS_KEY_) - 1)"
                + " else p.BUSINESS_KEY_ end";
        Map<String, List<String>> last = new HashMap<>();
        jdbc.sql("select cluster, ID_ from (select p.ID_, " + cluster + " as cluster, row_number() over (partition by "
                        + cluster + " order by p.END_TIME_ desc, p.START_TIME_ desc, p.ID_) as place"
                        + " from (select p.ID_, p.BUSINESS_KEY_, p.START_TIME_, p.END_TIME_, row_number() over"
                        + " (partition by p.BUSINESS_KEY_, p.PROC_DEF_KEY_, p.END_ACT_ID_"
                        + " order by p.END_TIME_ desc, p.START_TIME_ desc, p.ID_) as alike"
                        + " from ACT_HI_PROCINST p where " + ROOTS + " and p.END_TIME_ is not null"
                        + " and (:only = '' or p.BUSINESS_KEY_ like :begins)) p"
                        + " where p.alike = 1 or exists (select 1 from plan n where n.root_id = p.ID_)) ended"
                        + " where place <= 21 and (:only = '' or cluster = :only) order by case when"
                        + " exists (select 1 from plan n where n.root_id = ID_ and n.approved_by is null) and not"
                        + " exists (select 1 from command c where c.root_id = ID_ and " + Evidence.ACTS + ")"
                        + " then 1 else 0 end, place")
                .param("only", only)
                .param("begins", only + "%")
                .query(row -> {
                    List<String> runs = last.computeIfAbsent(row.getString(1), any -> new ArrayList<>());
                    if (runs.size() < atMost) {
                        runs.add(row.getString(2));
                    }
                });
        return last;
    }

    private static boolean hasWords(RunQuery query) {
        return !words(query).isEmpty();
    }

    /** Includes the node filter, because a run's nodes are indexed among its words. */
    private static List<Wanted> words(RunQuery query) {
        List<Wanted> words = new ArrayList<>();
        if (!query.node().isEmpty()) {
            words.add(Wanted.whole(Words.node(query.node())));
        }
        query.words().forEach(word -> words.add(isWhole(word) ? Wanted.whole(word) : Wanted.beginning(word)));
        return words;
    }

    /** A single letter would match too many words as a prefix, and 10.0.0.1 must not match 10.0.0.12. */
    private static boolean isWhole(String word) {
        return word.codePointCount(0, word.length()) == 1 || Words.isAddress(word);
    }

    private int count(Condition condition) {
        return condition
                .ask(
                        jdbc,
                        "select count(*) from (select p.ID_ " + condition.from() + " fetch first " + (COUNTED + 1)
                                + " rows only) found")
                .query(Integer.class)
                .single();
    }

    private List<String> ids(RunQuery query, Condition condition, String bounds) {
        return condition
                .ask(jdbc, "select p.ID_ " + condition.from() + " order by " + order(query) + bounds)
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
        String direction = query.descending() ? " desc nulls last" : " asc nulls last";
        return query.order() == RunQuery.Order.STARTED
                ? column + (query.descending() ? " desc" : " asc") + ", p.ID_"
                : column + direction + ", p.START_TIME_ desc, p.ID_";
    }

    /** The from and where clauses of a search, with their positional parameters. */
    private record Condition(String from, List<Object> parameters) {

        StatementSpec ask(JdbcClient jdbc, String sql) {
            return jdbc.sql(sql).params(parameters);
        }
    }

    private Condition condition(RunQuery query) {
        Map<String, List<Object>> all = new LinkedHashMap<>();
        if (!query.cluster().isEmpty()) {
            all.put(
                    "(p.BUSINESS_KEY_ = ? or p.BUSINESS_KEY_ like ? escape '!')",
                    List.of(query.cluster(), escaped(query.cluster()) + "/%"));
        }
        if (!query.runbook().isEmpty()) {
            all.put("p.PROC_DEF_KEY_ = ?", List.of(query.runbook()));
        }
        if (query.version() > 0) {
            all.put(
                    "p.PROC_DEF_ID_ in (select d.ID_ from ACT_RE_PROCDEF d where d.VERSION_ = ?)",
                    List.of(query.version()));
        }
        if (!query.person().isEmpty()) {
            all.put(
                    "(p.START_USER_ID_ = ? or p.ID_ in (select e.root_id from decision e where e.person = ?)"
                            + " or p.ID_ in (select w.root_id from run_word w where w.word = ?))",
                    List.of(
                            query.person(),
                            query.person(),
                            Words.person(query.person()).getBytes(StandardCharsets.UTF_8)));
        }
        if (!query.outcome().isEmpty()) {
            reached(query.outcome(), all);
        }
        query.state().ifPresent(state -> all.put(inState(state), List.of()));
        query.from().ifPresent(from -> all.put("p.START_TIME_ >= ?", List.of(time(from))));
        query.to().ifPresent(to -> all.put("p.START_TIME_ < ?", List.of(time(to))));
        StringBuilder where = new StringBuilder(ROOTS);
        List<Object> parameters = new ArrayList<>();
        all.forEach((condition, values) -> {
            where.append(" and ").append(condition);
            parameters.addAll(values);
        });
        return new Condition("from ACT_HI_PROCINST p where " + where, parameters);
    }

    private void reached(String end, Map<String, List<Object>> all) {
        if (end.equals(UndrawnAbort.OUTCOME)) {
            all.put("exists (select 1 from aborted_run a where a.root_id = p.ID_)", List.of());
            return;
        }
        StringBuilder condition = new StringBuilder("p.DELETE_REASON_ is null and (p.END_ACT_ID_ = ?");
        List<Object> values = new ArrayList<>(List.of(end));
        for (String interruption : choices.interruptions(end)) {
            condition.append(" or p.END_ACT_ID_ = ? and exists"
                    + " (select 1 from ACT_HI_ACTINST a where a.PROC_INST_ID_ = p.ID_ and a.ACT_ID_ = ?)");
            values.addAll(List.of(interruption, end));
        }
        all.put(condition.append(")").toString(), values);
    }

    private static String inState(State state) {
        return switch (state) {
            case running -> "p.END_TIME_ is null";
            case ended ->
                "p.END_TIME_ is not null and p.DELETE_REASON_ is null and p.STATE_ <> 'EXTERNALLY_TERMINATED'";
            case deleted ->
                "p.END_TIME_ is not null and (p.DELETE_REASON_ is not null or p.STATE_ = 'EXTERNALLY_TERMINATED')";
        };
    }

    /** The engine stores times as the server's local time, without a zone. */
    private static Object time(Instant moment) {
        return Timestamp.from(moment);
    }

    private static String escaped(String text) {
        return text.replace("!", "!!").replace("%", "!%").replace("_", "!_");
    }
}
