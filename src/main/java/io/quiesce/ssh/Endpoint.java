package io.quiesce.ssh;

import io.quiesce.command.Target;
import io.quiesce.inventory.JumpHost;
import io.quiesce.inventory.Node;
import io.quiesce.inventory.SshAccess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * An SSH server and the login to it. Equal endpoints share their connections.
 *
 * @param name the name in messages: {@code cluster/node}, {@code jump host} or {@code management host}
 * @param via the jump host, if any
 */
record Endpoint(String name, String user, String host, int port, ClientOptions client, Optional<Endpoint> via) {

    /** The settings that a node shares with its jump host. */
    record ClientOptions(Path identity, Path knownHosts, Duration connectTimeout) {
        ClientOptions(SshAccess ssh) {
            this(ssh.identity(), ssh.knownHosts(), ssh.connectTimeout());
        }
    }

    static Endpoint of(Target target, Node node) {
        SshAccess ssh = node.ssh();
        Optional<Endpoint> via = ssh.jump().map(jump -> ofJump(jump, ssh));
        return new Endpoint(target.toString(), ssh.user(), node.address(), node.port(), new ClientOptions(ssh), via);
    }

    private static Endpoint ofJump(JumpHost jump, SshAccess ssh) {
        return ofHost("jump host", jump, ssh, Optional.empty());
    }

    /** Uses a node's SSH settings. Goes through the node's jump host, unless that is the management host itself. */
    static Endpoint ofManagementHost(JumpHost host, SshAccess like) {
        Optional<Endpoint> via = like.jump().filter(jump -> !jump.equals(host)).map(jump -> ofJump(jump, like));
        return ofHost("management host", host, like, via);
    }

    private static Endpoint ofHost(String name, JumpHost host, SshAccess ssh, Optional<Endpoint> via) {
        return new Endpoint(name, host.user(), host.host(), host.port(), new ClientOptions(ssh), via);
    }

    @Override
    public String toString() {
        return "%s (%s:%d)".formatted(name, host, port);
    }
}
