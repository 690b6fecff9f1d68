package io.quiesce.core.command;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * The output of a command on one stream.
 *
 * @param text the start of the stream, up to the runner's cap, decoded as UTF-8 with U+FFFD for invalid bytes
 * @param bytes the length of the whole stream, kept or not; a lower bound if the hash is unknown
 * @param sha256 the SHA-256 of the whole stream, in lower-case hexadecimal; empty if the node truncated the stream
 *     itself or has no program to compute the hash
 * @param truncated whether {@code text} is shorter than the stream
 * @param end the last lines of a change's truncated stream; otherwise empty
 */
public record Output(String text, long bytes, String sha256, boolean truncated, String end) {

    /** A stream on which nothing was written. */
    public static final Output EMPTY = of("");

    public Output(String text, long bytes, String sha256, boolean truncated) {
        this(text, bytes, sha256, truncated, "");
    }

    /** Derives {@code truncated} by comparing the text's length in UTF-8 with {@code bytes}. */
    public Output(String text, long bytes, String sha256) {
        this(text, bytes, sha256, text.getBytes(StandardCharsets.UTF_8).length < bytes);
    }

    /** Creates a complete output, as needed by a scripted runner or a test. */
    public static Output of(String text) {
        byte[] encoded = text.getBytes(StandardCharsets.UTF_8);
        return new Output(text, encoded.length, DigestUtils.sha256Hex(encoded));
    }

    /** The lines of {@link #text}, without line ends. */
    public List<String> lines() {
        return text.lines().toList();
    }

    /** Like {@link #lines}, but prefers the {@link #end} of a truncated stream. */
    public List<String> lastLines() {
        return end.isEmpty() ? lines() : end.lines().toList();
    }
}
