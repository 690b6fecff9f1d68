package io.quiesce.run.execution;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.camunda.bpm.engine.HistoryService;
import org.camunda.bpm.engine.history.HistoricProcessInstance;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Reads from the transcript which steps of a run have sent commands. Thread-safe. */
@Component
public final class SentSteps {

    private final JdbcClient jdbc;
    private final ObjectProvider<HistoryService> history;

    SentSteps(JdbcClient jdbc, ObjectProvider<HistoryService> history) {
        this.jdbc = jdbc;
        this.history = history;
    }

    /**
     * The steps that have sent something. A step is named by the ids of the calls that led to it, then its own id.
     *
     * @param changed those of them that have sent more than read-only commands
     */
    public record SentPaths(Set<List<String>> any, Set<List<String>> changed) {}

    private record SentCommand(String instanceId, String step, String kind) {}

    public SentPaths findByRun(String runId) {
        String sql =
                """
                select distinct w.instance_id, w.step, c.kind from command c join work w on w.id = c.work_id
                where c.root_id = ? and (c.outcome is null or c.outcome <> 'not started')""";
        SentPaths sent = new SentPaths(new HashSet<>(), new HashSet<>());
        for (SentCommand command :
                jdbc.sql(sql).param(runId).query(SentCommand.class).list()) {
            List<String> path = callsTo(command.instanceId());
            path.add(command.step());
            sent.any().add(path);
            if (!command.kind().equals("read")) {
                sent.changed().add(path);
            }
        }
        return sent;
    }

    /** Returns the ids of the calls that led to a work item, then the id of its step. */
    public List<String> pathOf(String workId) {
        return jdbc
                .sql("select instance_id, step from work where id = ?")
                .param(workId)
                .query((row, index) -> List.of(row.getString(1), row.getString(2)))
                .list()
                .stream()
                .flatMap(work -> Stream.concat(callsTo(work.get(0)).stream(), Stream.of(work.get(1))))
                .toList();
    }

    /** Returns the ids of the calls that led to a user task. */
    public List<String> callsToTask(String taskId) {
        return history.getObject().createHistoricTaskInstanceQuery().taskId(taskId).list().stream()
                .flatMap(task -> callsTo(task.getProcessInstanceId()).stream())
                .toList();
    }

    /** Returns the ids of the call activities that led to a process instance, outermost first. */
    private List<String> callsTo(String instanceId) {
        HistoricProcessInstance instance = history.getObject()
                .createHistoricProcessInstanceQuery()
                .processInstanceId(instanceId)
                .singleResult();
        if (instance == null || instance.getSuperProcessInstanceId() == null) {
            return new ArrayList<>();
        }
        List<String> calls = callsTo(instance.getSuperProcessInstanceId());
        history
                .getObject()
                .createHistoricActivityInstanceQuery()
                .processInstanceId(instance.getSuperProcessInstanceId())
                .activityType("callActivity")
                .list()
                .stream()
                .filter(call -> instanceId.equals(call.getCalledProcessInstanceId()))
                .forEach(call -> calls.add(call.getActivityId()));
        return calls;
    }
}
