package io.quiesce.runbooks.files;

import io.quiesce.core.basics.TextFile;
import io.quiesce.core.basics.TextFile.NotTextException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * The decoded text of a file.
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
        try {
            return of(TextFile.decode(bytes));
        } catch (NotTextException e) {
            DecodingFault fault = new DecodingFault("It is %s.".formatted(e.getMessage()), "Save it as UTF-8.");
            // the kind of the file still follows from its beginning, whatever stands between the letters
            return new FileText(new String(bytes, StandardCharsets.US_ASCII).replace("\0", ""), Optional.of(fault));
        }
    }
}
