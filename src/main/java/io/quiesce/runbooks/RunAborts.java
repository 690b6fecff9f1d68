package io.quiesce.runbooks;

/** Aborts a run as a person would, for a caller that has the right. */
public interface RunAborts {

    /** Does nothing if the run has ended, is being aborted, or cannot be aborted at present. */
    void tryToAbort(String runId, String person, String reason);

    /** False once the run is being aborted, or is past its point of no return. */
    boolean canBeAborted(String runId);
}
