package io.quiesce.run.row;

import io.quiesce.core.facts.Readiness;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * Derives the rows of runs from the engine's history. The migration and the running engine share this one definition, so
 * it may read only the tables of V65.
 *
 * <p>Cluster and reason come from the start values, the node from the business key, and the outcome from the end event.
 * Current variables are not used, because a user who completes a task can overwrite them.
 */
final class HistoricRuns {

    private static final String ROOTS = """
            select p.*, c.parent_id, r.kind, r.routine, r.answer, a.person as aborted_by, a.reason as abort_reason,
                   f.kind as failure,
                c.parent_id is not null and (s.cluster is null or c.cluster is null or s.cluster = c.cluster) as is_turn
            from ACT_HI_PROCINST p
            left join child_run c on c.child_id = p.ID_
            left join series s on s.root_id = c.parent_id
            left join read_only_run r on r.root_id = p.ID_
            left join aborted_run a on a.root_id = p.ID_
            left join debt f on f.root_id = p.ID_ and f.kind = 'FAILURE'
            where p.ID_ in (:ids) and p.SUPER_PROCESS_INSTANCE_ID_ is null""";

    private final JdbcClient jdbc;

    HistoricRuns(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    private record End(String id, String name) {}

    private record Result(
            RunState state,
            @Nullable String outcome,
            @Nullable String ending) {}

    List<String> allIds() {
        return jdbc.sql("select ID_ from ACT_HI_PROCINST where SUPER_PROCESS_INSTANCE_ID_ is null")
                .query((row, index) -> row.getString(1))
                .list();
    }

    /** Returns the values of each run by column. An id that is not that of a run has no entry. */
    List<Map<String, @Nullable Object>> columnsOf(Collection<String> ids) {
        Map<String, Map<String, String>> startValues = startValues(ids);
        Map<String, End> ends = ends(ids);
        return jdbc.sql(ROOTS)
                .param("ids", ids)
                .query((root, index) -> columnsOf(
                        root,
                        startValues.getOrDefault(root.getString("ID_"), Map.of()),
                        ends.get(root.getString("ID_"))))
                .list();
    }

    private static Map<String, @Nullable Object> columnsOf(
            ResultSet root, Map<String, String> startValues, @Nullable End end) throws SQLException {
        String place = Objects.requireNonNullElse(root.getString("BUSINESS_KEY_"), "");
        String definition = root.getString("PROC_DEF_ID_");
        Result result = resultOf(root, end);
        Map<String, @Nullable Object> columns = new LinkedHashMap<>();
        columns.put("id", root.getString("ID_"));
        columns.put("parent_id", root.getString("parent_id"));
        columns.put("is_turn", root.getBoolean("is_turn"));
        columns.put("definition_id", definition);
        columns.put("runbook", root.getString("PROC_DEF_KEY_"));
        columns.put("place", root.getString("BUSINESS_KEY_"));
        columns.put("cluster", startValues.getOrDefault("cluster", place));
        columns.put("node", nodeOf(place, startValues));
        columns.put("kind", Objects.requireNonNullElse(root.getString("kind"), "MAINTENANCE"));
        columns.put("routine", root.getBoolean("routine"));
        columns.put("person", root.getString("START_USER_ID_"));
        columns.put("reason", startValues.getOrDefault("reason", ""));
        columns.put("state", result.state().name());
        columns.put("outcome", result.outcome());
        columns.put("ending", result.ending());
        columns.put("started_at", inUtc(root.getObject("START_TIME_", LocalDateTime.class)));
        columns.put("ended_at", inUtc(root.getObject("END_TIME_", LocalDateTime.class)));
        columns.put("took_millis", root.getObject("DURATION_", Long.class));
        return columns;
    }

    private static Result resultOf(ResultSet root, @Nullable End end) throws SQLException {
        if (root.getObject("END_TIME_", LocalDateTime.class) == null) {
            return new Result(RunState.running, null, null);
        }
        if ("PLAN_ONLY".equals(root.getString("kind")) && root.getString("answer") != null) {
            Readiness.Answer answer = Readiness.Answer.valueOf(root.getString("answer"));
            return new Result(RunState.planned, answer.outcome(), "Plan only: " + answer.label());
        }
        if (root.getString("failure") != null) {
            return new Result(RunState.ended, RunRow.FAILED, RunRow.UNFINISHED);
        }
        String why = root.getString("DELETE_REASON_");
        // REST and Cockpit set "externally terminated"; the Java API sets only a delete reason
        boolean isDeleted = why != null || "EXTERNALLY_TERMINATED".equals(root.getString("STATE_"));
        RunState state = isDeleted ? RunState.deleted : RunState.ended;
        if (root.getString("aborted_by") != null) {
            String outcome = RunRow.outcomeOfAbortBy(root.getString("aborted_by"));
            String label = outcome.equals(RunRow.MISSED) ? outcome : "Aborted by " + root.getString("aborted_by");
            return new Result(state, outcome, label + ": " + root.getString("abort_reason"));
        }
        if (isDeleted) {
            return new Result(state, null, why == null ? "Deleted" : "Deleted: " + why);
        }
        return end == null ? new Result(state, null, "Ended") : new Result(state, end.id(), end.name());
    }

    /** The engine stores UTC, without a zone. */
    private static @Nullable OffsetDateTime inUtc(@Nullable LocalDateTime time) {
        return time == null ? null : time.atOffset(ZoneOffset.UTC);
    }

    /** The business key cuts a long batch of nodes. */
    private static String nodeOf(String place, Map<String, String> startValues) {
        int slash = place.indexOf('/');
        String node = slash < 0 ? "" : place.substring(slash + 1);
        return node.endsWith("…") ? startValues.getOrDefault("node", node) : node;
    }

    private Map<String, Map<String, String>> startValues(Collection<String> ids) {
        // start values carry the id of the process instance as their activity instance id
        Map<String, Map<String, String>> values = firstValues("ACT_INST_ID_", ids);
        // a timer gives none, so they are inputs of the first task
        List<String> others = ids.stream()
                .filter(id -> !values.getOrDefault(id, Map.of()).keySet().containsAll(List.of("cluster", "reason")))
                .toList();
        if (!others.isEmpty()) {
            values.putAll(firstValues("PROC_INST_ID_", others));
        }
        return values;
    }

    private Map<String, Map<String, String>> firstValues(String column, Collection<String> ids) {
        Map<String, Map<String, String>> values = new HashMap<>();
        jdbc.sql("""
                        select PROC_INST_ID_, NAME_, TEXT_ from ACT_HI_DETAIL
                        where %s in (:ids) and NAME_ in ('cluster', 'reason', 'node') and TEXT_ is not null
                        order by TIME_, SEQUENCE_COUNTER_""".formatted(column)).param("ids", ids).query(row -> {
            values.computeIfAbsent(row.getString(1), id -> new HashMap<>())
                    .putIfAbsent(row.getString(2), row.getString(3));
        });
        return values;
    }

    /**
     * Returns the end event that each run reached. For an interrupted run, such as an aborted one, the engine records
     * the event sub-process instead. The last end event in the run's history is used then.
     */
    private Map<String, End> ends(Collection<String> ids) {
        Map<String, End> ends = ends(ids, "a.ACT_ID_ = p.END_ACT_ID_");
        List<String> others = ids.stream().filter(id -> !ends.containsKey(id)).toList();
        if (!others.isEmpty()) {
            ends.putAll(ends(others, "p.END_ACT_ID_ is not null"));
        }
        return ends;
    }

    private Map<String, End> ends(Collection<String> ids, String condition) {
        Map<String, End> ends = new HashMap<>();
        jdbc.sql("""
                        select p.ID_, a.ACT_ID_, coalesce(a.ACT_NAME_, a.ACT_ID_) from ACT_HI_PROCINST p
                        join ACT_HI_ACTINST a on a.PROC_INST_ID_ = p.ID_ and %s
                        where p.ID_ in (:ids) and a.ACT_TYPE_ like '%%EndEvent'
                        order by a.START_TIME_, a.SEQUENCE_COUNTER_""".formatted(condition)).param("ids", ids).query(row -> {
            ends.put(row.getString(1), new End(row.getString(2), row.getString(3)));
        });
        return ends;
    }
}
