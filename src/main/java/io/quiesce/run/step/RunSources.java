package io.quiesce.run.step;

import io.quiesce.core.command.FanOut;
import io.quiesce.core.facts.PreflightResult;
import io.quiesce.inventory.Inventory;
import io.quiesce.record.transcript.Decisions;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.run.lock.Battery;
import io.quiesce.run.lock.ChildRuns;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.run.lock.Memos;
import io.quiesce.run.plan.Plans;
import java.time.Clock;
import org.springframework.stereotype.Component;

/** The stores behind every {@link Run}. A step reaches them only through its own run. */
@Component
public record RunSources(
        ClusterLocks locks,
        Inventory inventory,
        Plans plans,
        Approvals approvals,
        Absences absences,
        ChildRuns children,
        Decisions decisions,
        OpenChanges changes,
        Memos memos,
        Transcript transcript,
        Battery battery,
        FanOut fanOut,
        Clock clock) {

    /** Checks a run's plan against its approval. The gate implements it. */
    public interface Approvals {

        /** @throws StepRefusedException if the plan is unapproved, has changed since, or is not for the run's cluster */
        PreflightResult requireApproved(String runId);

        <T extends PreflightResult> T requireApproved(String runId, Class<T> type);

        /** @throws StepRefusedException if the plan is not approved, or does not have the step with its present inputs */
        void requirePlanned(Run run, String bean);
    }

    /** Knows why nodes are missing from a run. The shared steps implement it, because it depends on the diagram. */
    public interface Absences {

        Participants forRun(String runId);
    }
}
