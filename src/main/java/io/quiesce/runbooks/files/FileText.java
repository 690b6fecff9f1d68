package io.quiesce.runbooks.files;

import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * The decoded text of a file in any encoding.
 *
 * @param text the text; if there is a fault, only its ASCII characters are sure to be right
 * @param fault why the file could not be decoded; empty if decoding succeeded
 */
public record FileText(String text, Optional<DecodingFault> fault) {

    /** Why a file cannot be read and what to do about it, in one sentence each. */
    public record DecodingFault(String problem, String remedy) {}

    public static FileText of(String text) {
        return new FileText(text, Optional.empty());
    }

    public static FileText of(byte[] bytes) {
        return Encoding.of(bytes).read(bytes);
    }

    static FileText unreadable(byte[] bytes, String problem) {
        DecodingFault fault = new DecodingFault(problem, "Save it as UTF-8.");
        return new FileText(new String(bytes, StandardCharsets.ISO_8859_1), Optional.of(fault));
    }
}
