package io.quiesce.runbooks;

/** Says how runs have ended. */
public interface RunResults {

    /** Whether the run has ended with its work done, be it with remarks. */
    boolean endedWell(String runId);
}
