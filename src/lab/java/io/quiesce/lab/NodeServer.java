package io.quiesce.lab;

import io.quiesce.lab.state.KeyFiles;
import io.quiesce.lab.state.LabPort;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.KeyPair;
import java.time.Duration;
import java.util.List;
import org.apache.sshd.common.channel.Channel;
import org.apache.sshd.common.channel.ChannelFactory;
import org.apache.sshd.common.config.keys.KeyUtils;
import org.apache.sshd.common.session.Session;
import org.apache.sshd.common.util.net.SshdSocketAddress;
import org.apache.sshd.core.CoreModuleProperties;
import org.apache.sshd.server.SshServer;
import org.apache.sshd.server.auth.pubkey.UserAuthPublicKeyFactory;
import org.apache.sshd.server.forward.DirectTcpipFactory;
import org.apache.sshd.server.forward.ForwardingFilter;
import org.apache.sshd.server.forward.TcpForwardingFilter;
import org.jspecify.annotations.Nullable;

/** A node's SSH server, with its host keys. */
final class NodeServer {

    private static final Duration NEVER = Duration.ofDays(365);
    private static final String KEYS = "host_keys/";

    private final LabNode node;
    private final Lab lab;
    private final LabPort port;
    private final KeyPair hostKey;
    private @Nullable KeyPair changedHostKey;
    private @Nullable SshServer server;

    NodeServer(LabNode node, Lab lab, int knownPort) {
        this.node = node;
        this.lab = lab;
        this.hostKey = KeyFiles.keyPair(lab.directory().resolve(KEYS + node.fullName()), node.fullName());
        this.port = new LabPort(node.fullName(), lab.ports(), knownPort, this::open);
    }

    /** Returns the node's original key, even while the fault {@code host-key-changed} is on. */
    KeyPair trueHostKey() {
        return hostKey;
    }

    private synchronized KeyPair presentedHostKey() {
        if (!node.faults().isOn("host-key-changed")) {
            return hostKey;
        }
        if (changedHostKey == null) {
            Path file = lab.directory().resolve(KEYS + node.fullName() + "-changed");
            changedHostKey = KeyFiles.keyPair(file, node.fullName());
        }
        return changedHostKey;
    }

    /** Cuts every connection; the port stays as it is. */
    void cutAll() {
        if (server != null && port.isOpen()) {
            server.getActiveSessions().forEach(session -> session.close(true));
        }
    }

    LabPort port() {
        return port;
    }

    private Closeable open(int number) throws IOException {
        SshServer ssh = SshServer.setUpDefaultServer();
        ssh.setHost("127.0.0.1");
        ssh.setPort(number);
        ssh.setKeyPairProvider(session -> List.of(presentedHostKey()));
        ssh.setUserAuthFactories(List.of(UserAuthPublicKeyFactory.INSTANCE));
        ssh.setPublickeyAuthenticator((user, key, session) ->
                node.admitsLogins() && "root".equals(user) && KeyUtils.compareKeys(key, lab.clientKey()));
        ssh.setShellFactory(null);
        ssh.setSubsystemFactories(List.of());
        ssh.setChannelFactories(List.of(new CommandChannels(), DirectTcpipFactory.INSTANCE));
        ssh.setForwardingFilter(ForwardingFilter.asForwardingFilter(null, null, new LoopbackOnly()));
        ssh.setCommandFactory((channel, line) -> {
            lab.noteActivity();
            return new NodeCommand(node, line, (CommandChannel) channel, lab.launcher(), lab.scheduler());
        });
        CoreModuleProperties.TCP_NODELAY.set(ssh, true);
        CoreModuleProperties.SOCKET_REUSEADDR.set(ssh, true);
        CoreModuleProperties.IDLE_TIMEOUT.set(ssh, Duration.ZERO);
        CoreModuleProperties.NIO2_READ_TIMEOUT.set(ssh, Duration.ZERO);
        CoreModuleProperties.NIO_WORKERS.set(ssh, 2);
        // a client may take its time to read, and a closed channel ends when its process does, as with sshd
        CoreModuleProperties.WAIT_FOR_SPACE_TIMEOUT.set(ssh, NEVER);
        CoreModuleProperties.COMMAND_EXIT_TIMEOUT.set(ssh, NEVER);
        try {
            ssh.start();
        } catch (IOException busy) {
            // the lab tries again at each tick, and each failed server would keep its threads and descriptors
            ssh.close(true);
            throw busy;
        }
        server = ssh;
        return () -> ssh.stop(true);
    }

    private static final class CommandChannels implements ChannelFactory {
        @Override
        public String getName() {
            return "session";
        }

        @Override
        public Channel createChannel(Session session) {
            return new CommandChannel();
        }
    }

    /** Allows forwarding only to loopback addresses, so that a node can be a jump host to other lab nodes. */
    private static final class LoopbackOnly implements TcpForwardingFilter {
        @Override
        public boolean canListen(SshdSocketAddress address, Session session) {
            return false;
        }

        @Override
        public boolean canConnect(Type type, SshdSocketAddress address, Session session) {
            return new InetSocketAddress(address.getHostName(), address.getPort())
                    .getAddress()
                    .isLoopbackAddress();
        }
    }
}
