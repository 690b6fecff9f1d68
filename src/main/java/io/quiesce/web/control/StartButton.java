package io.quiesce.web.control;

/**
 * A button that starts a runbook. Pages show it only to people who may start runs, and the route checks that again.
 *
 * @param label such as {@code Start ce-1}
 * @param purpose what the runbook does, in one sentence; may be empty
 * @param node the start variable; empty if the runbook takes none, or is started for the whole cluster
 * @param action the path and query that asks for a reason, and takes a POST with it
 */
public record StartButton(String label, String purpose, String runbook, String node, String action) {

    /** Returns a copy whose form is prefilled with this earlier run's reason. Use it only on a remedy's button. */
    public StartButton withReasonFrom(String runId) {
        return new StartButton(label, purpose, runbook, node, action + "&after=" + runId);
    }
}
