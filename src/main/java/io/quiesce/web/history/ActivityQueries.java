package io.quiesce.web.history;

import io.quiesce.core.database.SqlTimes;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.run.finalcheck.FinalChecks;
import io.quiesce.web.evidence.SpanKind;
import io.quiesce.web.evidence.TimelineSpan;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.camunda.bpm.engine.history.HistoricProcessInstance;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Finds where the tokens of a run are and where they have been. Thread-safe.
 *
 * <p>Reads the engine's tables with SQL, because the query API cannot group. A long drain leaves hundreds of rows,
 * which would otherwise be loaded every second while a page is open.
 */
@Component
public final class ActivityQueries {

    /** Selects all process instances of an active run. */
    private static final String INSTANCES =
            "(select PROC_INST_ID_ from ACT_RU_EXECUTION where ROOT_PROC_INST_ID_ = :root)";

    private static final int MAX_INCIDENTS = 50;

    /** An activity that ran more often is merged into one span. A drain samples hundreds of times. */
    private static final int MAX_SPANS_EACH = 20;

    /** End events never count as cancelled. Catching an escalation cancels one, but the run did reach it. */
    private static final String VISITS = """
            select PROC_INST_ID_ as instance, ACT_ID_ as id, coalesce(ACT_NAME_, '') as name, ACT_TYPE_ as type,
                CALL_PROC_INST_ID_ as called, count(*) - count(END_TIME_) as open,
                count(END_TIME_) - sum(case when ACT_INST_STATE_ = 2 and ACT_TYPE_ not like '%EndEvent' then 1 else 0 end)
                    as completed
            from ACT_HI_ACTINST
            where ROOT_PROC_INST_ID_ = :root
            group by PROC_INST_ID_, ACT_ID_, ACT_NAME_, ACT_TYPE_, CALL_PROC_INST_ID_
            order by min(START_TIME_)""";

    private static final String SPANS = """
            select PROC_INST_ID_, ACT_ID_, max(coalesce(ACT_NAME_, ACT_ID_)), ACT_TYPE_, min(START_TIME_) as started_at, max(END_TIME_) as ended_at,
                   count(*), count(END_TIME_), sum(case when ACT_INST_STATE_ = 2 then 1 else 0 end),
                coalesce(sum(DURATION_), 0)
            from (select ID_, PROC_INST_ID_, ACT_ID_, ACT_NAME_, ACT_TYPE_, START_TIME_, END_TIME_, ACT_INST_STATE_,
                         DURATION_, count(*) over (partition by PROC_INST_ID_, ACT_ID_) as TIMES_
                from ACT_HI_ACTINST A
                where ROOT_PROC_INST_ID_ = :root and (ACT_TYPE_ in ('serviceTask', 'userTask', 'callActivity')
                    or (ACT_TYPE_ like '%%EndEvent' and ID_ in (select activity_instance_id from work where root_id = :root)))) V
            group by PROC_INST_ID_, ACT_ID_, ACT_TYPE_, case when TIMES_ <= %s then ID_ else '' end
            order by min(START_TIME_)""".formatted(MAX_SPANS_EACH);

    private static final String OPEN_TASKS = """
            select T.ID_, T.PROC_INST_ID_, T.TASK_DEF_KEY_,
                coalesce(T.NAME_, T.TASK_DEF_KEY_) as LABEL, T.CREATE_TIME_, T.ASSIGNEE_, L.GROUP_ID_
            from ACT_RU_TASK T join ACT_RU_EXECUTION E on E.ID_ = T.PROC_INST_ID_
            left join ACT_RU_IDENTITYLINK L on L.TASK_ID_ = T.ID_ and L.TYPE_ = 'candidate' and L.GROUP_ID_ is not null
            where E.ROOT_PROC_INST_ID_ in (:roots)
            order by T.CREATE_TIME_, T.ID_, L.GROUP_ID_""";

    private final JdbcClient jdbc;

