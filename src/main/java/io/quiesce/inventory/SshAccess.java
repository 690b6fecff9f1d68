package io.quiesce.inventory;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * How a node is reached.
 *
 * @param jump the last jump host before the node, if any
 * @param sudo whether commands are run through {@code sudo -n}
 */
public record SshAccess(String user, SshOptions options, Optional<JumpHost> jump, boolean sudo) {

    /** With one key that has no passphrase, and one file of host keys. */
    public SshAccess(
            String user,
            Path identity,
            Path knownHosts,
            Duration connectTimeout,
            Optional<JumpHost> jump,
            boolean sudo) {
        this(user, new SshOptions(identity, knownHosts, connectTimeout), jump, sudo);
    }
}
