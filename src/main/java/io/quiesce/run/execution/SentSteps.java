package io.quiesce.run.execution;

import io.quiesce.core.database.EngineViews;
import io.quiesce.core.database.SqlClient;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Reads which steps of a run have worked, and which have sent commands. A step is named by its path: the ids of the
 * calls that led to it, then its own id. Thread-safe.
 */
@Component
public final class SentSteps {

    private final SqlClient database;

    SentSteps(JdbcClient jdbc) {
        this.database = new SqlClient(jdbc);
    }

    /**
     * The steps that have sent something.
     *
     * @param changed those of them that have sent more than read-only commands
     */
    public record SentPaths(Set<List<String>> any, Set<List<String>> changed) {}

    /** A step that has come to its end, with or without a failure. */
    public record EndedStep(List<String> path, String bean, boolean hasFailed) {}

    /** The place of a called process or of a user task. */
    private record Place(String id, String instanceId, String element) {}

    public SentPaths findByRun(String runId) {
        String sql = """
                select distinct w.instance_id, w.step, c.kind from command c join work w on w.id = c.work_id
                where c.root_id = ? and (c.outcome is null or c.outcome <> 'not started')""";
        Map<String, Place> places = findPlaces(runId);
        SentPaths sent = new SentPaths(new HashSet<>(), new HashSet<>());
        database.sql(sql, runId).forEachRow(row -> {
            List<String> path = pathTo(row.getString("instance_id"), row.getString("step"), places);
            sent.any().add(path);
            if (!row.getString("kind").equals("read")) {
                sent.changed().add(path);
            }
        });
        return sent;
    }

    /** A step that has both failed and succeeded is listed twice. */
    public List<EndedStep> findEnded(String runId) {
        String sql = """
                select distinct instance_id, step, bean, outcome like '%"failure":{%' from work
                where root_id = ? and state = 'CLOSED' and outcome is not null""";
        Map<String, Place> places = findPlaces(runId);
        return database.sql(sql, runId)
                .list((row, index) -> new EndedStep(
                        pathTo(row.getString(1), row.getString(2), places), row.getString(3), row.getBoolean(4)));
    }

    /** Returns the path of a work item's step. */
    public List<String> pathOf(String workId) {
        return database.sql("select root_id, instance_id, step from work where id = ?", workId)
                .optional((row, index) -> List.of(row.getString(1), row.getString(2), row.getString(3)))
                .map(work -> pathTo(work.get(1), work.get(2), findPlaces(work.get(0))))
                .orElse(List.of());
    }

    /** Returns the ids of the calls that led to a user task. */
    public List<String> callsToTask(String runId, String taskId) {
        Map<String, Place> places = findPlaces(runId);
        Place task = places.get(taskId);
        return task == null ? List.of() : callsTo(task.instanceId(), places);
    }

    private Map<String, Place> findPlaces(String runId) {
        String sql = "select id, instance_id, element from %s a where run = ?";
        return database.sql(sql.formatted(EngineViews.PAST_CALLS_AND_TASKS), runId).list(Place.class).stream()
                .collect(Collectors.toMap(Place::id, place -> place));
    }

    private static List<String> pathTo(String instanceId, String element, Map<String, Place> places) {
        return Stream.concat(callsTo(instanceId, places).stream(), Stream.of(element))
                .toList();
    }

    private static List<String> callsTo(String instanceId, Map<String, Place> places) {
        Place call = places.get(instanceId);
        return call == null ? List.of() : pathTo(call.instanceId(), call.element(), places);
    }
}
