package io.quiesce.remote.power;

import io.quiesce.core.command.CommandResult;
import java.time.Duration;
import java.util.List;

/** Runs {@code ipmitool} on some host. Thread-safe; {@code toString} names that host for messages. */
interface Ipmitool {

    /** The exit code of a shell when a program cannot be started. */
    int NO_START = 126;

    /** The exit code of a shell when there is no such program. */
    int NO_PROGRAM = 127;

    /**
     * Runs ipmitool once. The password is passed only in its environment.
     *
     * @param id the command id, which identifies the call on a management host
     * @param limit the timeout, after which ipmitool and its child processes are killed
     * @return the result, with exit code {@link #NO_PROGRAM} or {@link #NO_START} if ipmitool did not start
     */
    CommandResult run(String id, List<String> arguments, Secret password, Duration limit);
}
