package io.quiesce.remote.ssh;

import io.quiesce.core.command.CommandResult.NotStarted;
import java.nio.file.Path;

/** The result of checking the host keys of a server and its jump hosts. */
public sealed interface HostKeyScan {

    /** The server and its jump hosts are all known. */
    record Trusted() implements HostKeyScan {}

    /**
     * The first server on the way whose key is not known. Nothing but the server vouches for this key.
     *
     * @param server for people, with its address
     * @param name the name under which known_hosts must list it
     * @param file the known_hosts file for new keys; it may be missing, or {@code /dev/null}
     */
    record Unknown(String server, String name, Path file, HostKey key, boolean isJumpHost) implements HostKeyScan {

        /** The line for known_hosts, without a line end. */
        public String line() {
            return "%s %s %s".formatted(name, key.type(), key.encoded());
        }
    }

    /** No key was shown, or one that is changed or revoked. */
    record Failed(NotStarted why) implements HostKeyScan {}
}
