package io.quiesce.inventory.yaml;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.reader.StreamReader;

/** Decodes the inventory file, in any encoding that YAML allows. */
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
        return printable(file, decoded(file, bytes).replaceFirst("^\uFEFF+", ""));
    }

    private static String decoded(Path file, byte[] bytes) {
        Charset charset = charset(bytes);
        CharBuffer text = CharBuffer.allocate(bytes.length);
        boolean failed =
                charset.newDecoder().decode(ByteBuffer.wrap(bytes), text, true).isError();
        text.flip();
        if (failed) {
            throw faultBehind(file, text, "not " + charset.name(), "a text file in UTF-8");
        }
        return text.toString();
    }

    /** A file begins with ASCII characters, perhaps behind a byte order mark, so its zero bytes tell the encoding. */
    private static Charset charset(byte[] bytes) {
        if (bytes.length < 4) {
            return StandardCharsets.UTF_8;
        }
        int first = ByteBuffer.wrap(bytes).getInt();
        int swapped = Integer.reverseBytes(first);
        if (isOpening(first) || isOpening(swapped)) {
            return Charset.forName(isOpening(first) ? "UTF-32BE" : "UTF-32LE");
        }
        if (isOpening(first >>> 16) && isOpening(first & 0xFFFF)) {
            return StandardCharsets.UTF_16BE;
        }
        return isOpening(swapped >>> 16) && isOpening(swapped & 0xFFFF)
                ? StandardCharsets.UTF_16LE
                : StandardCharsets.UTF_8;
    }

    private static boolean isOpening(int character) {
        return character == 0xFEFF || (character > 0 && character < 0x80);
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
