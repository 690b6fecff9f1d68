package io.quiesce.lab.state;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.jspecify.annotations.Nullable;

/** A server's port on loopback: open, silent or closed. Not thread-safe: {@code LabNode} synchronizes. */
public final class LabPort {

    public interface Server {
        /** Starts the server. Closing the result stops it. */
        Closeable open(int port) throws IOException;
    }

    private final String owner;
    private final Ports ports;
    private final int port;
    private final Server server;
    private PortMode mode = PortMode.CLOSED;
    private @Nullable Closeable listener;

    /** @param knownPort the port from before a restart, or 0 */
    public LabPort(String owner, Ports ports, int knownPort, Server server) {
        this.server = server;
        this.owner = owner;
        this.ports = ports;
        this.port = ports.reserve(knownPort);
    }

    public int number() {
        return port;
    }

    public boolean isOpen() {
        return mode == PortMode.OPEN;
    }

    public void switchTo(PortMode wanted) {
        ports.release(port);
        if (wanted == mode) {
            return;
        }
        try {
            if (listener != null) {
                listener.close();
                listener = null;
            }
            mode = PortMode.CLOSED;
            listener = switch (wanted) {
                case OPEN -> server.open(port);
                // nobody accepts: the kernel completes the connection, and the client waits for an answer
                case SILENT -> new ServerSocket(port, 50, InetAddress.getLoopbackAddress());
                case CLOSED -> null;
            };
            mode = wanted;
        } catch (IOException e) {
            throw new LabException(owner + " cannot listen on port " + port, e);
        }
    }
}
