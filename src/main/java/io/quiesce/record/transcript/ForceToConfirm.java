package io.quiesce.record.transcript;

import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Ties each <i>Confirm force</i> task to the one forceful decision that it is about. Administrators can change the
 * engine's own data, but not these rows. Each change belongs to the caller's transaction.
 *
 */
@Component
public final class ForceToConfirm {

    private final JdbcClient jdbc;

    public ForceToConfirm(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** Gives a new task the latest request that has no task yet, preferably one of its own process instance. */
    public void assign(String runId, String instanceId, String taskId) {
        String sql = """
                update decision set confirm_task_id = ? where no = (
                    select no from decision
                    where root_id = ? and force_request is not null and confirm_task_id is null
                    order by case when instance_id = ? then 0 else 1 end, no desc fetch first 1 rows only)""";
        jdbc.sql(sql).params(taskId, runId, instanceId).update();
    }

    /** Returns the request that this task is about; empty if nobody has asked for force. */
    public Optional<ForcefulDecision> findByTask(String runId, String taskId) {
        String sql = "select person, force_request as text from decision where root_id = ? and confirm_task_id = ?";
        return jdbc.sql(sql).params(runId, taskId).query(ForcefulDecision.class).optional();
    }

    /**
     * Ends the request of this task.
     *
     * @param confirmedBy empty if the request was refused or withdrawn
     */
    public void close(String runId, String taskId, Optional<String> confirmedBy) {
        jdbc.sql("update decision set confirmed_by = ? where root_id = ? and confirm_task_id = ?")
                .param(confirmedBy.orElse(null))
                .params(runId, taskId)
                .update();
    }
}
