package io.quiesce.support;

import io.quiesce.inventory.JumpHost;
import io.quiesce.inventory.SshAccess;
import io.quiesce.inventory.SshOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** Logins for the nodes of tests. */
public final class SshLogins {

    private SshLogins() {}

    /** With one key that has no passphrase, and one file of host keys. */
    public static SshAccess withKey(
            String user,
            Path identity,
            Path knownHosts,
            Duration connectTimeout,
            Optional<JumpHost> jump,
            boolean sudo) {
        return new SshAccess(user, new SshOptions(identity, knownHosts, connectTimeout), jump, sudo);
    }
}
