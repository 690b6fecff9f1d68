package io.quiesce.web.overview;

import io.quiesce.automation.notifications.NotificationQuestion;
import io.quiesce.core.database.EngineViews;
import io.quiesce.core.database.SqlTimes;
import io.quiesce.web.history.ActivityQueries;
import io.quiesce.web.history.OpenTask;
import io.quiesce.web.history.PlainWordings;
import io.quiesce.web.history.RunFacts;
import io.quiesce.web.history.RunIncident;
import io.quiesce.web.history.RunList;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Finds the open questions and stuck steps of all runs, the longest wait first. Thread-safe. */
@Component
public final class LongestWaits {

    private static final String OPEN_TASKS = "from %s w".formatted(EngineViews.TASKS);
    private static final String INCIDENTS = "from %s w where w.run is not null".formatted(EngineViews.INCIDENTS);

    private final JdbcClient jdbc;
    private final RunList runs;
    private final ActivityQueries activityQueries;
    private final PlainWordings wordings;

    LongestWaits(JdbcClient jdbc, RunList runs, ActivityQueries activityQueries, PlainWordings wordings) {
        this.jdbc = jdbc;
        this.runs = runs;
        this.activityQueries = activityQueries;
        this.wordings = wordings;
    }

    /** @param sentence the question, without the cluster's name */
    record AskingRun(RunFacts run, OpenTask task, String sentence) {}

    /** @param step the name of the stuck step */
    record RunWithIncident(RunFacts run, String step, RunIncident incident) {}

    private record IncidentOfRun(String runId, String definition, RunIncident incident) {}

    private record TaskOfRun(String runId, String taskId) {}

    /** Questions that wait for a person's answer. */
    ListHead<AskingRun> questions(int limit) {
        List<TaskOfRun> oldest = jdbc.sql("""
                        select run, id %s
                        order by since, id fetch first %s rows only""".formatted(OPEN_TASKS, limit))
                .query((row, index) -> new TaskOfRun(row.getString(1), row.getString(2)))
                .list();
        Map<String, RunFacts> facts = runs.factsById(oldest.stream().map(TaskOfRun::runId));
        Map<String, OpenTask> tasks = activityQueries.tasksById(facts.keySet());
        long more = countBeyond(OPEN_TASKS, oldest.size());
        List<AskingRun> asking = new ArrayList<>();
        for (TaskOfRun question : oldest) {
            RunFacts run = facts.get(question.runId());
            OpenTask task = tasks.get(question.taskId());
            // the question may have been answered since the first query
            if (run != null && task != null) {
                NotificationQuestion summary = wordings.question(task.id(), task.name(), run.cluster());
                asking.add(new AskingRun(run, task, summary.sentence()));
            }
        }
        return new ListHead<>(asking, more);
    }

    /** The runs that wait for a person, and their series. */
    public Set<String> askingRunIds() {
        return runsAndParents(OPEN_TASKS);
    }

    /** Returns the ids of the runs that have an incident, and of their series. */
    public Set<String> stuckRunIds() {
        return runsAndParents(INCIDENTS);
    }

    private Set<String> runsAndParents(String from) {
        String runs = "select run " + from;
        return jdbc.sql("%1$s union select parent_id from child_run where child_id in (%1$s)".formatted(runs))
                .query(String.class)
                .set();
    }

    /** Returns the steps that have an incident and need a person. */
    ListHead<RunWithIncident> stuck(int limit) {
        List<IncidentOfRun> oldest = jdbc.sql("""
                        select run, definition_id, element, kind, message, since %s
                        order by since, id fetch first %s rows only""".formatted(INCIDENTS, limit))
                .query(LongestWaits::incident)
                .list();
        Map<String, RunFacts> facts = runs.factsById(oldest.stream().map(IncidentOfRun::runId));
        List<RunWithIncident> stuck = new ArrayList<>();
        for (IncidentOfRun broken : oldest) {
            RunFacts run = facts.get(broken.runId());
            if (run != null) {
                String step =
                        wordings.step(broken.definition(), broken.incident().activity());
                stuck.add(new RunWithIncident(run, step, broken.incident()));
            }
        }
        return new ListHead<>(stuck, countBeyond(INCIDENTS, oldest.size()));
    }

    private static IncidentOfRun incident(ResultSet row, int index) throws SQLException {
        Instant since = SqlTimes.read(row, "since");
        RunIncident incident = new RunIncident(row.getString(3), row.getString(4), row.getString(5), since);
        return new IncidentOfRun(row.getString(1), row.getString(2), incident);
    }

    private long countBeyond(String from, int shown) {
        return Math.max(0, jdbc.sql("select count(*) " + from).query(Long.class).single() - shown);
    }
}
