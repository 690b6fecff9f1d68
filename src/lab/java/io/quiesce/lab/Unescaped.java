package io.quiesce.lab;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Decodes the octal escapes in a command line, as {@code printf %b} does. Guards, faults and the journal read the
 * decoded line, because an escape may hide a name.
 */
final class Unescaped {

    private static final Pattern OCTAL = Pattern.compile("\\\\0([0-3][0-7]{2})");

    private Unescaped() {}

    static String line(String line) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        Matcher escape = OCTAL.matcher(line);
        int from = 0;
        while (escape.find()) {
            bytes.writeBytes(line.substring(from, escape.start()).getBytes(StandardCharsets.UTF_8));
            bytes.write(Integer.parseInt(escape.group(1), 8));
            from = escape.end();
        }
        bytes.writeBytes(line.substring(from).getBytes(StandardCharsets.UTF_8));
        return bytes.toString(StandardCharsets.UTF_8);
    }
}
