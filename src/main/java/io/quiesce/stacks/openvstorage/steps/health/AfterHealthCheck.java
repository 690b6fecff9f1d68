package io.quiesce.stacks.openvstorage.steps.health;

import io.quiesce.record.transcript.Question;
import io.quiesce.run.step.Run;
import io.quiesce.runbooks.rules.model.Originals;
import io.quiesce.stacks.openvstorage.steps.state.RestartPreflightResult;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownPreflightResult;

/**
 * What the run does after a health check, which depends on the runbook and the place of the check in it. The form shows
 * these sentences, so that the operator knows what each answer leads to.
 */
enum AfterHealthCheck {
    END("The run then ends, and changes nothing more.", "The run ends as it does after Accept."),
    GUESTS(
            "The run then starts the virtual machines. Those on a vPool that fails a test write stay off, and you are asked about them.",
            "The run is abandoned, and starts no virtual machine."),
    COMPARISON(
            "The run then compares the cluster with its state before the shutdown. It starts no virtual machine.",
            "The run continues as it does after Accept, because the restart itself is over."),
    AS_DRAWN(
            "The run then continues with the next step of its diagram.",
            "The diagram decides whether the run continues.");

    final String afterCheck;
    final String afterAbandon;

    AfterHealthCheck(String afterCheck, String afterAbandon) {
        this.afterCheck = afterCheck;
        this.afterAbandon = afterAbandon;
    }

    static AfterHealthCheck of(Run run) {
        String runbook = run.lock().runbook();
        if (run.decisions()
                .findLatest(decision -> decision.question() == Question.REVIEW_DIFFERENCES)
                .isPresent()) {
            return COMPARISON;
        }
        if (Originals.isOriginalOrCopy(runbook, RestartPreflightResult.RESTART)
                || ShutdownPreflightResult.findApprovedReboot(run).isPresent()) {
            return GUESTS;
        }
        return Originals.isOriginalOrCopy(runbook, "open-vstorage-health-check") ? END : AS_DRAWN;
    }
}
