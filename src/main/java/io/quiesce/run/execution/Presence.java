package io.quiesce.run.execution;

import io.quiesce.run.execution.EngineRows.SignOfLife;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails;
import org.springframework.context.event.EventListener;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.stereotype.Component;

/**
 * Registers this engine among those that share the database. Thread-safe.
 *
 * <p>The engine registers before other components use the database, sends heartbeats, and deregisters at shutdown. Each
 * start is a new incarnation, and only the latest may work under the name. This locks out an engine that was replaced
 * while it was cut off.
 *
 * <p>On PostgreSQL, {@link NameGuard} refuses a second running engine of the same name. H2 locks its file itself.
 */
@Component
public final class Presence implements DisposableBean {

    private static final Logger log = LoggerFactory.getLogger(Presence.class);
    private static final Duration POLL_PAUSE = Duration.ofMillis(100);
    private static final int SIGNS_OF_LIFE = 3;
    private static final Duration MAX_START = Duration.ofMinutes(5);

    /** How long PostgreSQL may need, beyond the takeover time, to notice that a session is dead. */
    private static final Duration LATE = Duration.ofSeconds(30);

    private final String name;
    private final Duration takeOver;
    private final String incarnation = UUID.randomUUID().toString();
    private final EngineRows rows;
    private final @Nullable NameGuard guard;

    /** When the last heartbeat that arrived was sent, by {@link System#nanoTime}; 0 before the first. */
    private volatile long heardNanos;

    /** When heartbeats arrived again after a gap; 0 if there was none. */
    private volatile long backNanos;

    Presence(DataSource pool, JdbcConnectionDetails address, WorkSettings settings) {
        this.name = settings.engine();
        this.takeOver = settings.takeOver();
        this.rows = new EngineRows(JdbcClient.create(pool));
        String url = address.getJdbcUrl();
        String user = Objects.toString(address.getUsername(), "");
        DataSource unpooled = new DriverManagerDataSource(url, user, Objects.toString(address.getPassword(), ""));
        this.guard = url.startsWith("jdbc:postgresql:") ? new NameGuard(unpooled, name) : null;
    }

    /**
     * Runs the migrations and registers this engine. No other engine can start until this application is ready.
     *
     * @throws EngineNameTakenException if a running engine has the name
     * @throws SharedSessionsException if a connection pooler runs in transaction mode
     */
    public void register(Runnable migrations) {
        if (guard != null) {
            guard.requireSessionMode();
            awaitTurnToStart(guard);
        }
        migrations.run();
        if (guard != null) {
            takeName(guard);
        }
        rows.register(name, incarnation, place());
    }

    private static void awaitTurnToStart(NameGuard guard) {
        if (guard.tryStart()) {
            return;
        }
        log.warn("another engine is just starting on the same database; this one waits for it");
        if (!await(guard::tryStart, MAX_START)) {
            throw new IllegalStateException(
                    "another engine is starting on the same database since %s, and has not got ready"
                            .formatted(MAX_START));
        }
    }

    /**
     * Waits for the name until its holder proves to be alive: it holds the lock and its heartbeat advances. A lock
     * alone may belong to a dead machine, and a single heartbeat to a process that was just killed.
     */
    private void takeName(NameGuard guard) {
        Set<Optional<SignOfLife>> signs = new HashSet<>();
        boolean settled = await(
                () -> guard.tryName() || (signs.add(rows.find(name)) && signs.size() == SIGNS_OF_LIFE),
                takeOver.plus(LATE));
        if (!settled || !guard.tryName()) {
            throw new EngineNameTakenException(
                    name, rows.find(name).map(SignOfLife::place).orElse("it has just begun"));
        }
    }

    private static boolean await(BooleanSupplier condition, Duration timeout) {
        long begun = System.nanoTime();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - begun > timeout.toNanos()
                    || Thread.currentThread().isInterrupted()) {
                return false;
            }
            LockSupport.parkNanos(POLL_PAUSE.toNanos());
        }
        return true;
    }

    private static String place() {
        long process = ProcessHandle.current().pid();
        try {
            return "%s, process %d".formatted(InetAddress.getLocalHost().getHostName(), process);
        } catch (UnknownHostException e) {
            return "process " + process;
        }
    }

    @EventListener(ApplicationReadyEvent.class)
    void started() {
        if (guard != null) {
            guard.releaseStartLock();
        }
    }

    public String name() {
        return name;
    }

    public String incarnation() {
        return incarnation;
    }

    /** Sends a heartbeat. Returns false if another engine has taken the name. */
    public boolean beat() {
        long sent = System.nanoTime();
        boolean ours = rows.beat(name, incarnation);
        if (!isHeard()) {
            backNanos = System.nanoTime();
        }
        heardNanos = sent;
        return ours;
    }

    /**
     * Whether other engines must still consider this one alive: its last heartbeat is younger than three quarters of
     * the takeover time. Makes no database call.
     */
    boolean isHeard() {
        long heard = heardNanos;
        return heard == 0 || System.nanoTime() - heard < takeOver.toNanos() / 4 * 3;
    }

    /**
     * Whether this engine may act on hosts. After a gap in its heartbeats, it waits briefly to learn which work other
     * engines have taken over. Makes no database call.
     */
    public boolean maySendChanges() {
        long back = backNanos;
        return isHeard() && (back == 0 || System.nanoTime() - back > takeOver.toNanos() / 4);
    }

    /**
     * Whether this engine may declare a silent engine dead. After a gap in its own heartbeats, it waits for the
     * takeover time. The database may have been down for all engines, and they need time to report again.
     */
    public boolean mayDeclareOthersDead() {
        long back = backNanos;
        return isHeard() && (back == 0 || System.nanoTime() - back > takeOver.toNanos());
    }

    /** Restores the lock on the name if it was lost, for example in a database outage. */
    public void restoreNameLock() {
        if (guard != null) {
            guard.restoreLock();
        }
    }

    @Override
    public void destroy() {
        try {
            rows.deregister(name, incarnation);
        } catch (DataAccessException e) {
            log.debug("the shutdown of this engine could not be recorded in the database", e);
        }
        if (guard != null) {
            guard.close();
        }
    }
}
