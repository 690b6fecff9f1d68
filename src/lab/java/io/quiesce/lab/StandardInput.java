package io.quiesce.lab;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.apache.sshd.server.channel.ChannelDataReceiver;
import org.apache.sshd.server.channel.ChannelSession;
import org.jspecify.annotations.Nullable;

/**
 * Passes the client's data to a command's standard input.
 *
 * <p>Buffers at most one SSH window in memory until the command reads it. Most commands get no input, so no thread
 * waits for data.
 */
final class StandardInput implements ChannelDataReceiver {

    private final Executor threads;
    private final Queue<byte[]> waiting = new ArrayDeque<>();
    private @Nullable ChannelSession channel;
    private @Nullable OutputStream sink;
    private final CompletableFuture<String> whole = new CompletableFuture<>();
    private boolean ended;
    private boolean busy;

    StandardInput(Executor threads) {
        this.threads = threads;
    }

    @Override
    public int data(ChannelSession from, byte[] buffer, int start, int length) {
        synchronized (this) {
            channel = from;
            waiting.add(Arrays.copyOfRange(buffer, start, start + length));
        }
        proceed();
        return 0;
    }

    @Override
    public void close() {
        ByteArrayOutputStream unread = new ByteArrayOutputStream();
        synchronized (this) {
            ended = true;
            waiting.forEach(unread::writeBytes);
        }
        whole.complete(unread.toString(StandardCharsets.UTF_8));
        proceed();
    }

    /** Hands over the whole input once the client has ended it. It must fit one SSH window. Call this before {@link #pipeTo}. */
    void whenEnded(Consumer<String> reader) {
        whole.thenAccept(reader);
    }

    /** Writes the buffered input and all further input to this pipe. */
    void pipeTo(OutputStream pipe) {
        synchronized (this) {
            sink = pipe;
        }
        proceed();
    }

    private void proceed() {
        synchronized (this) {
            if (busy || sink == null || (waiting.isEmpty() && !ended)) {
                return;
            }
            busy = true;
        }
        threads.execute(this::drain);
    }

    private void drain() {
        while (true) {
            byte[] next;
            OutputStream to;
            ChannelSession from;
            synchronized (this) {
                next = waiting.poll();
                to = sink;
                from = channel;
                if (next == null || to == null || from == null) {
                    busy = false;
                    if (ended && to != null) {
                        closeQuietly(to);
                        sink = null;
                    }
                    return;
                }
            }
            forward(next, from, to);
        }
    }

    private static void forward(byte[] bytes, ChannelSession from, OutputStream to) {
        try {
            to.write(bytes);
        } catch (IOException nobodyReads) {
            // as with sshd, input that the command does not read is dropped
        }
        try {
            from.getLocalWindow().release(bytes.length);
        } catch (IOException gone) {
            // the connection is gone, and its teardown closes this receiver
        }
    }

    private static void closeQuietly(OutputStream pipe) {
        try {
            pipe.close();
        } catch (IOException e) {
            // the pipe has no buffer to flush, so no data is lost
        }
    }
}
