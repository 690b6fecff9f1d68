package io.quiesce.ssh;

import io.quiesce.command.Output;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads a whole stream, keeps the first bytes, and counts and hashes all. Other threads may query it meanwhile.
 */
final class Tally implements Runnable {

    /** The bytes that each stream may keep without drawing on the shared {@link Room}. */
    static final int OWN_BYTES = SshSettings.OF_AN_ACT_BYTES + LaunchReply.ROOM;

    private final InputStream stream;
    private final Room room;
    private final Runnable changed;
    private final MessageDigest digest;
    private int cap;
    private long taken;
    private @Nullable Preamble preamble;
    private final Pieces kept = new Pieces();
    private long length;
    private boolean ended;
    private @Nullable IOException failure;

    /**
     * @param cap how many bytes to keep at most
     * @param room the shared budget for any bytes beyond the first {@value #OWN_BYTES}
     * @param begin the marker that precedes the command's output; empty if all bytes are output
     * @param changed called after each read and at the end
     */
    Tally(InputStream stream, int cap, Room room, String begin, Runnable changed) {
        this.stream = stream;
        this.cap = (int) Math.min(cap, OWN_BYTES + room.bytesOfOneAnswer());
        this.room = room;
        this.changed = changed;
        this.digest = digest();
        this.preamble = begin.isEmpty() ? null : new Preamble(begin);
    }

    /** The SHA-256 of all of these bytes, in lower-case hexadecimal. */
    static String sha256(byte[] bytes) {
        return HexFormat.of().formatHex(digest().digest(bytes));
    }

    private static MessageDigest digest() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    @Override
    public void run() {
        byte[] chunk = new byte[32 * 1024];
        try {
            for (int n = stream.read(chunk); n >= 0; n = stream.read(chunk)) {
                take(chunk, n);
                changed.run();
            }
            end(null);
        } catch (IOException e) {
            end(e);
        } catch (RuntimeException | Error e) {
            // otherwise the caller would wait until the deadline for a reader thread that has died
            end(new IOException("Quiesce could not read on: " + e, e));
            throw e;
        } finally {
            changed.run();
        }
    }

    private synchronized void take(byte[] chunk, int n) {
        Preamble before = preamble;
        if (before == null) {
            count(chunk, 0, n);
        } else if (before.take(chunk, n)) {
            preamble = null;
            byte[] rest = before.rest();
            count(rest, 0, rest.length);
        }
    }

    private void count(byte[] chunk, int from, int n) {
        length += n;
        digest.update(chunk, from, n);
        kept.add(chunk, from, granted(Math.min(n, cap - kept.length())));
    }

    /** Returns how many of the next bytes to keep. Stops for good once the budget runs out, to avoid a gap. */
    private int granted(int wanted) {
        int shared = kept.length() + wanted - Math.max(kept.length(), OWN_BYTES);
        if (wanted <= 0 || shared <= 0) {
            return wanted;
        }
        int given = room.take(shared);
        taken += given;
        int granted = wanted - shared + given;
        if (given < shared) {
            cap = kept.length() + granted;
        }
        return granted;
    }

    /** Gives the reserved bytes back to the {@link Room}. Later output is not kept. */
    synchronized void release() {
        room.giveBack(taken);
        taken = 0;
        cap = Math.min(cap, kept.length());
    }

    private synchronized void end(@Nullable IOException cause) {
        ended = true;
        failure = cause;
    }

    synchronized boolean ended() {
        return ended;
    }

    /** Returns the exception that broke the stream; null while reading and after a normal end. */
    synchronized @Nullable IOException failure() {
        return failure;
    }

    /** Returns the bytes received so far. Includes the preamble until the start marker has arrived. */
    synchronized long length() {
        return length + (preamble == null ? 0 : preamble.length());
    }

    /** Returns the preamble while the start marker is still awaited; otherwise empty. */
    synchronized Optional<String> unbegun() {
        return Optional.ofNullable(preamble).map(Preamble::text);
    }

    synchronized byte[] kept() {
        return kept.whole();
    }

    synchronized Output output() {
        return new Output(
                text(kept.whole(), kept.length(), length > kept.length()),
                length,
                HexFormat.of().formatHex(hash()),
                length > kept.length());
    }

    private byte[] hash() {
        try {
            return ((MessageDigest) digest.clone()).digest();
        } catch (CloneNotSupportedException e) {
            throw new IllegalStateException("the JDK's SHA-256 can be cloned", e);
        }
    }

    /** The text of the first bytes of a stream; a character that the cap cut in two is left out. */
    static String text(byte[] bytes, int length, boolean cut) {
        int end = length;
        if (cut) {
            int start = end;
            while (start > 0 && end - start < 3 && (bytes[start - 1] & 0xC0) == 0x80) {
                start--;
            }
            if (start > 0 && (bytes[start - 1] & 0xC0) == 0xC0) {
                int lead = bytes[start - 1] & 0xFF;
                int needed = lead >= 0xF0 ? 4 : lead >= 0xE0 ? 3 : 2;
                if (end - start + 1 < needed) {
                    end = start - 1;
                }
            }
        }
        return new String(bytes, 0, end, StandardCharsets.UTF_8);
    }
}
