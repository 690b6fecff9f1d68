package io.quiesce.runbooks;

import io.quiesce.record.transcript.AbortedRuns;
import io.quiesce.record.transcript.RecordedAbort;
import io.quiesce.run.row.RunRow;
import org.camunda.bpm.engine.RepositoryService;
import org.camunda.bpm.engine.RuntimeService;
import org.camunda.bpm.engine.runtime.ProcessInstance;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.camunda.bpm.model.bpmn.instance.MessageEventDefinition;
import org.springframework.stereotype.Component;

/**
 * Aborts a run whose diagram has no abort path. The engine deletes the instance, which ends its steps. {@link RunEnd}
 * then starts the clean-up as after any deletion, which notes the state of the nodes and releases the cluster.
 */
@Component
public final class UndrawnAbort {

    /** The {@code outcome} of a run that this class aborted. Other runs have the id of their end event there. */
    public static final String OUTCOME = RunRow.ABORTED;

    private final RuntimeService runtime;
    private final RepositoryService repository;
    private final AbortedRuns aborted;

    UndrawnAbort(RuntimeService runtime, RepositoryService repository, AbortedRuns aborted) {
        this.runtime = runtime;
        this.repository = repository;
        this.aborted = aborted;
    }

    /** Whether an active run's diagram has an event for this message, even if the run is not waiting there. */
    public boolean isDrawn(String runId, String message) {
        ProcessInstance run =
                runtime.createProcessInstanceQuery().processInstanceId(runId).singleResult();
        if (run == null) {
            return false;
        }
        BpmnModelInstance model = repository.getBpmnModelInstance(run.getProcessDefinitionId());
        return model.getModelElementsByType(MessageEventDefinition.class).stream()
                .map(MessageEventDefinition::getMessage)
                .anyMatch(awaited -> awaited != null && message.equals(awaited.getName()));
    }

    /**
     * Aborts the run, in the caller's transaction.
     *
     * @throws org.camunda.bpm.engine.BadUserRequestException if it has ended already
     */
    public void abort(String runId, RecordedAbort abort) {
        aborted.save(runId, abort);
        runtime.setVariable(runId, "outcome", outcomeOf(abort));
        runtime.deleteProcessInstance(
                runId, "Aborted by %s: %s".formatted(abort.person(), abort.reason()), false, true, true, false);
    }

    static String outcomeOf(RecordedAbort abort) {
        return RunRow.outcomeOfAbortBy(abort.person());
    }
}
