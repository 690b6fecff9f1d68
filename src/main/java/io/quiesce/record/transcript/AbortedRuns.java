package io.quiesce.record.transcript;

import io.quiesce.core.database.SqlClient;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Records who aborted a run whose diagram has no abort handler. Such a run reaches no end event that could show its
 * outcome. Thread-safe; works in the caller's transaction.
 */
@Component
public final class AbortedRuns {

    private final SqlClient database;

    AbortedRuns(JdbcClient jdbc) {
        this.database = new SqlClient(jdbc);
    }

    public void save(String runId, RecordedAbort abort) {
        String sql = "insert into aborted_run (root_id, person, reason) values (?, ?, ?)";
        database.update(sql, runId, abort.person(), abort.reason());
    }

    public Optional<RecordedAbort> find(String runId) {
        return Optional.ofNullable(findByRuns(List.of(runId)).get(runId));
    }

    /** Maps each run's id to its abort. Runs without a recorded abort have no entry. */
    public Map<String, RecordedAbort> findByRuns(Collection<String> runIds) {
        if (runIds.isEmpty()) {
            return Map.of();
        }
        return database.sql("select root_id, person, reason from aborted_run where root_id in (:ids)")
                .param("ids", runIds)
                .toMap(String.class, RecordedAbort.class);
    }
}
