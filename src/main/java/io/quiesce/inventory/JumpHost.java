package io.quiesce.inventory;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * An SSH server on the way to a node or to its BMC.
 *
 * @param options empty if it is reached with those of the node
 * @param via the jump host before this one, if any
 */
public record JumpHost(String user, String host, int port, Optional<SshOptions> options, Optional<JumpHost> via) {

    public JumpHost(String user, String host, int port) {
        this(user, host, port, Optional.empty(), Optional.empty());
    }

    /** This host, then those before it. */
    public Stream<JumpHost> chain() {
        return Stream.concat(Stream.of(this), via.stream().flatMap(JumpHost::chain));
    }

    public boolean isSameLogin(JumpHost other) {
        return user.equals(other.user) && host.equals(other.host) && port == other.port;
    }
}
