package io.quiesce.core.command;

import java.time.Duration;

/** How a command ended. A failure before the exec request means "never sent"; a later one, "effect unknown". */
public sealed interface CommandResult {

    /**
     * The command ran and returned an exit code.
     *
     * @param code the exit code; 128 plus the signal's number when a signal ended the command
     */
    record Exited(int code, Output out, Output err) implements CommandResult {
        public boolean ok() {
            return code == 0;
        }

        /** Whether the program ended by itself. Codes from 126 mean that it could not run or was ended by a signal. */
        public boolean hasRun() {
            return code < 126;
        }

        /** Whether the exit code is the program's own. Also excludes 124, with which timeout(1) reports a timeout. */
        public boolean isAnswer() {
            return code != 124 && hasRun();
        }
    }

    /** The command never started, so a retry is safe. {@link Reason#isTransient} tells whether a retry can help. */
    record NotStarted(Reason reason, String why) implements CommandResult {

        /** The inventory may change during a run, so a missing node is a result and not an error of the caller. */
        public static NotStarted noSuchNode(Target target) {
            return new NotStarted(Reason.NO_SUCH_NODE, "the inventory has no node " + target);
        }
    }

    /**
     * The command was sent and did not finish in time. A read-only command was killed; a change keeps running.
     *
     * @param left how many of the command's processes survived the kill; -1 if the node could not be asked, and for a
     *     change, which is not killed
     * @param setting the setting that extends the deadline; empty if there is none
     * @param isUnconfirmed whether the node has not even said that the change has started
     */
    record TimedOut(Duration after, Output out, Output err, int left, String setting, boolean isUnconfirmed)
            implements CommandResult {

        public TimedOut(Duration after, Output out, Output err, int left) {
            this(after, out, err, left, "", false);
        }
    }

    /**
     * The command was sent, but the connection broke or no exit code was left. Its effect is unknown.
     *
     * @param hasEnded whether the node reported that the command no longer runs
     */
    record ConnectionLost(String why, Output out, Output err, boolean hasEnded) implements CommandResult {

        /** For a command that may still be running. */
        public ConnectionLost(String why, Output out, Output err) {
            this(why, out, err, false);
        }
    }

    /** Why a command was not started. */
    enum Reason {
        /** No route, or no answer to a connect: nothing at all answers there. */
        UNREACHABLE,
        /** The host accepts the connection and then sends nothing. This is typical of a host that hangs. */
        SILENT,
        /** The port is closed: something answers, but no SSH server. */
        REFUSED,
        /** An sshd runs, and drops new connections for now. It is that of the node or of its jump host. */
        THROTTLED,
        /** The server offers no algorithm of some kind that Quiesce may use. */
        NO_ALGORITHM,
        /** The server did not let us in. */
        LOGIN_REFUSED,
        /** The login worked, but sudo is missing or does not let this user through. */
        SUDO_REFUSED,
        /** The host key is not in known_hosts: nothing is sent. */
        HOST_KEY_UNKNOWN,
        /** The host key differs from the known one: nothing is sent. */
        HOST_KEY_CHANGED,
        /** A different machine than the expected one answers at the address: nothing is sent. */
        WRONG_MACHINE,
        /** The inventory has no such node: it was taken out, or its cluster was renamed, since the run began. */
        NO_SUCH_NODE,
        /** The node was never contacted: its name does not resolve, or its jump host is down or does not forward. */
        NO_WAY,
        /** The connection broke, or no channel could be opened, before the command was sent. */
        BROKEN,
        /** A script said that it cannot do its work on this node, and has changed nothing. */
        NOT_HERE,
        /** The command names a secret that cannot be fetched. */
        NO_SECRET,
        /** Quiesce holds the change back, because a patch still runs on the node or the approval has ended. */
        BUSY,
        /** The caller was told to stop before the command was sent. */
        CANCELLED;

        /** Whether trying again later may help. A wrong host key or login is not tried again. */
        public boolean isTransient() {
            return this == UNREACHABLE
                    || this == SILENT
                    || this == REFUSED
                    || this == THROTTLED
                    || this == NO_WAY
                    || this == BROKEN;
        }
    }
}
