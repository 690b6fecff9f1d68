package io.quiesce.core.basics;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * A text with its percent escapes decoded, however often they were applied. It has one character for each byte of UTF-8,
 * and no plus signs, since a form writes a space as one. So any mix of plain and escaped characters gives the same text.
 */
final class PercentDecoded {

    private final StringBuilder bytes = new StringBuilder();
    /** Where each byte begins in the original, and where it ends. */
    private int[] starts = new int[64];

    private int[] ends = new int[64];

    PercentDecoded(String original) {
        for (int at = 0, next; at < original.length(); at = next) {
            int point = original.codePointAt(at);
            next = at + Character.charCount(point);
            if (point < 0x80) {
                push((char) point, at, next);
            } else {
                for (byte one : Character.toString(point).getBytes(StandardCharsets.UTF_8)) {
                    push((char) (one & 0xFF), at, next);
                }
            }
        }
    }

    private void push(char given, int from, int end) {
        char one = given;
        int start = from;
        int length = bytes.length();
        while (length >= 2
                && bytes.charAt(length - 2) == '%'
                && HexFormat.isHexDigit(bytes.charAt(length - 1))
                && HexFormat.isHexDigit(one)) {
            one = (char) (HexFormat.fromHexDigit(bytes.charAt(length - 1)) * 16 + HexFormat.fromHexDigit(one));
            length -= 2;
            start = starts[length];
        }
        bytes.setLength(length);
        if (one != '+') {
            if (length == starts.length) {
                starts = Arrays.copyOf(starts, 2 * length);
                ends = Arrays.copyOf(ends, 2 * length);
            }
            starts[length] = start;
            ends[length] = end;
            bytes.append(one);
        }
    }

    String text() {
        return bytes.toString();
    }

    /** Returns where the character at this index begins in the original. */
    int startOf(int index) {
        return starts[index];
    }

    int endOf(int index) {
        return ends[index];
    }
}
