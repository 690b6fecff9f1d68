package io.quiesce.record.transcript;

import io.quiesce.core.basics.Json;
import io.quiesce.core.database.RecordMapper;
import io.quiesce.core.database.SqlClient;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Keeps the latest, uncut version of each list from which a request for force takes its objects. Samples and process
 * variables hold only the beginning of a long list, because every version of them stays in the history.
 */
@Component
public final class ObjectLists {

    private static final RowMapper<ObjectList> MAPPER = RecordMapper.of(
            ObjectList.class,
            Map.of("objects", json -> List.of(Json.read("a list of objects", json, ListedObject[].class))));

    private final SqlClient database;

    /** A list, and the bean of the step that made it. */
    public record ObjectList(String step, List<ListedObject> objects) {}

    public ObjectLists(JdbcClient jdbc) {
        this.database = new SqlClient(jdbc);
    }

    /** Returns the list of this name in a process instance. */
    public Optional<ObjectList> findInInstance(String runId, String instanceId, String name) {
        return find("root_id = ? and instance_id = ? and name = ?", runId, instanceId, name);
    }

    /** Returns the list of this name that changed last in a run. */
    public Optional<ObjectList> findLatest(String runId, String name) {
        return find("root_id = ? and name = ?", runId, name);
    }

    public void replace(String workId, String name, List<ListedObject> objects, Instant now) {
        String list = "name = ? and (root_id, instance_id) in (select root_id, instance_id from work where id = ?)";
        Optional<ObjectList> before = find(list, name, workId);
        String sql = before.isPresent() ? "update object_list set objects = ?, changed_at = ? where " + list : """
                insert into object_list (objects, changed_at, name, root_id, instance_id, step)
                select ?, ?, ?, root_id, instance_id, bean from work where id = ?""";
        List<ListedObject> dated =
                before.map(earlier -> dated(objects, earlier.objects(), now)).orElse(objects);
        database.update(sql, Json.write(dated), now, name, workId);
    }

    private static List<ListedObject> dated(List<ListedObject> objects, List<ListedObject> before, Instant now) {
        Map<String, Instant> since = new HashMap<>();
        before.forEach(object -> since.put(object.key(), object.since()));
        return objects.stream()
                .map(object -> new ListedObject(object.key(), object.row(), since.getOrDefault(object.key(), now)))
                .toList();
    }

    private Optional<ObjectList> find(String condition, Object... values) {
        String sql = "select step, objects from object_list where %s order by changed_at desc fetch first 1 rows only";
        return database.sql(sql.formatted(condition), values).optional(MAPPER);
    }
}
