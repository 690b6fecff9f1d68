package io.quiesce.remote.ssh;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Collects the output that a login shell or sudo prints before the start marker. Not thread-safe. */
final class Preamble {

    /** Only about this many bytes at the end of a long preamble are kept. */
    private static final int KEPT_BYTES = 64 * 1024;

    private final byte[] marker;
    private byte[] kept = new byte[0];
    private long length;
    private int end = -1;

    /** @param marker the start marker, which ends the preamble */
    Preamble(String marker) {
        this.marker = marker.getBytes(StandardCharsets.UTF_8);
    }

    /** Appends the first {@code n} bytes of the chunk. Returns whether the start marker has arrived. */
    boolean take(byte[] chunk, int n) {
        int before = Math.min(kept.length, KEPT_BYTES);
        byte[] all = Arrays.copyOfRange(kept, kept.length - before, kept.length + n);
        System.arraycopy(chunk, 0, all, before, n);
        kept = all;
        length += n;
        end = endOf(all, Math.max(0, before - marker.length));
        return end >= 0;
    }

    private int endOf(byte[] all, int from) {
        for (int at = from; at <= all.length - marker.length; at++) {
            if (Arrays.equals(all, at, at + marker.length, marker, 0, marker.length)) {
                return at + marker.length;
            }
        }
        return -1;
    }

    /** Returns the bytes after the start marker. */
    byte[] rest() {
        return Arrays.copyOfRange(kept, end, kept.length);
    }

    long length() {
        return length;
    }

    String text() {
        return new String(kept, StandardCharsets.UTF_8);
    }
}
