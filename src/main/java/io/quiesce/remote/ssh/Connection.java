package io.quiesce.remote.ssh;

import net.schmizz.sshj.SSHClient;
import net.schmizz.sshj.common.SSHException;
import net.schmizz.sshj.connection.ConnectionException;
import net.schmizz.sshj.connection.channel.direct.Session;
import org.jspecify.annotations.Nullable;

/** An open, logged-in connection, and the tunnel it runs through if there is a jump host. */
record Connection(SSHClient client, @Nullable Tunnel tunnel) {

    /** Whether the connection is usable. The {@code isConnected} of sshj stays true after a connection breaks. */
    boolean isRunning() {
        return client.getTransport().isRunning() && client.isAuthenticated();
    }

    /** Opens a channel. Reports a connection that has just broken as an I/O error, not as a programming error. */
    Session startSession() throws SSHException {
        try {
            return client.startSession();
        } catch (IllegalStateException e) {
            throw new ConnectionException("the connection is gone", e);
        }
    }
}
