package io.quiesce.stacks.openvstorage.node;

/** The outcome of a repair; {@code said} is the status line that the host printed for the service. */
public sealed interface RepairOutcome {
    /** The service was already running; nothing was done. */
    record ServiceRanAlready(String said) implements RepairOutcome {}

    /** The service runs after the repair. */
    record ServiceRuns(String said) implements RepairOutcome {}

    /** The service is starting and waits for a precondition, as a watcher does. Another start would not help. */
    record ServiceWaits(String said) implements RepairOutcome {}

    /** The service still does not run; {@code start} is the output of the start command, if it printed any. */
    record StillDown(String said, String start) implements RepairOutcome {}

    /** There is no such service on the node; nothing was done. */
    record NotInstalled(String said) implements RepairOutcome {}
}
