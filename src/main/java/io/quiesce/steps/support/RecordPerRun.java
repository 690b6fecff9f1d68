package io.quiesce.steps.support;

import io.quiesce.core.basics.Json;
import io.quiesce.record.transcript.MemoKind;
import io.quiesce.record.transcript.RunMemos;
import io.quiesce.run.lock.ClusterLocks;
import java.util.function.UnaryOperator;

/** One record per run of one kind, kept as JSON. Thread-safe. */
public final class RecordPerRun<T> {

    private final RunMemos rows;
    private final MemoKind kind;
    private final ClusterLocks locks;
    private final T empty;
    private final Class<T> type;

    public RecordPerRun(RunMemos rows, MemoKind kind, ClusterLocks locks, T empty, Class<T> type) {
        this.rows = rows;
        this.kind = kind;
        this.locks = locks;
        this.empty = empty;
        this.type = type;
    }

    public T find(String runId) {
        return rows.find(kind, runId).map(this::read).orElse(empty);
    }

    public void update(String runId, UnaryOperator<T> change) {
        String cluster = locks.requireByRun(runId).cluster();
        rows.change(kind, runId, cluster, Json.write(empty), body -> Json.write(change.apply(read(body))));
    }

    public T read(String body) {
        return Json.read("a " + type.getSimpleName(), body, type);
    }
}
