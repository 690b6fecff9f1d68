package io.quiesce.run.execution;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;
import org.apache.commons.codec.digest.DigestUtils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.jdbc.support.JdbcUtils;

/**
 * Reserves an engine's name with an advisory lock in a dedicated PostgreSQL session. The server releases the lock when
 * the engine dies, so a killed engine can restart at once. Thread-safe.
 *
 * <p>The session sets short TCP keepalives. Without them, the server would need hours to notice that the engine's
 * machine has lost power.
 *
 * <p>A connection pooler in front of PostgreSQL must use session mode, because the lock belongs to a session.
 */
final class NameGuard implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(NameGuard.class);
    private static final int SECONDS_TO_ANSWER = 5;
    private static final String START_LOCK = "start/";

    private final DataSource server;
    private final String nameLock;
    private @Nullable Connection session;
    private int pid;
    private int formerPid;
    private boolean held;

    /** @param server opens a new session each time it is asked; no pool */
    NameGuard(DataSource server, String name) {
        this.server = server;
        this.nameLock = "engine/" + name;
    }

    /**
     * Detects a pooler in transaction mode. Without such a pooler, each connection keeps a server process of its own.
     * The check can miss a pooler that other clients keep busy.
     *
     * @throws SharedSessionsException if such a pooler is detected
     */
    synchronized void requireSessionMode() {
        try (Connection other = server.getConnection()) {
            Connection own = openSession();
            int process = process(own);
            if (process == process(other) || process != process(own)) {
                throw new SharedSessionsException();
            }
        } catch (SQLException e) {
            throw noAnswer(e);
        }
    }

    /** Tries to take the startup lock. Engines start one at a time, since they create tables, users and runbooks. */
    synchronized boolean tryStart() {
        return tryLock(START_LOCK);
    }

    synchronized void releaseStartLock() {
        ask("select pg_advisory_unlock(?)", key(START_LOCK));
    }

    /** Tries to lock the name. Returns whether this engine holds it. */
    synchronized boolean tryName() {
        held = held || tryLock(nameLock);
        return held;
    }

    /**
     * Reopens a broken session and locks the name again, unless another engine has taken it. If this engine's former
     * session still holds the lock, terminates that session so that the next call succeeds.
     */
    synchronized void restoreLock() {
        if (isOpen() && held) {
            return;
        }
        held = false;
        if (tryName()) {
            log.warn("the session that guards the name of this engine was lost and has reconnected");
        } else {
            String terminateFormer = """
                    select pg_terminate_backend(pid) from pg_locks
                    where pid = %s and locktype = 'advisory' and granted and objsubid = 1
                      and ((classid::bigint << 32) | objid::bigint) = ?""".formatted(formerPid);
            ask(terminateFormer, key(nameLock));
        }
    }

    private boolean tryLock(String lock) {
        return ask("select pg_try_advisory_lock(?)", key(lock));
    }

    private boolean ask(String sql, long key) {
        try (PreparedStatement statement = openSession().prepareStatement(sql)) {
            statement.setLong(1, key);
            try (ResultSet answer = statement.executeQuery()) {
                return answer.next() && answer.getBoolean(1);
            }
        } catch (SQLException e) {
            throw noAnswer(e);
        }
    }

    private boolean isOpen() {
        try {
            return session != null && session.isValid(SECONDS_TO_ANSWER);
        } catch (SQLException e) {
            return false;
        }
    }

    private Connection openSession() throws SQLException {
        if (session != null && isOpen()) {
            return session;
        }
        close();
        // the new session holds no locks: they belonged to the old one
        Connection opened = server.getConnection();
        session = opened;
        try (Statement statement = opened.createStatement()) {
            statement.execute("set tcp_keepalives_idle = 5");
            statement.execute("set tcp_keepalives_interval = 2");
            statement.execute("set tcp_keepalives_count = 3");
        }
        formerPid = pid;
        pid = process(opened);
        return opened;
    }

    /** Returns the pid of the session's server process. */
    private static int process(Connection session) throws SQLException {
        try (Statement statement = session.createStatement();
                ResultSet answer = statement.executeQuery("select pg_backend_pid()")) {
            answer.next();
            return answer.getInt(1);
        }
    }

    /** The lock key includes the schema, so that installations in one database do not collide. */
    private long key(String lock) {
        try {
            String path = "quiesce/%s/%s".formatted(openSession().getSchema(), lock);
            return ByteBuffer.wrap(DigestUtils.getSha256Digest().digest(path.getBytes(StandardCharsets.UTF_8)))
                    .getLong();
        } catch (SQLException e) {
            throw noAnswer(e);
        }
    }

    private static RuntimeException noAnswer(SQLException e) {
        return new DataAccessResourceFailureException("the session that guards this engine's name does not answer", e);
    }

    /** Closes the session, which releases all its locks. */
    @Override
    public synchronized void close() {
        held = false;
        JdbcUtils.closeConnection(session);
        session = null;
    }
}
