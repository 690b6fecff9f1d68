package io.quiesce.steps.finalcheck;

import io.quiesce.core.facts.Finding;
import io.quiesce.inventory.Stack;
import io.quiesce.run.finalcheck.Intent;
import io.quiesce.run.finalcheck.Snapshot;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.RunPurpose;
import java.util.List;

/** What a stack in Java adds to the final check. A stack of scripts needs only its status runbook. */
public interface StackSnapshots {

    Stack stack();

    /**
     * Probes the nodes, and closes the open changes that they show as undone.
     *
     * @param answering at least one node
     */
    Snapshot take(Run run, List<String> answering);

    /**
     * Returns the differences that only this stack knows to be intended. Asks no host.
     *
     * @param findings those of the approved plan
     */
    Intent intent(Run run, RunPurpose purpose, List<Finding> findings, Snapshot after);
}
