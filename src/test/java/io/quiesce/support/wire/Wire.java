package io.quiesce.support.wire;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * A TCP proxy to a local port that injects faults, at once or whenever an SSH connection reaches a given phase.
 *
 * <p>It can add latency. Data arrives in order, half a round trip later in either direction, and delays do not add up.
 * Opening a connection then takes one round trip, as in TCP.
 */
public final class Wire implements AutoCloseable {

    /** A fault. It also affects new connections until the wire is fixed. */
    public enum Trouble {
        NONE,
        /** Both sides are reset at once. */
        CUT,
        /** Only the near side is reset. The connection stays open on the far side. */
        TORN,
        /** No data passes, and neither side gets an error. The data arrives when the wire is fixed. */
        SILENT,
        /** Like {@link #SILENT}, but the connection loses its data, even after the wire is fixed. */
        BLACK_HOLE,
        /** Like {@link #BLACK_HOLE}, but the wire also stops reading, so a large write blocks. */
        DEAF,
        /** The near side reads the end of the stream, but can still send. */
        ENDED_FOR_NEAR,
        /** The far side reads the end of the stream, but can still send. */
        ENDED_FOR_FAR,
        /** Whatever is sent arrives {@link #DELAY} later. */
        DELAYED,
        /** {@link #SLOW_BYTES_PER_SECOND} get through in either direction. */
        SLOW;

        private boolean reportsClosing() {
            return this != SILENT && this != BLACK_HOLE && this != DEAF && this != TORN;
        }

        private boolean canBeMended() {
            return this == SILENT || this == DELAYED || this == SLOW;
        }
    }

    /** The phase of an SSH connection, as far as its traffic shows. */
    public enum Phase {
        /** The connection is accepted. */
        CONNECT,
        /** One side begins the key exchange of SSH. */
        KEY_EXCHANGE,
        /** The near side sends its first encrypted bytes. */
        LOGIN
    }

    public static final Duration DELAY = Duration.ofMillis(250);
    public static final int SLOW_BYTES_PER_SECOND = 64 * 1024;

    private static final int SLOW_PIECE = 4 * 1024;
    private static final int RECEIVE_BYTES = 64 * 1024;

    private record Chunk(byte[] bytes, long due) {
        boolean isEnd() {
            return bytes.length == 0;
        }
    }

    private final ServerSocket listener;
    private final int farPort;
    private final Duration roundTrip;
    private final ExecutorService threads = Executors.newCachedThreadPool(task -> {
        Thread thread = new Thread(task, "wire");
        thread.setDaemon(true);
        return thread;
    });
    private final Set<Link> links = ConcurrentHashMap.newKeySet();
    private final Map<Phase, Trouble> troubles = new ConcurrentHashMap<>();
    private final AtomicInteger connections = new AtomicInteger();
    private volatile Trouble whenNextIsSent = Trouble.NONE;

    public Wire(int farPort) throws IOException {
        this(farPort, Duration.ZERO);
    }

