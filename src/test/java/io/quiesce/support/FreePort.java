package io.quiesce.support;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.ThreadLocalRandom;

/** Finds ports for servers that cannot choose their own. */
public final class FreePort {

    /** The lab has the ports from here on. Above those, an outgoing connection may take a port before its server starts. */
    private static final int END = 20_000;

    private static final int FIRST = 12_000;

    private FreePort() {}

    public static int find() {
        return ThreadLocalRandom.current()
                .ints(100, FIRST, END)
                .filter(FreePort::isFree)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("no port from %d to %d is free".formatted(FIRST, END)));
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return socket.isBound();
        } catch (IOException taken) {
            return false;
        }
    }
}
