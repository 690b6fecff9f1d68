package io.quiesce.remote.ssh;

import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.inventory.SshOptions.AlgorithmKind;
import java.io.Closeable;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import net.schmizz.keepalive.KeepAliveRunner;
import net.schmizz.sshj.SSHClient;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connects, checks the host key and logs in, each with a timeout. Limits the number of concurrent attempts. */
final class Connector {

    private static final Logger log = LoggerFactory.getLogger(Connector.class);

    // An attempt that takes longer is waiting for its peer and uses no CPU. It must not block other attempts.
    private static final Duration MAX_PERMIT = Duration.ofMillis(500);

    private final SshSettings settings;
    private final Function<Endpoint, EndpointPool> pools;
    private final Executor background;
    private final ScheduledExecutorService watch;
    private final ClientConfigs configs = new ClientConfigs();
    private final Keyring keyring = new Keyring();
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

    Keyring keyring() {
        return keyring;
    }

    Connection connect(Endpoint endpoint) throws NotConnectedException, InterruptedException {
        // before the timeouts begin: a passphrase or an agent may be slow
        KeyOffers keys = keyring.offers(endpoint.options().keys());
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        try {
            keys.requireOne();
        } catch (LoginRefusedException e) {
            String why = "there is no usable key for %s: %s".formatted(endpoint, e.getMessage());
            throw new NotConnectedException(Reason.LOGIN_REFUSED, why, e);
        }
        String limit = endpoint.options().algorithms().get(AlgorithmKind.USER_KEY);
        return connect(
                endpoint, client -> keys.logIn(client, endpoint.user(), name -> ClientConfigs.allows(limit, name)));
    }

    /** Checks the host key, and does not log in. */
    HostKeyScan scan(Endpoint endpoint) throws InterruptedException {
        try {
            close(connect(endpoint, client -> {}));
            return new HostKeyScan.Trusted();
        } catch (NotConnectedException e) {
            return e.asScan();
        }
    }

    private interface AfterKeyExchange {
        void run(SSHClient client) throws IOException;
    }

    private Connection connect(Endpoint endpoint, AfterKeyExchange login)
            throws NotConnectedException, InterruptedException {
        HostKeyCheck hostKey = hostKeyCheck(endpoint);
        SSHClient client = client(endpoint, hostKey);
        boolean open = false;
        // open the tunnel first, so that no thread holds a permit while it waits for the jump host's connection
        Tunnel tunnel =
                endpoint.via().isPresent() ? tunnel(endpoint, endpoint.via().get()) : null;
        Connection connection = new Connection(client, tunnel);
        try {
            attempt(endpoint, connection, hostKey, login);
            open = true;
            return connection;
        } finally {
            if (!open) {
                close(connection);
            }
        }
    }

    /** Logs in while it holds a permit. A watchdog cuts an attempt that takes too long. */
    private void attempt(Endpoint endpoint, Connection connection, HostKeyCheck hostKey, AfterKeyExchange login)
            throws NotConnectedException, InterruptedException {
        Permit permit = new Permit();
        AtomicBoolean givenUp = new AtomicBoolean();
        Future<?> watchdog = giveUpAfter(
                settings.timeouts().untilLoggedIn(endpoint.options().connectTimeout()), connection, givenUp);
        try {
            exchangeKeys(connection.client(), endpoint, connection.tunnel());
            login.run(connection.client());
        } catch (IOException | IllegalStateException e) {
            // sshj throws the second if the connection ends between two of its calls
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

    private HostKeyCheck hostKeyCheck(Endpoint endpoint) throws NotConnectedException {
        try {
            return new HostKeyCheck(
                    endpoint.toString(), endpoint.host(), endpoint.port(), endpoint.options(), knownHosts);
        } catch (IOException e) {
            String why = "the host key of %s cannot be checked, because %s; nothing was sent"
                    .formatted(endpoint, e.getMessage());
            throw new NotConnectedException(Reason.HOST_KEY_UNKNOWN, why, e);
        }
    }

    private SSHClient client(Endpoint endpoint, HostKeyCheck hostKey) {
        SSHClient client = new SSHClient(configs.configFor(endpoint.options().algorithms()));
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

    private Tunnel tunnel(Endpoint endpoint, Endpoint via) throws NotConnectedException, InterruptedException {
        EndpointPool jump = pools.apply(via);
        return new Tunnel(jump, jump.tunnel(endpoint.host(), endpoint.port()));
    }

    private void exchangeKeys(SSHClient client, Endpoint endpoint, @Nullable Tunnel tunnel) throws IOException {
        if (tunnel == null) {
            client.setConnectTimeout(millis(endpoint.options().connectTimeout()));
            client.connect(endpoint.host(), endpoint.port());
        } else {
            ServerGreeting in = new ServerGreeting(tunnel.channel().getInputStream());
            try {
                client.connectVia(in, tunnel.channel().getOutputStream());
            } catch (IOException e) {
                // the jump host may have closed the channel before sshj could write its version
                in.readPending();
                throw e;
            }
        }
        client.getTransport().setTimeoutMs(millis(settings.timeouts().login()));
    }

    private Future<?> giveUpAfter(Duration timeout, Connection connection, AtomicBoolean givenUp) {
        Runnable giveUp = () -> {
            givenUp.set(true);
            cut(connection);
        };
        return watch.schedule(giveUp, timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    private static int millis(Duration duration) {
        return Math.toIntExact(duration.toMillis());
    }
}
