package io.quiesce.record.transcript;

import java.util.Collection;
import java.util.HashMap;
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

    private final JdbcClient jdbc;

    AbortedRuns(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    public void keep(String runId, RecordedAbort abort) {
        jdbc.sql("insert into aborted_run (root_id, person, reason) values (?, ?, ?)")
                .params(runId, abort.person(), abort.reason())
                .update();
    }

    public Optional<RecordedAbort> of(String runId) {
        return Optional.ofNullable(of(List.of(runId)).get(runId));
    }

    /** Maps each run's id to its abort. Runs without a recorded abort have no entry. */
    public Map<String, RecordedAbort> of(Collection<String> runIds) {
        Map<String, RecordedAbort> aborts = new HashMap<>();
        if (!runIds.isEmpty()) {
            jdbc.sql("select root_id, person, reason from aborted_run where root_id in (:ids)")
                    .param("ids", runIds)
                    .query(row -> {
                        aborts.put(row.getString(1), new RecordedAbort(row.getString(2), row.getString(3)));
                    });
        }
        return aborts;
    }
}
