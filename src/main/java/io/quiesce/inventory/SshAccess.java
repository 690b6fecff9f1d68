package io.quiesce.inventory;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * How a node is reached.
 *
 * @param identity the private key file
 * @param knownHosts the host keys that are trusted, in OpenSSH's format
 * @param jump the host to go through, if any
 * @param sudo whether commands are run through {@code sudo -n}
 */
public record SshAccess(
        String user, Path identity, Path knownHosts, Duration connectTimeout, Optional<JumpHost> jump, boolean sudo) {}
