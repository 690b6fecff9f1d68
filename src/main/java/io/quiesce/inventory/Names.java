package io.quiesce.inventory;

import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.regex.Pattern;

/** Validates names and suggests corrections for misspelt words. */
public final class Names {

    public static final String EXPECTED =
            "a name of 1 to 64 letters, digits, '.', '_' or '-', beginning with a letter or digit";

    /** From this word length on, a difference of one letter is almost certainly a typo. */
    private static final int LONG = 8;

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,63}");

    private Names() {}

    public static boolean isName(String text) {
        return NAME.matcher(text).matches();
    }

    static void require(String what, String name) {
        if (!isName(name)) {
            throw new IllegalArgumentException("the name of a %s is '%s', expected %s".formatted(what, name, EXPECTED));
        }
    }

    /** Returns the closest known word, if the difference is small enough to be a typo. */
    public static Optional<String> nearest(String word, Collection<String> known) {
        return nearest(word, known, candidate -> Math.max(1, candidate.length() / 3));
    }

    /** Suggests a known word where unknown words are valid too. Only one letter may differ, and only in a long word. */
    public static Optional<String> surelyMeant(String word, Collection<String> known) {
        return nearest(word, known, candidate -> candidate.length() < LONG ? 0 : 1);
    }

    private static Optional<String> nearest(String word, Collection<String> known, ToIntFunction<String> maxDistance) {
        String plain = plain(word);
        return known.stream()
                .filter(candidate -> distance(plain, plain(candidate)) <= maxDistance.applyAsInt(candidate))
                .min(Comparator.comparingInt(candidate -> distance(plain, plain(candidate))));
    }

    /** {@code knownHosts} and {@code known_hosts} both mean {@code known-hosts}. */
    private static String plain(String word) {
        return word.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "");
    }

    /** Returns the Levenshtein distance. */
    private static int distance(String a, String b) {
        int[] above = new int[b.length() + 1];
        Arrays.setAll(above, i -> i);
        for (int i = 1; i <= a.length(); i++) {
            int[] row = new int[b.length() + 1];
            row[0] = i;
            for (int j = 1; j <= b.length(); j++) {
                int changed = above[j - 1] + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
                row[j] = Math.min(changed, 1 + Math.min(above[j], row[j - 1]));
            }
            above = row;
        }
        return above[b.length()];
    }
}