    public Wire(int farPort, Duration roundTrip) throws IOException {
        this.listener = new ServerSocket();
        // a small buffer makes a large write to a deaf wire block soon
        listener.setReceiveBufferSize(RECEIVE_BYTES);
        listener.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 100);
        this.farPort = farPort;
        this.roundTrip = roundTrip;
        threads.execute(this::accept);
    }

    /** Returns the port of the near side, to which clients connect. */
    public int port() {
        return listener.getLocalPort();
    }

    /** How many connections were opened so far. */
    public int connections() {
        return connections.get();
    }

    /** Applies the fault to all open and future connections. */
    public void meets(Trouble trouble) {
        troubles.put(Phase.CONNECT, trouble);
        links.forEach(link -> link.meets(trouble));
    }

    /** Applies the fault to each connection that reaches the phase. */
    public void meets(Trouble trouble, Phase when) {
        troubles.put(when, trouble);
    }

    /** Applies the fault to the next connection on which the near side sends, before the data is forwarded. */
    public void meetsWhenNextIsSent(Trouble trouble) {
        whenNextIsSent = trouble;
    }

    /** Lets new connections work normally. Connections that were cut or lose data stay broken. */
    public void fix() {
        whenNextIsSent = Trouble.NONE;
        troubles.clear();
        links.forEach(Link::fix);
    }

    private void accept() {
        Executor afterTheHandshake =
                CompletableFuture.delayedExecutor(roundTrip.toNanos(), TimeUnit.NANOSECONDS, threads);
        while (!listener.isClosed()) {
            try {
                Socket near = listener.accept();
                connections.incrementAndGet();
                Link link = new Link(near);
                links.add(link);
                Trouble trouble = troubles.getOrDefault(Phase.CONNECT, Trouble.NONE);
                if (trouble != Trouble.NONE) {
                    link.meets(trouble);
                }
                afterTheHandshake.execute(link::join);
            } catch (IOException closed) {
                return;
            }
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        links.forEach(Link::end);
        threads.shutdownNow();
    }

    /** One connection. */
    private final class Link {
        private final Socket near;
        private final Socket far = new Socket();
        private final AtomicInteger open = new AtomicInteger(2);
        private Trouble trouble = Trouble.NONE;

        Link(Socket near) {
            this.near = near;
        }

        void join() {
            try {
                if (awaitPassage() == Trouble.CUT || near.isClosed()) {
                    end();
                    return;
                }
                far.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), farPort));
                near.setTcpNoDelay(true);
                far.setTcpNoDelay(true);
                if (trouble() == Trouble.ENDED_FOR_FAR) {
                    far.shutdownOutput();
                }
                carry(near, far, true);
                carry(far, near, false);
            } catch (IOException | InterruptedException nobodyThere) {
                end();
            }
        }

        private void carry(Socket from, Socket to, boolean outward) {
            BlockingQueue<Chunk> onTheWay = new LinkedBlockingQueue<>();
            threads.execute(() -> listen(from, onTheWay, outward));
            threads.execute(() -> deliver(onTheWay, from, to));
        }

        private void listen(Socket from, BlockingQueue<Chunk> onTheWay, boolean outward) {
            byte[] buffer = new byte[64 * 1024];
            SshPrologue prologue = new SshPrologue();
            try {
                InputStream in = from.getInputStream();
                for (int n = in.read(buffer); n >= 0; n = in.read(buffer)) {
                    applyTroubleAt(prologue.read(buffer, n), outward);
                    onTheWay.add(new Chunk(Arrays.copyOf(buffer, n), due()));
                    waitWhileDeaf();
                }
            } catch (IOException gone) {
                // the data already received is still delivered
            } catch (InterruptedException ending) {
                Thread.currentThread().interrupt();
            }
            onTheWay.add(new Chunk(new byte[0], due()));
        }

        private void applyTroubleAt(Phase phase, boolean outward) {
            if (outward && whenNextIsSent != Trouble.NONE) {
                meets(whenNextIsSent);
                whenNextIsSent = Trouble.NONE;
            }
            // each side's own packets begin the key exchange; the login is begun by the near side
            if (phase == Phase.KEY_EXCHANGE || phase == Phase.LOGIN && outward) {
                Trouble next = troubles.getOrDefault(phase, Trouble.NONE);
                if (next != Trouble.NONE && trouble() == Trouble.NONE) {
                    meets(next);
                }
            }
        }

        private long due() {
            Duration delay = roundTrip.dividedBy(2).plus(trouble() == Trouble.DELAYED ? DELAY : Duration.ZERO);
            return System.nanoTime() + delay.toNanos();
        }

        private void deliver(BlockingQueue<Chunk> onTheWay, Socket from, Socket to) {
            try {
                OutputStream out = to.getOutputStream();
                for (Chunk chunk = onTheWay.take(); !chunk.isEnd(); chunk = onTheWay.take()) {
                    awaitTime(chunk.due());
                    switch (awaitPassage()) {
                        case BLACK_HOLE, DEAF, TORN -> {}
                        case SLOW -> writeSlowly(out, chunk.bytes());
                        default -> out.write(chunk.bytes());
                    }
                }
                if (awaitPassage().reportsClosing()) {
                    to.shutdownOutput();
                }
            } catch (IOException gone) {
                resetSender(from, to);
            } catch (InterruptedException ending) {
                Thread.currentThread().interrupt();
            }
            if (open.decrementAndGet() == 0 && trouble().reportsClosing()) {
                end();
            }
        }

        private void writeSlowly(OutputStream out, byte[] bytes) throws IOException {
            for (int from = 0; from < bytes.length; from += SLOW_PIECE) {
                int length = Math.min(SLOW_PIECE, bytes.length - from);
                out.write(bytes, from, length);
                awaitTime(System.nanoTime() + TimeUnit.SECONDS.toNanos(length) / SLOW_BYTES_PER_SECOND);
            }
        }

        /** Resets the sender after a failed write, unless the fault hides the failure or ended the stream itself. */
        private void resetSender(Socket from, Socket to) {
            Trouble now = trouble();
            boolean endedByFault =
                    now == Trouble.ENDED_FOR_NEAR && to == near || now == Trouble.ENDED_FOR_FAR && to == far;
            if (now.reportsClosing() && !endedByFault) {
                reset(from);
            }
        }

        private static void awaitTime(long nanos) {
            for (long left = nanos - System.nanoTime(); left > 0; left = nanos - System.nanoTime()) {
                LockSupport.parkNanos(left);
            }
        }

        private synchronized Trouble awaitPassage() throws InterruptedException {
            while (trouble == Trouble.SILENT) {
                wait();
            }
            return trouble;
        }

        private synchronized void waitWhileDeaf() throws InterruptedException {
            while (trouble == Trouble.DEAF) {
                wait();
            }
        }

        private synchronized Trouble trouble() {
            return trouble;
        }

        private synchronized void become(Trouble next) {
            trouble = next;
            notifyAll();
        }

        void fix() {
            if (trouble().canBeMended()) {
                become(Trouble.NONE);
            }
        }

        void meets(Trouble next) {
            become(next);
            switch (next) {
                case CUT -> {
                    reset(near);
                    reset(far);
                }
                case TORN -> reset(near);
                case ENDED_FOR_NEAR -> endOutput(near);
                case ENDED_FOR_FAR -> endOutput(far);
                default -> {}
            }
        }

        private static void endOutput(Socket to) {
            try {
                if (to.isConnected()) {
                    to.shutdownOutput();
                }
            } catch (IOException gone) {
                // the stream has already ended
            }
        }

        private static void reset(Socket socket) {
            try {
                socket.setSoLinger(true, 0);
            } catch (IOException gone) {
                // it is closed already
            }
            close(socket);
        }

        void end() {
            links.remove(this);
            close(near);
            close(far);
        }

        private static void close(Socket socket) {
            try {
                socket.close();
            } catch (IOException gone) {
                // the socket is no longer needed
            }
        }
    }
}
