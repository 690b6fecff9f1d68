package io.quiesce.run.gate;

import io.quiesce.run.step.StepRefusedException;
import java.util.Optional;

/** What the gate needs to know of the version of a runbook that a run was started with. */
public interface RunbookTerms {

    /** Whether the diagram has an approval task. */
    boolean hasApproval(String runId);

    /** Whether the diagram makes a plan. */
    boolean hasPlan(String runId);

    /** Returns why a cluster that needs a second person may not get this command from the run; empty if it may. */
    Optional<StepRefusedException> secondPersonRefusal(String runId, String cluster, boolean isChange);
}
