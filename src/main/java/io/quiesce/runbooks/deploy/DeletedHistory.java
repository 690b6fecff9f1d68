package io.quiesce.runbooks.deploy;

import io.quiesce.core.database.SqlClient;
import io.quiesce.record.audit.AuditEvent;
import io.quiesce.record.audit.AuditKind;
import io.quiesce.record.audit.AuditLog;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Records whose history the engine deletes, and who asked for it. Thread-safe; works in the caller's transaction. */
@Component
public final class DeletedHistory {

    private static final String SELECT = """
            select instance_id, root_id as run_id, process_key, business_key, started_by, deleted_by, deleted_at
                from deleted_history\s""";

    private final SqlClient database;
    private final Clock clock;
    private final AuditLog audit;

    DeletedHistory(JdbcClient jdbc, Clock clock, AuditLog audit) {
        this.database = new SqlClient(jdbc);
        this.clock = clock;
        this.audit = audit;
    }

    /** Must be called while the engine still has the instance. */
    void record(String instanceId, String person) {
        int added = database.update("""
                insert into deleted_history
                    (instance_id, root_id, process_key, business_key, started_by, deleted_by, deleted_at)
                select ID_, coalesce(ROOT_PROC_INST_ID_, ID_), coalesce(PROC_DEF_KEY_, ''),
                    coalesce(BUSINESS_KEY_, ''), coalesce(START_USER_ID_, ''), ?, ?
                from ACT_HI_PROCINST
                where ID_ = ? and not exists (select 1 from deleted_history where instance_id = ID_)""", person, Instant.now(clock), instanceId);
        // without a person it is the clean-up of old runs, which records an event of its own
        if (added > 0 && !person.isEmpty()) {
            database.sql(SELECT + "where instance_id = ? and instance_id = root_id", instanceId)
                    .optional(DeletedInstance.class)
                    .ifPresent(run -> audit.record(AuditEvent.of(
                                    AuditKind.HISTORY_DELETED,
                                    person,
                                    "Deleted the history of a run of " + run.processKey())
                            .withRun(run.runId())
                            .with("startedBy", run.startedBy())));
        }
    }

    /** Returns the deleted parts of a run, the run itself included. */
    public List<DeletedInstance> findByRun(String runId) {
        return database.sql(SELECT + "where root_id = ? order by deleted_at, process_key", runId)
                .list(DeletedInstance.class);
    }

    /** Returns a sentence for each phase of a run whose history was deleted. */
    public List<String> describeDeletedPhases(String runId) {
        Map<String, String> sentences = findByRun(runId).stream()
                .collect(Collectors.toMap(DeletedInstance::instanceId, DeletedInstance::sentence));
        // not every deletion has a record
        String sql = """
                select a.CALL_PROC_INST_ID_, coalesce(a.ACT_NAME_, a.ACT_ID_) from ACT_HI_ACTINST a
                where a.ROOT_PROC_INST_ID_ = ? and a.CALL_PROC_INST_ID_ is not null
                and not exists (select 1 from ACT_HI_PROCINST p where p.ID_ = a.CALL_PROC_INST_ID_)
                order by a.START_TIME_""";
        return database.sql(sql, runId)
                .list((row, index) -> sentences.getOrDefault(
                        row.getString(1), "The history of the phase '%s' was deleted.".formatted(row.getString(2))));
    }

    /** The engine does not delete its log of user operations with the history of a run. */
    public void removeOperationLog(String runId) {
        database.update("delete from ACT_HI_OP_LOG where ROOT_PROC_INST_ID_ = ?", runId);
    }
}
