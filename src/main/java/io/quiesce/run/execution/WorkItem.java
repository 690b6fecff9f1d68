package io.quiesce.run.execution;

import io.quiesce.core.command.CommandRunner;
import io.quiesce.record.transcript.Origin;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.RunSources;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * One execution of a step, over all its rounds: one row of the work table.
 *
 * @param id stays the same when the work is taken over or repeated
 * @param activityInstanceId the waiting task; null for work outside the diagram, such as the clean-up after a deletion
 * @param round how often the work was postponed
 * @param tries how often in a row it was postponed because of a transient failure
 * @param outcome the outcome as JSON; null until the work has ended
 */
record WorkItem(
        String id,
        String runId,
        String instanceId,
        @Nullable String activityInstanceId,
        String runbook,
        String step,
        String bean,
        String person,
        Map<String, String> inputs,
        WorkState state,
        int round,
        int tries,
        Instant createdAt,
        @Nullable String outcome) {

    /** Returns new work that belongs to a run, but to no task of its diagram. */
    static WorkItem beside(String runId, String runbook, String bean, String person, Instant due) {
        String id = UUID.randomUUID().toString();
        return new WorkItem(
                id, runId, runId, null, runbook, bean, bean, person, Map.of(), WorkState.QUEUED, 0, 0, due, null);
    }

    boolean movesToken() {
        return activityInstanceId != null;
    }

    Origin origin() {
        return new Origin(runId, id, step, person);
    }

    Run run(CommandRunner runner, RunSources sources) {
        return new Run(origin(), inputs, round, createdAt, runner, sources);
    }
}
