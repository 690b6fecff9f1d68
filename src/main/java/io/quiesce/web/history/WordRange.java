package io.quiesce.web.history;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * A range of words in UTF-8. A run matches if it has a word in the range.
 *
 * @param from the lower bound, inclusive
 * @param to the upper bound, exclusive
 * @param isWhole whether the range is a single word, which has at most one row per run
 */
public record WordRange(byte[] from, byte[] to, boolean isWhole) {

    private static final byte AFTER_ALL_LETTERS = (byte) 0xff;

    /** Matches all words with this prefix. The upper bound ends in a byte that never occurs in UTF-8. */
    public static WordRange beginning(String beginning) {
        return upTo(beginning, AFTER_ALL_LETTERS);
    }

    /** Matches exactly this word. */
    public static WordRange whole(String word) {
        return upTo(word, (byte) 0);
    }

    private static WordRange upTo(String word, byte next) {
        byte[] from = word.getBytes(StandardCharsets.UTF_8);
        byte[] to = Arrays.copyOf(from, from.length + 1);
        to[from.length] = next;
        return new WordRange(from, to, next == 0);
    }
}
