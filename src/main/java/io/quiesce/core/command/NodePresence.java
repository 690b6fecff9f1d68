package io.quiesce.core.command;

import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.Reason;

/** Whether a node is up, as far as a connection can tell. */
public enum NodePresence {
    DOWN,
    UP,
    UNKNOWN;

    /**
     * Derives the node's state from a command result. A closed port or no route counts as down, although a configured
     * BMC can overrule that. A host that accepts a connection never counts as down, even if it stays silent.
     */
    public static NodePresence of(CommandResult probe) {
        if (probe instanceof Exited) {
            return UP;
        }
        if (probe instanceof NotStarted notStarted
                && (notStarted.reason() == Reason.REFUSED || notStarted.reason() == Reason.UNREACHABLE)) {
            return DOWN;
        }
        return UNKNOWN;
    }
}
