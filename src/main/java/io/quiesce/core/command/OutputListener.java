package io.quiesce.core.command;

/** Receives the output of a change while it runs. Any thread may call it. */
public interface OutputListener {

    /**
     * Takes all that the change has printed so far, unmasked. The last line may be incomplete.
     *
     * @return whether further output is wanted
     */
    boolean printed(Output out, Output err);
}
