package io.quiesce.remote.ssh;

import io.quiesce.core.command.CommandResult.Reason;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import net.schmizz.sshj.common.SSHException;
import net.schmizz.sshj.connection.channel.OpenFailException;
import net.schmizz.sshj.connection.channel.direct.DirectConnection;
import net.schmizz.sshj.connection.channel.direct.Session;
import org.jspecify.annotations.Nullable;

/**
 * The connection pool of one endpoint. A connection is opened on demand, shared by a few commands at a time, and
 * replaced when it breaks.
 *
 * <p>The server limits the commands per connection ({@code MaxSessions} of OpenSSH). It also counts commands that keep
 * running after their channel was closed. A refused channel is therefore opened on another connection.
 */
final class EndpointPool {

    private final Endpoint endpoint;
    private final Connector connector;
    private final Semaphore channels = new Semaphore(SshSettings.CHANNELS_PER_CONNECTION);
    private final ReentrantLock opening = new ReentrantLock();
    private final List<PooledConnection> connections = new CopyOnWriteArrayList<>();
    private final Map<Session, PooledConnection> inUse = new ConcurrentHashMap<>();
    // the server's limit of commands per connection, as learned from its refusals
    private volatile int channelsPerConnection = SshSettings.CHANNELS_PER_CONNECTION;
    private volatile long lastUsed = System.nanoTime();
    private final AtomicInteger failures = new AtomicInteger();
    private @Nullable NotConnectedException lastFailure;
    private int tunnels;

    EndpointPool(Endpoint endpoint, Connector connector) {
        this.endpoint = endpoint;
        this.connector = connector;
    }

    Endpoint endpoint() {
        return endpoint;
    }

