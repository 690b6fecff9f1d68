package io.quiesce.record.transcript;

import io.quiesce.core.database.SqlClient;
import io.quiesce.core.facts.OutstandingItem;
import io.quiesce.core.facts.OutstandingKind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Stores what runs left outstanding when they ended, such as unflushed volumes. Uses the caller's transaction. */
@Component
public final class OutstandingItems {

    private final SqlClient database;
    private final Transcript transcript;

    OutstandingItems(JdbcClient jdbc, Transcript transcript) {
        this.database = new SqlClient(jdbc);
        this.transcript = transcript;
    }

    /** Replaces the run's outstanding item of this kind. An empty collection removes it. */
    public void save(String runId, OutstandingKind kind, Collection<String> things) {
        OutstandingItem.of(kind, things)
                .ifPresentOrElse(outstandingItem -> save(runId, outstandingItem), () -> clear(runId, kind));
    }

    public void save(String runId, OutstandingItem outstandingItem) {
        String things = outstandingItem.things().stream()
                .map(thing -> Transcript.storable(thing).replace('\n', ' '))
                .collect(Collectors.joining("\n"));
        transcript.write(() -> {
            clear(runId, outstandingItem.kind());
            database.update(
                    "insert into debt (root_id, kind, number, things) values (?, ?, ?, ?)",
                    runId,
                    outstandingItem.kind(),
                    outstandingItem.number(),
                    things);
        });
    }

    private void clear(String runId, OutstandingKind kind) {
        String sql = "delete from debt where root_id = ? and kind = ?";
        transcript.write(() -> database.update(sql, runId, kind));
    }

    /** Maps each run's id to its outstanding items, ordered by kind. Runs without any have no entry. */
    public Map<String, List<OutstandingItem>> findByRuns(Collection<String> runIds) {
        Map<String, List<OutstandingItem>> outstandingItems = new HashMap<>();
        if (!runIds.isEmpty()) {
            database.sql("select root_id, kind, number, things from debt where root_id in (:ids)")
                    .param("ids", runIds)
                    .forEachRow(row -> {
                        String names = row.getString("things");
                        List<String> things = names.isEmpty() ? List.of() : List.of(names.split("\n", -1));
                        OutstandingItem outstandingItem = new OutstandingItem(
                                OutstandingKind.valueOf(row.getString("kind")), row.getInt("number"), things);
                        outstandingItems
                                .computeIfAbsent(row.getString("root_id"), run -> new ArrayList<>())
                                .add(outstandingItem);
                    });
        }
        outstandingItems.values().forEach(ofRun -> ofRun.sort(Comparator.comparing(OutstandingItem::kind)));
        return outstandingItems;
    }

    /** Returns the objects of the run's outstanding item of this kind; none if it has no such item. */
    public List<String> findObjects(String runId, OutstandingKind kind) {
        return findByRuns(List.of(runId)).getOrDefault(runId, List.of()).stream()
                .filter(outstandingItem -> outstandingItem.kind() == kind)
                .flatMap(outstandingItem -> outstandingItem.things().stream())
                .toList();
    }
}
