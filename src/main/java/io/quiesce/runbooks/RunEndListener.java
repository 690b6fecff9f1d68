package io.quiesce.runbooks;

/** A callback for a run that reaches an end event. It runs in the transaction that ends the run. */
@FunctionalInterface
public interface RunEndListener {

    void onRunEnded(String runId);
}
