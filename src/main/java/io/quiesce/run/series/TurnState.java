package io.quiesce.run.series;

/** How far a turn has come. */
public enum TurnState {
    WAITING,
    /** Its child run is active, or is about to start. The child may be waiting for a person. */
    RUNNING,
    /** Its child run has reached an end with {@code result=good}. */
    DONE,
    /** Its child run ended in any other way, or could not be started. */
    FAILED,
    SKIPPED,
    /** Its node needed no reboot when the plan was made, or nothing at all after the download. It gets no child run. */
    NOT_NEEDED;

    /** Whether the turn's nodes still need their maintenance, in this series or a later one. */
    public boolean isLeft() {
        return this != DONE && this != NOT_NEEDED;
    }
}
