package io.quiesce.ssh;

import com.hierynomus.sshj.userauth.certificate.Certificate;
import io.quiesce.command.CommandResult.Reason;
import java.io.Closeable;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.regex.Pattern;
import net.schmizz.keepalive.KeepAliveProvider;
import net.schmizz.keepalive.KeepAliveRunner;
import net.schmizz.sshj.Config;
import net.schmizz.sshj.DefaultConfig;
import net.schmizz.sshj.SSHClient;
import net.schmizz.sshj.connection.ConnectionException;
import net.schmizz.sshj.userauth.UserAuthException;
import net.schmizz.sshj.userauth.keyprovider.KeyProvider;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.helpers.NOPLogger;

/** Connects, checks the host key and logs in, each with a timeout. Limits the number of concurrent attempts. */
final class Connector {

    private static final Pattern ENCRYPTED_PEM =
            Pattern.compile("Proc-Type: *4, *ENCRYPTED|BEGIN ENCRYPTED PRIVATE KEY");

    private static final Logger log = LoggerFactory.getLogger(Connector.class);

    // An attempt that takes longer is waiting for its peer and uses no CPU. It must not block other attempts.
    private static final Duration MAX_PERMIT = Duration.ofMillis(500);

    private final SshSettings settings;
    private final Function<Endpoint, EndpointPool> pools;
    private final Executor background;
    private final ScheduledExecutorService watch;
    // shared by all connections: building a config costs more time and memory than a connection does
    private final Config config = config();
    private final TunedSockets sockets = new TunedSockets();
    private final KnownHostsFiles knownHosts = new KnownHostsFiles();
    private final Semaphore connects;

    Connector(
            SshSettings settings,
            Function<Endpoint, EndpointPool> pools,
            Executor background,
            ScheduledExecutorService watch) {
        this.settings = settings;
        this.pools = pools;
        this.background = background;
        this.watch = watch;
        this.connects = new Semaphore(settings.connectsAtOnce(), true);
    }

    private static Config config() {
        DefaultConfig config = new DefaultConfig();
        config.setKeepAliveProvider(KeepAliveProvider.KEEP_ALIVE);
        // sshj logs every dropped connection as an error, but the command results already report it
        if (!LoggerFactory.getLogger("net.schmizz").isTraceEnabled()) {
            config.setLoggerFactory(new Silence());
        }
        return config;
    }

    private static final class Silence implements net.schmizz.sshj.common.LoggerFactory {
        @Override
        public Logger getLogger(String name) {
            return NOPLogger.NOP_LOGGER;
        }

        @Override
        public Logger getLogger(Class<?> type) {
            return NOPLogger.NOP_LOGGER;
        }
    }

    Connection connect(Endpoint endpoint) throws NotConnected, InterruptedException {
        HostKeyCheck hostKey = hostKeyCheck(endpoint);
        SSHClient client = client(hostKey);
        boolean open = false;
        // open the tunnel first, so that no thread holds a permit while it waits for the jump host's connection
        Tunnel tunnel =
                endpoint.via().isPresent() ? tunnel(endpoint, endpoint.via().get()) : null;
        Connection connection = new Connection(client, tunnel);
        try {
            attempt(endpoint, connection, hostKey);
            open = true;
            return connection;
        } finally {
            if (!open) {
                close(connection);
            }
        }
    }

    /** Logs in while it holds a permit. A watchdog cuts an attempt that takes too long. */
    private void attempt(Endpoint endpoint, Connection connection, HostKeyCheck hostKey)
            throws NotConnected, InterruptedException {
        Permit permit = new Permit();
        AtomicBoolean givenUp = new AtomicBoolean();
        Future<?> watchdog =
                giveUpAfter(settings.timeouts().untilLoggedIn(endpoint.client().connectTimeout()), connection, givenUp);
        try {
            logIn(connection.client(), endpoint, connection.tunnel());
        } catch (IOException e) {
            throw ConnectFailures.explain(endpoint, connection.client(), hostKey, givenUp.get(), e);
        } finally {
            watchdog.cancel(false);
            permit.giveBack();
        }
    }

    /** A slot for one connection attempt. Released automatically after {@link #MAX_PERMIT}. */
    private final class Permit {
        private final AtomicBoolean held = new AtomicBoolean(true);
        private final Future<?> end;

        Permit() throws InterruptedException {
            connects.acquire();
            end = watch.schedule(this::release, MAX_PERMIT.toMillis(), TimeUnit.MILLISECONDS);
        }

        void giveBack() {
            end.cancel(false);
            release();
        }

        private void release() {
            if (held.compareAndSet(true, false)) {
                connects.release();
            }
        }
    }

    /**
     * Cuts a connection that has received nothing for longer than {@code longest}. The keep-alive of sshj normally does
     * this. It cannot while a thread is blocked in a write, because that thread holds the lock the keep-alive needs.
     */
    void cutIfSilent(Connection connection, Duration longest) {
        if (sockets.silence(connection.client().getSocket()).compareTo(longest) > 0) {
            cut(connection);
        }
    }

