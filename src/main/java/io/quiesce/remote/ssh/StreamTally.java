package io.quiesce.remote.ssh;

import io.quiesce.core.command.Output;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Optional;
import org.apache.commons.codec.digest.DigestUtils;
import org.jspecify.annotations.Nullable;
import org.springframework.util.FastByteArrayOutputStream;

/**
 * Reads a whole stream, keeps the first bytes, and counts and hashes all. Other threads may query it meanwhile.
 */
final class StreamTally implements Runnable {

    /** The bytes that each stream may keep without drawing on the shared {@link OutputBudget}. */
    static final int OWN_BYTES = SshSettings.JOB_OUTPUT_CAP_BYTES + LaunchReply.RESERVED_BYTES;

    private final InputStream stream;
    private final OutputBudget budget;
    private final Runnable changed;
    private final MessageDigest digest = DigestUtils.getSha256Digest();
    private int cap;
    private long taken;
    private @Nullable Preamble preamble;
    private final FastByteArrayOutputStream kept = new FastByteArrayOutputStream();
    private long length;
    private boolean ended;
    private @Nullable IOException failure;

    /**
     * @param cap how many bytes to keep at most
     * @param budget the shared budget for any bytes beyond the first {@value #OWN_BYTES}
     * @param startMarker the marker that precedes the command's output; null if all bytes are output
     * @param changed called after each read and at the end
     */
    StreamTally(InputStream stream, int cap, OutputBudget budget, @Nullable String startMarker, Runnable changed) {
        this.stream = stream;
        this.cap = (int) Math.min(cap, OWN_BYTES + budget.bytesOfOneAnswer());
        this.budget = budget;
        this.changed = changed;
        this.preamble = startMarker == null ? null : new Preamble(startMarker);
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
            end(new IOException("Quiesce could not read the remaining output: " + e, e));
            throw e;
        } finally {
            changed.run();
        }
    }

    private synchronized void take(byte[] chunk, int n) {
        Preamble before = preamble;
        if (before == null) {
            count(chunk, n);
        } else if (before.take(chunk, n)) {
            preamble = null;
            byte[] rest = before.rest();
            count(rest, rest.length);
        }
    }

    private void count(byte[] chunk, int n) {
        length += n;
        digest.update(chunk, 0, n);
        try {
            kept.write(chunk, 0, granted(Math.min(n, cap - kept.size())));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns how many of the next bytes to keep. Stops for good once the budget runs out, to avoid a gap. */
    private int granted(int wanted) {
        int shared = kept.size() + wanted - Math.max(kept.size(), OWN_BYTES);
        if (wanted <= 0 || shared <= 0) {
            return wanted;
        }
        int given = budget.take(shared);
        taken += given;
        int granted = wanted - shared + given;
        if (given < shared) {
            cap = kept.size() + granted;
        }
        return granted;
    }

    /** Gives the reserved bytes back to the {@link OutputBudget}. Later output is not kept. */
    synchronized void release() {
        budget.giveBack(taken);
        taken = 0;
        cap = Math.min(cap, kept.size());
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
    synchronized Optional<String> textWithoutMarker() {
        return Optional.ofNullable(preamble).map(Preamble::text);
    }

    synchronized byte[] keptBytes() {
        return kept.toByteArray();
    }

    synchronized Output output() {
        boolean cut = length > kept.size();
        return new Output(text(kept.toByteArray(), cut), length, HexFormat.of().formatHex(hash()), cut);
    }

    private byte[] hash() {
        try {
            return ((MessageDigest) digest.clone()).digest();
        } catch (CloneNotSupportedException e) {
            throw new IllegalStateException("the JDK's SHA-256 can be cloned", e);
        }
    }

    /** The text of the first bytes of a stream; a character that the cap cut in two is left out. */
    static String text(byte[] bytes, boolean cut) {
        return new String(
                bytes, 0, cut ? endOfWholeCharacters(bytes, bytes.length) : bytes.length, StandardCharsets.UTF_8);
    }

    /** In UTF-8, a lead byte 11xxxxxx announces up to three bytes 10xxxxxx. */
    private static int endOfWholeCharacters(byte[] bytes, int end) {
        int lead = end - 1;
        while (lead >= 0 && end - lead < 4 && (bytes[lead] & 0xC0) == 0x80) {
            lead--;
        }
        boolean isCut = lead >= 0 && (bytes[lead] & 0xC0) == 0xC0 && end - lead < characterLength(bytes[lead] & 0xFF);
        return isCut ? lead : end;
    }

    private static int characterLength(int leadByte) {
        if (leadByte >= 0xF0) {
            return 4;
        }
        return leadByte >= 0xE0 ? 3 : 2;
    }
}
