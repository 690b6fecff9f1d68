package io.quiesce.run.step;

/** What a run does to the service of its nodes. It decides what the final check expects. The names are stored. */
public enum RunPurpose {
    /** Stops the whole cluster. It has no final check, but its restart compares with what it found. */
    SHUT_DOWN,
    /** Leaves its nodes out of service, as a stop or a leave does. */
    TAKE_OUT,
    /** Takes its nodes out of service and brings them back. */
    REBOOT,
    /** Undoes an earlier run, as a restart, a start or a rejoin does. */
    BRING_BACK,
    /** Starts a run for each node of a cluster in turn, and should leave in service what its plan found. */
    SERIES,
    /** Neither takes a node out of service nor brings one back. A site's run leaves that to its children. */
    OTHER
}