    ActivityQueries(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /**
     * Counts the executions of one activity in one process instance.
     *
     * @param called the instance that it called; null for everything but a call activity
     */
    private record ActivityVisit(
            String instance,
            String id,
            String name,
            String type,
            @Nullable String called,
            long open,
            long completed) {

        /** False for containers such as sub-processes. Their tokens are shown at the activities inside. */
        boolean isPlace() {
            return !type.equals("subProcess") && !type.equals("transaction") && !id.endsWith("#multiInstanceBody");
        }
    }

    private record ExecutionCount(long open, long completed) {

        ExecutionCount plus(ExecutionCount other) {
            return new ExecutionCount(open + other.open, completed + other.completed);
        }
    }

    /** The activity ids of one process instance, grouped by state. */
    record Places(List<String> active, List<String> finished, List<String> cancelled) {

        static final Places NONE = new Places(List.of(), List.of(), List.of());
    }

    /**
     * The activities that a run has visited.
     *
     * @param places maps each process instance to its activities
     * @param callers maps each called instance to its call activity
     * @param names maps each activity id to its label
     */
    public record Visited(Map<String, Places> places, Map<String, String> callers, Map<String, String> names) {

        public String name(String activity) {
            return names.getOrDefault(activity, activity);
        }
    }

    public Visited visited(String runId) {
        List<ActivityVisit> visits =
                jdbc.sql(VISITS).param("root", runId).query(ActivityVisit.class).list();
        Map<String, String> callers = new HashMap<>();
        Map<String, String> names = new HashMap<>();
        for (ActivityVisit visit : visits) {
            if (visit.called() != null) {
                callers.put(visit.called(), visit.id());
            }
            if (visit.type().endsWith("EndEvent")) {
                // only the final check sends commands from an end event
                names.put(visit.id(), FinalChecks.LABEL);
            } else if (!visit.name().isBlank()) {
                names.put(visit.id(), visit.name());
            }
        }
        return new Visited(placesByInstance(visits, queued(runId)), callers, names);
    }

    private static Map<String, Places> placesByInstance(List<ActivityVisit> visits, Map<String, List<String>> queued) {
        Map<String, Map<String, ExecutionCount>> counts = new HashMap<>();
        for (ActivityVisit visit : visits) {
            if (visit.isPlace()) {
                counts.computeIfAbsent(visit.instance(), any -> new LinkedHashMap<>())
                        .merge(visit.id(), new ExecutionCount(visit.open(), visit.completed()), ExecutionCount::plus);
            }
        }
        queued.forEach((instance, steps) -> {
            Map<String, ExecutionCount> ofInstance = counts.computeIfAbsent(instance, any -> new LinkedHashMap<>());
            steps.forEach(step -> ofInstance.merge(step, new ExecutionCount(1, 0), ExecutionCount::plus));
        });
        Map<String, Places> places = new HashMap<>();
        counts.forEach((instance, ofInstance) -> places.put(
                instance,
                new Places(
                        activities(ofInstance, count -> count.open() > 0),
                        activities(ofInstance, count -> count.completed() > 0),
                        activities(ofInstance, count -> count.open() == 0 && count.completed() == 0))));
        return places;
    }

    private static List<String> activities(Map<String, ExecutionCount> counts, Predicate<ExecutionCount> wanted) {
        return counts.entrySet().stream()
                .filter(entry -> wanted.test(entry.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Adds to each process instance its position in the diagram, its incidents and the nodes it acted on. */
    public List<RunInstance> instances(
            String runId, List<HistoricProcessInstance> history, Visited visited, boolean goesOn) {
        Map<String, List<FlowCount>> flows = flows(runId);
        Map<String, List<RunIncident>> incidents = goesOn ? incidents(runId) : Map.of();
        Map<String, List<String>> nodes = changedNodes(runId);
        List<RunInstance> instances = new ArrayList<>();
        for (HistoricProcessInstance instance : history) {
            String id = instance.getId();
            Places places = visited.places().getOrDefault(id, Places.NONE);
            instances.add(new RunInstance(
                    id,
                    instance.getSuperProcessInstanceId(),
                    visited.callers().get(id),
                    RunList.runbook(instance),
                    instance.getStartTime().toInstant(),
                    instance.getEndTime() == null ? null : instance.getEndTime().toInstant(),
                    places.active(),
                    places.finished(),
                    places.cancelled(),
                    flows.getOrDefault(id, List.of()),
                    incidents.getOrDefault(id, List.of()),
                    nodes.getOrDefault(id, List.of())));
        }
        return instances;
    }

    /** Maps each process instance's id to the nodes it acted on. Instances that only read have no entry. */
    private Map<String, List<String>> changedNodes(String runId) {
        return byInstance(runId, """
                select w.instance_id, c.node from command c join work w on w.id = c.work_id
                where c.root_id = :root and %s
                group by w.instance_id, c.node order by min(c.no)""".formatted(Transcript.CHANGES), (row, index) -> row.getString(2));
    }

    /** Maps each process instance's id to the steps of Quiesce that have run in it without sending a command. */
    public Map<String, List<String>> idleSteps(String runId) {
        return byInstance(runId, """
                select instance_id, step from work where root_id = :root and instance_id is not null
                except
                select w.instance_id, w.step from command c join work w on w.id = c.work_id where c.root_id = :root
                order by 1, 2""", (row, index) -> row.getString(2));
    }

    /** Returns when an ended run and its children waited for an answer, or for the time of a scheduled start. */
    public List<Period> waitsForPeople(String runId) {
        String sql = """
                select START_TIME_ as began, END_TIME_ as ended from ACT_HI_TASKINST
                where END_TIME_ is not null and ROOT_PROC_INST_ID_ = :root
                union all
                select T.START_TIME_, T.END_TIME_ from child_run k join ACT_HI_TASKINST T on T.ROOT_PROC_INST_ID_ = k.child_id
                where T.END_TIME_ is not null and k.parent_id = :root""";
        String scheduled = """
                select created_at as began, ended_at as ended from work
                where root_id = :root and bean = 'renewOldPlan' and ended_at is not null""";
        return Stream.of(sql, scheduled)
                .flatMap(query -> jdbc
                        .sql(query)
                        .param("root", runId)
                        .query((row, index) -> new Period(SqlTimes.read(row, "began"), SqlTimes.read(row, "ended")))
                        .list()
                        .stream())
                .toList();
    }

    /** Steps that a job is about to begin: history does not know them yet. */
    private Map<String, List<String>> queued(String runId) {
        return byInstance(
                runId,
                """
                select J.PROCESS_INSTANCE_ID_, D.ACT_ID_ from ACT_RU_JOB J join ACT_RU_JOBDEF D on D.ID_ = J.JOB_DEF_ID_
                where J.HANDLER_TYPE_ = 'async-continuation' and J.PROCESS_INSTANCE_ID_ in %s""".formatted(INSTANCES),
                (row, index) -> row.getString(2).replace("#multiInstanceBody", ""));
    }

    /** Groups the rows of a query by their first column, the id of a process instance. */
    private <T> Map<String, List<T>> byInstance(String runId, String sql, RowMapper<T> mapper) {
        Map<String, List<T>> groups = new HashMap<>();
        jdbc.sql(sql).param("root", runId).query(row -> {
            groups.computeIfAbsent(row.getString(1), any -> new ArrayList<>()).add(mapper.mapRow(row, row.getRow()));
        });
        return groups;
    }

    /** Returns a run's jobs that have no retries left. The query API misses some, which lack the root id. */
    public List<String> failedJobs(String runId) {
        return jdbc.sql("select ID_ from ACT_RU_JOB where RETRIES_ = 0 and PROCESS_INSTANCE_ID_ in " + INSTANCES)
                .param("root", runId)
                .query(String.class)
                .list();
    }

    /** The sequence flows taken, by process instance. */
    private Map<String, List<FlowCount>> flows(String runId) {
        return byInstance(runId, """
                select instance_id, flow, count(*) from path where root_id = :root
                group by instance_id, flow order by min(no)""", (row, index) -> new FlowCount(row.getString(2), row.getLong(3)));
    }

    /** Returns the periods in which steps, tasks and called processes were active, ordered by start. */
    public List<TimelineSpan> spans(String runId) {
        return jdbc.sql(SPANS).param("root", runId).query(ActivityQueries::span).list();
    }

    private static TimelineSpan span(ResultSet row, int index) throws SQLException {
        long times = row.getLong(7);
        boolean over = row.getLong(8) == times;
        return new TimelineSpan(
                row.getString(1),
                row.getString(2),
                row.getString(4).endsWith("EndEvent") ? FinalChecks.LABEL : row.getString(3),
                switch (row.getString(4)) {
                    case "userTask" -> SpanKind.task;
                    case "callActivity" -> SpanKind.phase;
                    default -> SpanKind.step;
                },
                SqlTimes.read(row, "started_at"),
                over ? SqlTimes.read(row, "ended_at") : null,
                times,
                row.getLong(10),
                row.getLong(9) == times);
    }

    /** Returns when the run's current wait times out and asks a person; empty if no such timer is running. */
    public Optional<Instant> timeoutOfWait(String runId) {
        String sql = """
                select J.DUEDATE_ from ACT_RU_JOB J join ACT_RU_JOBDEF D on D.ID_ = J.JOB_DEF_ID_
                where D.ACT_ID_ = 'Timer_DrainLimit' and J.DUEDATE_ is not null and J.PROCESS_INSTANCE_ID_ in %s
                order by J.DUEDATE_ fetch first 1 rows only""".formatted(INSTANCES);
        return jdbc.sql(sql)
                .param("root", runId)
                .query((row, index) -> SqlTimes.read(row, "DUEDATE_"))
                .optional();
    }

    public boolean hasIncident(String runId) {
        return !incidents(runId).isEmpty();
    }

    /** Whether the run's own process waits for a message just now. */
    public boolean waitsFor(String message, String runId) {
        String sql = """
                select count(*) from ACT_RU_EVENT_SUBSCR
                where PROC_INST_ID_ = ? and EVENT_TYPE_ = 'message' and EVENT_NAME_ = ?""";
        return jdbc.sql(sql).params(runId, message).query(Long.class).single() > 0;
    }

    /** Whether the run's abort handler has started. */
    public boolean isAborting(String runId) {
        String sql = """
                select count(*) from ACT_HI_ACTINST
                where PROC_INST_ID_ = :root and ACT_TYPE_ = 'messageStartEvent' and PARENT_ACT_INST_ID_ <> :root""";
        return jdbc.sql(sql).param("root", runId).query(Long.class).single() > 0;
    }

    /** Returns the latest incidents by process instance, without their copies in calling processes. */
    private Map<String, List<RunIncident>> incidents(String runId) {
        return byInstance(
                runId,
                """
                select I.PROC_INST_ID_, coalesce(I.FAILED_ACTIVITY_ID_, I.ACTIVITY_ID_, ''), I.INCIDENT_TYPE_,
                    coalesce(I.INCIDENT_MSG_, ''), I.INCIDENT_TIMESTAMP_
                from ACT_RU_INCIDENT I join ACT_RU_EXECUTION E on E.ID_ = I.PROC_INST_ID_
                where (I.CAUSE_INCIDENT_ID_ is null or I.CAUSE_INCIDENT_ID_ = I.ID_) and E.ROOT_PROC_INST_ID_ = :root
                order by I.INCIDENT_TIMESTAMP_ desc fetch first %s rows only""".formatted(MAX_INCIDENTS),
                (row, index) -> new RunIncident(
                        row.getString(2).replace("#multiInstanceBody", ""),
                        row.getString(3),
                        row.getString(4),
                        SqlTimes.read(row, "INCIDENT_TIMESTAMP_")));
    }

    /** The user tasks that wait for a person, the oldest first. */
    public List<OpenTask> tasks(String runId) {
        return List.copyOf(tasksById(List.of(runId)).values());
    }

    public Map<String, OpenTask> tasksById(Collection<String> runIds) {
        if (runIds.isEmpty()) {
            return Map.of();
        }
        Map<String, OpenTask> tasks = new LinkedHashMap<>();
        // a task has one row for each of its groups
        jdbc.sql(OPEN_TASKS).param("roots", runIds).query(row -> {
            OpenTask task = tasks.get(row.getString("ID_"));
            List<String> groups = new ArrayList<>(task == null ? List.of() : task.groups());
            if (row.getString("GROUP_ID_") != null) {
                groups.add(row.getString("GROUP_ID_"));
            }
            tasks.put(row.getString("ID_"), task(row, groups));
        });
        return tasks;
    }

    private static OpenTask task(ResultSet row, List<String> groups) throws SQLException {
        return new OpenTask(
                row.getString("ID_"),
                row.getString("PROC_INST_ID_"),
                row.getString("TASK_DEF_KEY_"),
                row.getString("LABEL"),
                SqlTimes.read(row, "CREATE_TIME_"),
                row.getString("ASSIGNEE_"),
                List.copyOf(groups));
    }
}
