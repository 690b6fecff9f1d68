package io.quiesce.core.command;

/** Receives the output of a change while it runs. Any thread may call it. */
public interface OutputListener {

    /**
     * Takes all that the change has printed so far, unmasked. The last line may be incomplete.
     *
     * @return whether further output is wanted
     */
    boolean printed(Output out, Output err);

    /**
     * Says that a {@linkplain Command#polled polled} change has ended, or can no longer be followed.
     *
     * @return false if its step is in the middle of a round, so that the call must be repeated
     */
    default boolean wakeStep() {
        return true;
    }
}
