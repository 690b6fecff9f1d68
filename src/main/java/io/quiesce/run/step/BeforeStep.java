package io.quiesce.run.step;

/** Brings this engine up to date before each round of a step, which may belong to a run that another engine began. */
public interface BeforeStep {

    /** If this throws, the step does not run, and is tried again. */
    void catchUp();
}
