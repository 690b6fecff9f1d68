package io.quiesce.remote.ssh;

import net.schmizz.sshj.common.SSHException;
import net.schmizz.sshj.connection.channel.direct.Session;

/** One connection of an {@link EndpointPool}, with the count of its channels in use. Thread-safe. */
final class PooledConnection {

    private final Connection connection;
    private int channels;
    private boolean proven;
    private boolean retired;

    PooledConnection(Connection connection) {
        this.connection = connection;
    }

    Connection connection() {
        return connection;
    }

    boolean isRunning() {
        return connection.isRunning();
    }

    /** Reserves a channel if fewer than {@code max} are in use. Release it with {@link #giveBack}. */
    synchronized boolean take(int max) {
        if (retired || channels >= max) {
            return false;
        }
        channels++;
        return true;
    }

    Session open() throws SSHException {
        Session session = connection.startSession();
        synchronized (this) {
            proven = true;
        }
        return session;
    }

    /** Releases a channel and returns how many are still in use. */
    synchronized int giveBack() {
        channels--;
        return channels;
    }

    /** Closes the connection to new channels, unless a channel is in use. Returns whether it is retired. */
    synchronized boolean retire() {
        retired = retired || channels == 0;
        return retired;
    }

    /** Whether a channel was ever opened on it. */
    synchronized boolean isProven() {
        return proven;
    }
}
