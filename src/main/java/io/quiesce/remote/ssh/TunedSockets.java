package io.quiesce.remote.ssh;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import javax.net.SocketFactory;
import jdk.net.ExtendedSocketOptions;
import org.jspecify.annotations.Nullable;

/**
 * Creates low-latency sockets: no Nagle's algorithm, and no delayed acknowledgements while a session is set up.
 *
 * <p>Each of the two would add about 45 ms per login and per command, fifteen times the cost of the command itself.
 */
final class TunedSockets extends SocketFactory {

    // version exchange, key exchange, login and the first command take about a dozen reads
    private static final int READS = 40;

    private static final long SILENT_NANOS = 1_000_000_000;

    @Override
    public Socket createSocket() throws IOException {
        Socket socket = new QuickSocket();
        socket.setTcpNoDelay(true);
        return socket;
    }

    @Override
    public Socket createSocket(String host, int port) throws IOException {
        return connected(createSocket(), new InetSocketAddress(host, port));
    }

    @Override
    public Socket createSocket(InetAddress host, int port) throws IOException {
        return connected(createSocket(), new InetSocketAddress(host, port));
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress localHost, int localPort) throws IOException {
        return createSocket(InetAddress.getByName(host), port, localHost, localPort);
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress localHost, int localPort) throws IOException {
        Socket socket = createSocket();
        socket.bind(new InetSocketAddress(localHost, localPort));
        return connected(socket, new InetSocketAddress(host, port));
    }

    private static Socket connected(Socket socket, InetSocketAddress address) throws IOException {
        socket.connect(address);
        return socket;
    }

    /** Returns the time since the socket last received data; zero if it is unread or not from this factory. */
    Duration silence(@Nullable Socket socket) {
        long lastReadNanos = socket instanceof QuickSocket quick ? quick.lastReadNanos : 0;
        return lastReadNanos == 0 ? Duration.ZERO : Duration.ofNanos(System.nanoTime() - lastReadNanos);
    }

    private static final class QuickSocket extends Socket {
        private volatile long lastReadNanos;

        /**
         * Discards unsent data if the peer is silent. Otherwise the kernel would keep retransmitting for minutes. A
         * launch could then arrive after its job was restarted or stopped.
         */
        @Override
        public synchronized void close() throws IOException {
            if (!isClosed() && lastReadNanos != 0 && System.nanoTime() - lastReadNanos > SILENT_NANOS) {
                setSoLinger(true, 0);
            }
            super.close();
        }

        @Override
        public InputStream getInputStream() throws IOException {
            InputStream in = new ServerGreeting(super.getInputStream());
            boolean supported = supportedOptions().contains(ExtendedSocketOptions.TCP_QUICKACK);
            lastReadNanos = System.nanoTime();
            return new QuickStart(in, this, supported ? READS : 0);
        }
    }

    /** Records when data arrives. Sets TCP_QUICKACK before each of the first reads, because the kernel resets it. */
    private static final class QuickStart extends FilterInputStream {
        private final QuickSocket socket;
        private int reads;

        QuickStart(InputStream in, QuickSocket socket, int reads) {
            super(in);
            this.socket = socket;
            this.reads = reads;
        }

        @Override
        public int read() throws IOException {
            requestQuickAck();
            int read = super.read();
            socket.lastReadNanos = System.nanoTime();
            return read;
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            requestQuickAck();
            int read = super.read(into, offset, length);
            socket.lastReadNanos = System.nanoTime();
            return read;
        }

        private void requestQuickAck() throws IOException {
            if (reads > 0 && !socket.isClosed()) {
                reads--;
                socket.setOption(ExtendedSocketOptions.TCP_QUICKACK, true);
            }
        }
    }
}
