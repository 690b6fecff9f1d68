package io.quiesce.remote.ssh;

import io.quiesce.core.command.Target;
import io.quiesce.inventory.JumpHost;
import io.quiesce.inventory.Node;
import io.quiesce.inventory.SshAccess;
import io.quiesce.inventory.SshOptions;
import java.util.Optional;

/**
 * An SSH server and the login to it. Equal endpoints share their connections.
 *
 * @param name the name in messages: {@code cluster/node}, {@code jump host} or {@code management host}
 * @param via the jump host before it, if any
 */
record Endpoint(String name, String user, String host, int port, SshOptions options, Optional<Endpoint> via) {

    private static final String JUMP_HOST = "jump host";

    static Endpoint of(Target target, Node node) {
        SshAccess ssh = node.ssh();
        return new Endpoint(
                target.toString(), ssh.user(), node.address(), node.port(), ssh.options(), via(ssh.jump(), ssh));
    }

    /** Uses the node's jump hosts, unless the management host has its own SSH options or is one of those jump hosts. */
    static Endpoint ofManagementHost(JumpHost host, SshAccess like) {
        Optional<JumpHost> onTheWay = like.jump().stream()
                .flatMap(JumpHost::chain)
                .filter(host::isSameLogin)
                .findFirst();
        JumpHost server = onTheWay.orElse(host);
        boolean hasOwnWay = onTheWay.isPresent() || host.options().isPresent();
        return of("management host", server, hasOwnWay ? server.via() : like.jump(), like);
    }

    private static Optional<Endpoint> via(Optional<JumpHost> jump, SshAccess node) {
        return jump.map(host -> of(JUMP_HOST, host, host.via(), node));
    }

    private static Endpoint of(String name, JumpHost host, Optional<JumpHost> jump, SshAccess node) {
        SshOptions options = host.options().orElseGet(node.options()::withoutAlias);
        return new Endpoint(name, host.user(), host.host(), host.port(), options, via(jump, node));
    }

    boolean isJumpHost() {
        return name.equals(JUMP_HOST);
    }

    @Override
    public String toString() {
        return "%s (%s:%d)".formatted(name, host, port);
    }
}
