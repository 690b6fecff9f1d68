package io.quiesce.record.audit;

import io.quiesce.core.basics.SecretMask;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Encodes text for an audit event's JSON line. Seals cover these exact bytes, so the encoding must not depend on a
 * library's version.
 */
final class LineText {

    private static final String CUT = "…";
    private static final int MAX_NAME_BYTES = 40;
    private static final int MAX_DETAIL_BYTES = 1000;
    private static final int MAX_DETAILS_BYTES = 2600;

    /** The quotes, the colon and the comma of one detail. */
    private static final int PUNCTUATION_BYTES = 6;

    private LineText() {}

    static String quoted(String text) {
        StringBuilder json = new StringBuilder(text.length() + 2).append('"');
        text.codePoints().forEach(point -> append(json, point));
        return json.append('"').toString();
    }

    /** Returns a JSON object, sorted by name. */
    static String object(Map<String, String> values) {
        return new TreeMap<>(values)
                .entrySet().stream()
                        .map(each -> quoted(each.getKey()) + ":" + quoted(each.getValue()))
                        .collect(Collectors.joining(",", "{", "}"));
    }

    /** Escapes all that a reader could take for the end of a line, or a terminal for a command. */
    private static void append(StringBuilder json, int point) {
        if (point == '"' || point == '\\') {
            json.append('\\').append((char) point);
        } else if (point == '\n') {
            json.append("\\n");
        } else if (Character.isISOControl(point) || point == 0x2028 || point == 0x2029 || isSurrogate(point)) {
            json.append("\\u").append(HexFormat.of().toHexDigits((char) point));
        } else {
            json.appendCodePoint(point);
        }
    }

    private static boolean isSurrogate(int point) {
        return point >= Character.MIN_SURROGATE && point <= Character.MAX_SURROGATE;
    }

    /** Like {@link #shortened}, and masks secrets. */
    static String fitted(String text, int maxBytes) {
        return shortened(SecretMask.KNOWN.hide(text), maxBytes);
    }

    /** Replaces what a database cannot store, and cuts the text to this many bytes of the line. */
    static String shortened(String text, int maxBytes) {
        StringBuilder kept = new StringBuilder();
        int bytes = 0;
        int lengthBeforeCut = 0;
        for (int at = 0; at < text.length(); at = text.offsetByCodePoints(at, 1)) {
            int point = text.codePointAt(at);
            String one = Character.toString(point == 0 || isSurrogate(point) ? 0xFFFD : point);
            bytes += bytes(one);
            if (bytes > maxBytes) {
                return kept.substring(0, lengthBeforeCut) + CUT;
            }
            kept.append(one);
            if (bytes <= maxBytes - 3) {
                lengthBeforeCut = kept.length();
            }
        }
        return kept.toString();
    }

    /** Masks and shortens the details in order, and drops those that exceed the total size limit. */
    static Map<String, String> fitted(Map<String, String> details) {
        Map<String, String> kept = new TreeMap<>();
        int room = MAX_DETAILS_BYTES;
        for (Map.Entry<String, String> detail : details.entrySet()) {
            String name = fitted(detail.getKey(), MAX_NAME_BYTES);
            room -= bytes(name) + PUNCTUATION_BYTES;
            if (room < bytes(CUT)) {
                break;
            }
            String value = fitted(detail.getValue(), Math.min(room, MAX_DETAIL_BYTES));
            room -= bytes(value);
            kept.put(name, value);
        }
        return kept;
    }

    private static int bytes(String text) {
        return quoted(text).getBytes(StandardCharsets.UTF_8).length - 2;
    }
}