    /** Closes a connection in the background. Cuts it if the peer does not answer in time. */
    void close(Connection connection) {
        background.execute(() -> {
            Future<?> cut =
                    watch.schedule(() -> cut(connection), SshSettings.CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            try {
                closeQuietly(connection.client());
            } finally {
                cut.cancel(false);
                close(connection.tunnel());
            }
        });
    }

    private static void close(@Nullable Tunnel tunnel) {
        if (tunnel == null) {
            return;
        }
        try {
            closeQuietly(tunnel.channel());
        } finally {
            tunnel.jump().releaseTunnel();
        }
    }

    private void cut(Connection connection) {
        Socket socket = connection.client().getSocket();
        Tunnel tunnel = connection.tunnel();
        if (socket != null) {
            closeQuietly(socket);
        }
        if (tunnel != null) {
            // closing the channel blocks until the jump host answers
            background.execute(() -> closeQuietly(tunnel.channel()));
        }
    }

    static void closeQuietly(Closeable resource) {
        try {
            resource.close();
        } catch (IOException e) {
            log.debug("closing {}: {}", resource.getClass().getSimpleName(), ConnectFailures.message(e));
        }
    }

    private HostKeyCheck hostKeyCheck(Endpoint endpoint) throws NotConnected {
        Path file = endpoint.client().knownHosts();
        try {
            return new HostKeyCheck(endpoint, knownHosts.hosts(file), file);
        } catch (IOException e) {
            String why = "the host key of %s cannot be checked, for %s cannot be read: %s; nothing was sent"
                    .formatted(endpoint, file, ConnectFailures.message(e));
            throw new NotConnected(Reason.HOST_KEY_UNKNOWN, why, e);
        }
    }

    private SSHClient client(HostKeyCheck hostKey) {
        SSHClient client = new SSHClient(config);
        client.addHostKeyVerifier(hostKey);
        client.setSocketFactory(sockets);
        client.setTimeout(millis(settings.timeouts().banner()));
        client.getTransport().setTimeoutMs(millis(settings.timeouts().keyExchange()));
        client.getConnection().setTimeoutMs(millis(settings.timeouts().reply()));
        KeepAliveRunner keepAlive = (KeepAliveRunner) client.getConnection().getKeepAlive();
        keepAlive.setKeepAliveInterval(
                Math.toIntExact(settings.keepAliveInterval().toSeconds()));
        keepAlive.setMaxAliveCount(settings.keepAliveCount());
        return client;
    }

    private Tunnel tunnel(Endpoint endpoint, Endpoint via) throws NotConnected, InterruptedException {
        EndpointPool jump = pools.apply(via);
        return new Tunnel(jump, jump.tunnel(endpoint.host(), endpoint.port()));
    }

    private void logIn(SSHClient client, Endpoint endpoint, @Nullable Tunnel tunnel) throws IOException {
        KeyProvider identity = identity(client, endpoint.client().identity());
        if (tunnel == null) {
            client.setConnectTimeout(millis(endpoint.client().connectTimeout()));
            client.connect(endpoint.host(), endpoint.port());
        } else {
            client.connectVia(tunnel.channel());
        }
        client.getTransport().setTimeoutMs(millis(settings.timeouts().login()));
        try {
            client.authPublickey(endpoint.user(), identity);
        } catch (IllegalStateException e) {
            // sshj throws this when the peer disconnects between the key exchange and the login
            throw new ConnectionException("the connection broke before the login", e);
        }
    }

    private static KeyProvider identity(SSHClient client, Path file) throws IOException {
        try {
            // sshj would decrypt the key with no passphrase, and take the resulting noise for the lengths of arrays
            if (ENCRYPTED_PEM
                    .matcher(Files.readString(file, StandardCharsets.ISO_8859_1))
                    .find()) {
                throw new IOException("the key has a passphrase, expected a key without one");
            }
            KeyProvider identity = client.loadKeys(file.toString());
            if (!(identity.getPublic() instanceof Certificate<?>)) {
                // sshj trusts the .pub file, which may belong to an older key; the private key file has both halves
                identity = client.loadKeys(Files.readString(file), null, null);
                identity.getPublic();
            }
            identity.getPrivate();
            return identity;
        } catch (IOException e) {
            throw new UserAuthException("the identity " + file + " cannot be read: " + ConnectFailures.message(e), e);
        }
    }

    private Future<?> giveUpAfter(Duration patience, Connection connection, AtomicBoolean givenUp) {
        Runnable giveUp = () -> {
            givenUp.set(true);
            cut(connection);
        };
        return watch.schedule(giveUp, patience.toMillis(), TimeUnit.MILLISECONDS);
    }

    private static int millis(Duration duration) {
        return Math.toIntExact(duration.toMillis());
    }
}