    /**
     * Opens a channel. Replaces a broken connection once, which is safe because nothing has been sent yet.
     *
     * @param timeout how long to wait while all channels are in use
     */
    Session open(Duration timeout) throws NotConnectedException, InterruptedException {
        if (!channels.tryAcquire(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
            throw broken(
                    "all %d channels stayed in use for %s".formatted(SshSettings.CHANNELS_PER_CONNECTION, timeout),
                    null);
        }
        boolean opened = false;
        try {
            Session session = session();
            opened = true;
            return session;
        } finally {
            lastUsed = System.nanoTime();
            if (!opened) {
                channels.release();
            }
        }
    }

    private Session session() throws NotConnectedException, InterruptedException {
        List<PooledConnection> before = List.copyOf(connections);
        List<PooledConnection> avoided = List.of();
        while (true) {
            PooledConnection pooled = take(avoided);
            try {
                Session session = pooled.open();
                inUse.put(session, pooled);
                return session;
            } catch (OpenFailException e) {
                learnFromRefusal(pooled, e);
            } catch (SSHException e) {
                pooled.giveBack();
                ConnectFailures.throwIfInterrupt(e);
                if (!before.contains(pooled)) {
                    throw broken("the connection broke before the command was sent", e);
                }
                drop(pooled);
                // the other existing connections may be dead too
                avoided = before;
            }
        }
    }

    /** Reserves a channel on an open connection, or opens another connection if all are full. */
    private PooledConnection take(List<PooledConnection> avoided) throws NotConnectedException, InterruptedException {
        return existingOrNew(() -> takeVacantConnection(avoided), pooled -> pooled.take(channelsPerConnection));
    }

    /** @param reserve gets a new connection before other threads can find it */
    private PooledConnection existingOrNew(
            Supplier<Optional<PooledConnection>> find, Consumer<PooledConnection> reserve)
            throws NotConnectedException, InterruptedException {
        int failuresSeen = failures.get();
        Optional<PooledConnection> existing = find.get();
        if (existing.isPresent()) {
            return existing.get();
        }
        opening.lockInterruptibly();
        try {
            existing = find.get();
            if (existing.isPresent()) {
                return existing.get();
            }
            PooledConnection pooled = newConnection(failuresSeen);
            reserve.accept(pooled);
            connections.add(pooled);
            return pooled;
        } finally {
            opening.unlock();
        }
    }

    private Optional<PooledConnection> takeVacantConnection(List<PooledConnection> avoided) {
        return connections.stream()
                .filter(pooled -> !avoided.contains(pooled) && pooled.isRunning() && pooled.take(channelsPerConnection))
                .findFirst();
    }

    /** Lowers the limit of commands per connection. Drops a connection that is full although no channel is in use. */
    private void learnFromRefusal(PooledConnection pooled, OpenFailException e) throws NotConnectedException {
        int others = pooled.giveBack();
        if (others > 0) {
            channelsPerConnection = Math.min(channelsPerConnection, others);
        } else if (pooled.retire()) {
            drop(pooled);
            if (!pooled.isProven()) {
                throw broken("it allows no sessions: see MaxSessions in its sshd_config", e);
            }
        }
    }

    /** Releases a channel from {@link #open}. */
    void release(Session session) {
        PooledConnection pooled = inUse.remove(session);
        if (pooled != null) {
            pooled.giveBack();
        }
        lastUsed = System.nanoTime();
        channels.release();
    }

    /** Opens a tunnel to a host behind this one; give it back by {@link #releaseTunnel}. */
    DirectConnection tunnel(String host, int port) throws NotConnectedException, InterruptedException {
        opening.lockInterruptibly();
        try {
            tunnels++;
        } finally {
            opening.unlock();
        }
        boolean opened = false;
        try {
            DirectConnection tunnel = jumpConnection(host, port).client().newDirectConnection(host, port);
            opened = true;
            return tunnel;
        } catch (OpenFailException e) {
            String why = "%s cannot connect to %s:%d: %s".formatted(endpoint, host, port, e.getMessage());
            throw new NotConnectedException(reasonOfTarget(e), why, e);
        } catch (IOException e) {
            ConnectFailures.throwIfInterrupt(e);
            throw broken("the connection broke before the tunnel was open", e);
        } finally {
            if (!opened) {
                releaseTunnel();
            }
        }
    }

    /** Connects to this jump host. Its own closed port or silence says nothing about the host behind it. */
    private Connection jumpConnection(String host, int port) throws NotConnectedException, InterruptedException {
        try {
            // reserves no channel, because servers do not count tunnels as sessions
            return existingOrNew(this::runningConnection, pooled -> {}).connection();
        } catch (NotConnectedException e) {
            if (e.reason() != Reason.REFUSED && e.reason() != Reason.UNREACHABLE && e.reason() != Reason.SILENT) {
                throw e;
            }
            String why = "%s:%d cannot be contacted through the jump host %s: %s"
                    .formatted(host, port, endpoint, e.getMessage());
            throw new NotConnectedException(Reason.NO_WAY, why, e);
        }
    }

    /** Derives the state of the target host from the jump host's refusal to open a tunnel. */
    private static Reason reasonOfTarget(OpenFailException e) {
        String message = String.valueOf(e.getMessage()).toLowerCase(Locale.ROOT);
        if (e.getReason() != OpenFailException.Reason.CONNECT_FAILED || message.contains("name")) {
            // the jump host has not tried: forwarding is forbidden or unavailable, or the name is unknown
            return Reason.NO_WAY;
        }
        return message.contains("refused") ? Reason.REFUSED : Reason.UNREACHABLE;
    }

    void releaseTunnel() {
        opening.lock();
        try {
            tunnels--;
            lastUsed = System.nanoTime();
        } finally {
            opening.unlock();
        }
    }

    /** Closes all connections if none has been used for the given time. */
    void closeIfIdle(Duration idle) {
        if (!opening.tryLock()) {
            return;
        }
        try {
            boolean unused = channels.availablePermits() == SshSettings.CHANNELS_PER_CONNECTION && tunnels == 0;
            if (unused && System.nanoTime() - lastUsed > idle.toNanos()) {
                close();
            }
        } finally {
            opening.unlock();
        }
    }

    /** Whether {@link #closeIfIdle} would close a connection. */
    boolean isIdle(Duration idle) {
        return !connections.isEmpty()
                && channels.availablePermits() == SshSettings.CHANNELS_PER_CONNECTION
                && System.nanoTime() - lastUsed > idle.toNanos();
    }

    boolean isOpen() {
        return runningConnection().isPresent();
    }

    /** Cuts each connection that has received nothing for longer than {@code longest}. */
    void cutIfSilent(Duration longest) {
        connections.forEach(pooled -> connector.cutIfSilent(pooled.connection(), longest));
    }

    void close() {
        connections.forEach(this::drop);
        channelsPerConnection = SshSettings.CHANNELS_PER_CONNECTION;
    }

    private Optional<PooledConnection> runningConnection() {
        return connections.stream().filter(PooledConnection::isRunning).findFirst();
    }

    /** Opens a connection; the caller holds the lock. */
    private PooledConnection newConnection(int failuresSeen) throws NotConnectedException, InterruptedException {
        if (lastFailure != null && failures.get() > failuresSeen) {
            // threads that waited for a failed attempt share its failure, instead of each trying and failing in turn
            throw lastFailure;
        }
        connections.stream().filter(pooled -> !pooled.isRunning()).forEach(this::drop);
        try {
            return new PooledConnection(connectTwice());
        } catch (NotConnectedException e) {
            lastFailure = e;
            failures.incrementAndGet();
            throw e;
        }
    }

    private Connection connectTwice() throws NotConnectedException, InterruptedException {
        try {
            return connector.connect(endpoint);
        } catch (NotConnectedException e) {
            if (!e.isReset()) {
                throw e;
            }
            // a busy server resets connections before the login (MaxStartups)
            Thread.sleep(ThreadLocalRandom.current().nextLong(100, 400));
            return connector.connect(endpoint);
        }
    }

    private void drop(PooledConnection pooled) {
        if (connections.remove(pooled)) {
            connector.close(pooled.connection());
        }
    }

    private NotConnectedException broken(String why, @Nullable Exception cause) {
        String detail = cause == null ? "" : " (" + ConnectFailures.message(cause) + ")";
        return new NotConnectedException(Reason.BROKEN, "%s: %s%s".formatted(endpoint, why, detail), cause);
    }
}
