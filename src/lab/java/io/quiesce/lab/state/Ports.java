package io.quiesce.lab.state;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Assigns the loopback ports of one lab: each port once, and the same port after a restart. An assigned port stays
 * bound until the lab listens on it, so that no other program takes it. Thread-safe.
 *
 * <p>The port of a node that is off is closed, and so looks free. To keep other labs from it, a lab claims whole blocks
 * of ports, by holding the first port of each block as long as it runs.
 */
public final class Ports {

    /** Outside the range from which systems give ports to clients, so that a port is still free after a restart. */
    private static final int LOWEST = 20_000;

    private static final int HIGHEST = 32_000;

    private static final int BLOCK = 50;

    private final Set<Integer> given = new HashSet<>();
    private final Map<Integer, ServerSocket> held = new HashMap<>();
    private int next = ThreadLocalRandom.current().nextInt(LOWEST, HIGHEST);

    /**
     * Reserves a free port.
     *
     * @param known the port from before the restart, which is reused if it is free; 0 if there was none
     */
    synchronized int reserve(int known) {
        int port = known;
        while (port == 0 || given.contains(port) || !claimBlockOf(port) || !hold(port)) {
            port = next;
            next = next + 1 < HIGHEST ? next + 1 : LOWEST;
        }
        given.add(port);
        return port;
    }

    /** Releases a reserved port, so that the lab can listen on it. */
    synchronized void release(int port) {
        ServerSocket socket = held.remove(port);
        if (socket != null) {
            try {
                socket.close();
            } catch (IOException e) {
                throw new LabException("cannot let go of port " + port, e);
            }
        }
    }

    public synchronized void releaseAll() {
        List.copyOf(held.keySet()).forEach(this::release);
    }

    private boolean claimBlockOf(int port) {
        int first = port - port % BLOCK;
        return port != first && (held.containsKey(first) || hold(first));
    }

    private boolean hold(int port) {
        try {
            held.put(port, new ServerSocket(port, 1, InetAddress.getLoopbackAddress()));
            return true;
        } catch (IOException busy) {
            return false;
        }
    }
}
