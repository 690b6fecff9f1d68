package io.quiesce.runbooks.files;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The encoding of a file. A byte-order mark decides, then zero bytes between the characters, then the XML declaration.
 * The default is UTF-8.
 *
 * @param name the name that the file declares, or else the name of the charset
 * @param charset empty if the name is unknown
 * @param markLength the number of bytes before the text
 */
record Encoding(String name, Optional<Charset> charset, int markLength) {

    /** UTF-32 comes before UTF-16, because the mark of UTF-32LE begins with that of UTF-16LE. */
    private static final List<String> WITH_MARK = List.of("UTF-8", "UTF-32LE", "UTF-32BE", "UTF-16LE", "UTF-16BE");

    /** The charset that most Windows editors use when they do not write Unicode. */
    private static final Charset WINDOWS = Charset.forName("windows-1252");

    private static final Pattern DECLARED =
            Pattern.compile("\\A\\s*<\\?xml\\s[^>]*?\\bencoding\\s*=\\s*[\"']([^\"']*)[\"']");

    private static final int FIRST_LINE = 400;

    static Encoding of(byte[] bytes) {
        for (String name : WITH_MARK) {
            byte[] mark = "\uFEFF".getBytes(Charset.forName(name));
            if (bytes.length >= mark.length && Arrays.equals(mark, Arrays.copyOf(bytes, mark.length))) {
                return named(name, mark.length);
            }
        }
        // diagrams and forms begin with a character of ASCII
        if (bytes.length > 1 && bytes[0] != 0 && bytes[1] == 0) {
            return named("UTF-16LE", 0);
        }
        if (bytes.length > 1 && bytes[0] == 0 && bytes[1] != 0) {
            return named("UTF-16BE", 0);
        }
        Matcher declared =
                DECLARED.matcher(new String(bytes, 0, Math.min(bytes.length, FIRST_LINE), StandardCharsets.ISO_8859_1));
        // a program that builds XML in a string may declare UTF-16, and then save it as UTF-8
        return declared.find() && !declared.group(1).toUpperCase(Locale.ROOT).startsWith("UTF-")
                ? named(declared.group(1), 0)
                : named("UTF-8", 0);
    }

    private static Encoding named(String name, int markLength) {
        try {
            return new Encoding(name, Optional.of(Charset.forName(name)), markLength);
        } catch (IllegalArgumentException unknown) {
            return new Encoding(name, Optional.empty(), 0);
        }
    }

    FileText read(byte[] bytes) {
        if (charset.isEmpty()) {
            return FileText.unreadable(
                    bytes, "Its first line names the encoding '%s', which does not exist.".formatted(name));
        }
        // unlike the String constructor, a decoder reports malformed input
        CharsetDecoder decoder = charset.get().newDecoder();
        ByteBuffer in = ByteBuffer.wrap(bytes, markLength, bytes.length - markLength);
        CharBuffer out = CharBuffer.allocate((int) Math.ceil(in.remaining() * (double) decoder.maxCharsPerByte()) + 1);
        CoderResult result = decoder.decode(in, out, true);
        out.flip();
        return result.isError() ? unreadable(bytes, in.position(), out) : FileText.of(out.toString());
    }

    private FileText unreadable(byte[] bytes, int position, CharBuffer before) {
        long line = before.chars().filter(character -> character == '\n').count() + 1;
        byte[] bad = {bytes[position]};
        return FileText.unreadable(
                bytes,
                "It is not valid %s: line %d has the invalid byte %s. In Windows-1252 it is '%s'."
                        .formatted(
                                name, line, HexFormat.of().withUpperCase().formatHex(bad), new String(bad, WINDOWS)));
    }
}
