package io.quiesce.remote.ssh;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * An append-only byte buffer made of chunks. A single growing array would have to be copied, which temporarily needs up
 * to three times its length.
 */
final class ChunkedBuffer {

    private static final int FIRST_BYTES = 256;
    private static final int MAX_BYTES = 64 * 1024;

    private final List<byte[]> full = new ArrayList<>();
    private byte[] last = new byte[FIRST_BYTES];
    private int usedOfLast;
    private int length;

    void add(byte[] source, int from, int count) {
        int done = 0;
        while (done < count) {
            if (usedOfLast == last.length) {
                full.add(last);
                last = new byte[Math.min(MAX_BYTES, 2 * last.length)];
                usedOfLast = 0;
            }
            int more = Math.min(count - done, last.length - usedOfLast);
            System.arraycopy(source, from + done, last, usedOfLast, more);
            usedOfLast += more;
            done += more;
        }
        length += count;
    }

    int length() {
        return length;
    }

    byte[] whole() {
        ByteBuffer whole = ByteBuffer.allocate(length);
        full.forEach(whole::put);
        return whole.put(last, 0, usedOfLast).array();
    }
}
