package io.quiesce.runbooks;

/** Says how runs have ended. */
public interface RunResults {

    /** Whether the run has ended with its work done, with or without warnings. */
    boolean endedWell(String runId);
}
