package io.quiesce.core.basics;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import org.yaml.snakeyaml.reader.UnicodeReader;

/** Decodes what people save: UTF-8 with or without a byte order mark, or UTF-16 with one. */
public final class TextFile {

    public static final String EXPECTED = "UTF-8, or UTF-16 with a byte order mark";

    /** Its message names the cause, and completes "The file is …". */
    public static final class NotTextException extends Exception {

        private static final long serialVersionUID = 1;

        private NotTextException(String cause) {
            super(cause);
        }
    }

    private TextFile() {}

    public static String decode(byte[] bytes) throws NotTextException {
        String text;
        try (Reader reader = new UnicodeReader(new ByteArrayInputStream(bytes))) {
            text = reader.readAllAsString();
        } catch (IOException malformed) {
            int line = lineOf(new String(bytes, StandardCharsets.UTF_8), '\uFFFD');
            throw new NotTextException("not UTF-8: line %d has a character in another encoding".formatted(line));
        }
        if (text.indexOf('\0') >= 0) {
            throw new NotTextException(
                    "not UTF-8: line %d has a zero byte, as UTF-32 or UTF-16 without a byte order mark would"
                            .formatted(lineOf(text, '\0')));
        }
        return text;
    }

    private static int lineOf(String text, char wanted) {
        return (int) text.substring(0, text.indexOf(wanted) + 1).lines().count();
    }
}
