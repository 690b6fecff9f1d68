package io.quiesce.remote.ssh;

import com.hierynomus.sshj.userauth.agent.AgentConnection;
import com.hierynomus.sshj.userauth.agent.AgentProxy;
import io.quiesce.remote.ssh.KeyFault.Cause;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An SSH agent. Each request has a connection of its own, so an agent may be restarted at any time. */
record Agent(String socket) {

    private static final Logger log = LoggerFactory.getLogger(Agent.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** @param setting a path, or {@code $NAME} */
    static Agent of(String setting, Map<String, String> environment) throws UnusableKeyException {
        String socket = setting.startsWith("$") ? environment.getOrDefault(setting.substring(1), "") : setting;
        if (socket.isEmpty()) {
            throw new UnusableKeyException(
                    Cause.NO_AGENT, "the agent", "cannot be found: %s is not set".formatted(setting));
        }
        return new Agent(socket);
    }

    /** Returns the agent's keys and certificates, at least one. */
    List<PublicHalf> keys() throws UnusableKeyException {
        List<PublicHalf> keys = ask("cannot be asked", AgentProxy::getIdentities).stream()
                .map(held -> new PublicHalf(held.getPublicKey(), held.getKeyBlob()))
                .toList();
        if (keys.isEmpty()) {
            throw new UnusableKeyException(Cause.NO_AGENT, subject(), "holds no key, or is locked");
        }
        return keys;
    }

    Signer signer(PublicHalf key) {
        return (algorithm, message) -> {
            int flags = switch (algorithm) {
                case "rsa-sha2-512" -> AgentProxy.SSH_AGENT_RSA_SHA2_512;
                case "rsa-sha2-256" -> AgentProxy.SSH_AGENT_RSA_SHA2_256;
                default -> 0;
            };
            return ask("did not sign with " + key.fingerprint(), agent -> agent.sign(key.blob(), message, flags));
        };
    }

    private interface AgentRequest<T> {
        T sendTo(AgentProxy agent) throws IOException;
    }

    /** The agent connection of sshj has no timeout, and a login waits for the signature without one. */
    private <T> T ask(String failure, AgentRequest<T> request) throws UnusableKeyException {
        CompletableFuture<Void> answered = new CompletableFuture<>();
        try (SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            AgentSocket connection = new AgentSocket(channel);
            answered.orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                    .whenComplete((any, late) -> connection.close());
            channel.connect(UnixDomainSocketAddress.of(socket));
            return request.sendTo(new AgentProxy(connection));
        } catch (ClosedChannelException late) {
            throw new UnusableKeyException(
                    Cause.NO_AGENT, subject(), "%s: no answer in %d s".formatted(failure, TIMEOUT.toSeconds()));
        } catch (IOException | RuntimeException e) {
            throw new UnusableKeyException(Cause.NO_AGENT, subject(), "%s: %s".formatted(failure, KeyFile.reason(e)));
        } finally {
            answered.complete(null);
        }
    }

    private String subject() {
        return "the agent at " + socket;
    }

    private record AgentSocket(SocketChannel channel) implements AgentConnection {

        @Override
        public InputStream getInputStream() {
            return Channels.newInputStream(channel);
        }

        @Override
        public OutputStream getOutputStream() {
            return Channels.newOutputStream(channel);
        }

        @Override
        public void close() {
            try {
                channel.close();
            } catch (IOException e) {
                log.debug("closing the connection to an agent", e);
            }
        }
    }
}
