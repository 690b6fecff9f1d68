package io.quiesce.inventory.yaml;

import io.quiesce.core.basics.TextFile;
import io.quiesce.core.basics.TextFile.NotTextException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.reader.StreamReader;

/** Reads the inventory file as text. */
final class InventoryText {

    private static final Pattern LINE_BREAK = Pattern.compile("\r\n?|\n");

    private InventoryText() {}

    /** @throws InvalidInventoryException if the file is missing, too large or no text */
    static String read(Path file) {
        return decode(file, bytesOf(file));
    }

    /** @throws InvalidInventoryException if the file is missing or too large */
    static byte[] bytesOf(Path file) {
        byte[] bytes;
        try (InputStream input = Files.newInputStream(file)) {
            bytes = input.readNBytes(InventoryFile.MAX_BYTES + 1);
        } catch (NoSuchFileException missing) {
            throw InvalidInventoryException.ofFile(
                    file, "no such file", "an inventory; create one with 'quiesce init', or see inventory/sample.yml");
        } catch (IOException unreadable) {
            throw InvalidInventoryException.ofFile(
                    file, "cannot be read: " + unreadable, "a file that the user who runs Quiesce can read");
        }
        if (bytes.length > InventoryFile.MAX_BYTES) {
            String value = "larger than %d MiB".formatted(InventoryFile.MAX_BYTES >> 20);
            throw InvalidInventoryException.ofFile(file, value, "no more than that: " + InventoryFile.SPLIT);
        }
        return bytes;
    }

    /** @throws InvalidInventoryException if the bytes are no text */
    static String decode(Path file, byte[] bytes) {
        try {
            return printable(file, TextFile.decode(bytes));
        } catch (NotTextException e) {
            throw InvalidInventoryException.ofFile(file, String.valueOf(e.getMessage()), TextFile.EXPECTED);
        }
    }

    /** The YAML parser refuses the same characters, but names no line. */
    private static String printable(Path file, String text) {
        for (int at = 0; at < text.length(); at = text.offsetByCodePoints(at, 1)) {
            int character = text.codePointAt(at);
            if (!StreamReader.isPrintable(character)) {
                String value = "the control character U+%04X".formatted(character);
                throw faultBehind(file, text.substring(0, at), value, "plain text");
            }
        }
        return text;
    }

    private static InvalidInventoryException faultBehind(
            Path file, CharSequence before, String value, String expected) {
        int line = 1;
        int lineStart = 0;
        for (Matcher end = LINE_BREAK.matcher(before); end.find(); line++) {
            lineStart = end.end();
        }
        OptionalInt column = OptionalInt.of(before.length() - lineStart + 1);
        return InvalidInventoryException.of(
                file, List.of(new InventoryFault(YamlValue.ROOT, OptionalInt.of(line), column, value, expected)));
    }
}
