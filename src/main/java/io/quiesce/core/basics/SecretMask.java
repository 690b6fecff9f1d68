package io.quiesce.core.basics;

import java.util.BitSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * Replaces the secrets that it was given, and {@link SecretPatterns}, by {@value #MASKED}. Thread-safe.
 *
 * <p>White space, quotes and backslashes are ignored in both secret and text. So a secret is found when it is wrapped
 * over lines, or quoted for JSON or a shell any number of times. Any of its characters may be percent-encoded. The text keeps its line breaks.
 */
public final class SecretMask {

    /**
     * Every secret that this process has fetched, except those shorter than {@link #MIN_LENGTH}. It is static, because
     * logging is static too.
     */
    public static final SecretMask KNOWN = new SecretMask();

    /** A shorter value, such as {@code admin}, occurs in ordinary text. Masking it there would give it away. */
    public static final int MIN_LENGTH = 6;

    /** Stands in place of a secret. */
    public static final String MASKED = "[masked]";

    /** Four times the longest secret, to allow for its encoding. */
    private static final int MAX_LENGTH_AT_CUT = 64 * 1024;

    private static final int PIECE = 4 * MAX_LENGTH_AT_CUT;
    private static final Pattern CUT_ESCAPE = Pattern.compile("%\\p{XDigit}?\\z");
    private static final int MIN_LENGTH_AT_CUT = 3;
    private static final int BITS_PER_CHARACTER = 10;

    private final Set<String> values = ConcurrentHashMap.newKeySet();

    /**
     * The printed forms of all secrets, without ignored characters, indexed by their first characters. The index keeps
     * the time for masking a text independent of the number of secrets.
     */
    private final Map<Long, Set<String>> forms = new ConcurrentHashMap<>();

    /** A hash filter over the keys of {@link #forms}, which avoids a map lookup at most positions of a text. */
    private final boolean[] isSlotTaken = new boolean[1 << Character.SIZE];

    SecretMask() {}

    /** Masks this value from now on, unless it is too short. */
    public void add(String value) {
        if (values.contains(value) || !isLongEnough(value)) {
            return;
        }
        for (String form : SecretForms.printedForms(value)) {
            String bare = bare(form);
            if (bare.length() >= MIN_LENGTH) {
                long key = 0;
                for (int at = 0; at < MIN_LENGTH; at++) {
                    key = shifted(key, bare.charAt(at));
                }
                isSlotTaken[slot(key)] = true;
                forms.computeIfAbsent(key, any -> ConcurrentHashMap.newKeySet()).add(bare);
            }
        }
        values.add(value);
    }

    public static boolean isLongEnough(String value) {
        return bare(value).length() >= MIN_LENGTH;
    }

    public String hide(String text) {
        return replaced(text, findPlainOrEncoded(text));
    }

    /** Like {@link #hide}, for truncated text: also masks a secret that is cut off at the end. */
    public String hideInTruncated(String text) {
        BitSet hidden = findPlainOrEncoded(text);
        if (!forms.isEmpty()) {
            int offset = Math.max(0, text.length() - MAX_LENGTH_AT_CUT);
            String tail = text.substring(offset);
            hidden.set(offset + partialSecretStart(tail), text.length());
            PercentDecoded decoded = new PercentDecoded(CUT_ESCAPE.matcher(tail).replaceFirst(""));
            int from = partialSecretStart(decoded.text());
            if (tail.contains("%") && from < decoded.text().length()) {
                hidden.set(offset + decoded.startOf(from), text.length());
            }
        }
        return replaced(text, hidden);
    }

    /** Masks the remainder of a secret with which the text begins, because the lines before it were left out. */
    public String hideAtStart(String text) {
        String bare = bare(text);
        int remaining = forms.values().stream()
                .flatMap(Set::stream)
                .mapToInt(form -> remainder(bare, form))
                .max()
                .orElse(0);
        int end = 0;
        while (remaining > 0) {
            remaining -= isIgnored(text.charAt(end++)) ? 0 : 1;
        }
        BitSet hidden = new BitSet();
        hidden.set(0, end);
        SecretPatterns.REST_OF_KEY.matcher(text).results().forEach(match -> hidden.set(0, match.end()));
        return replaced(text, hidden);
    }

    /** Returns how much of the text's beginning continues the form from any of its positions. */
    private static int remainder(String text, String form) {
        for (int from = 0; from < form.length(); from++) {
            int length = Math.min(text.length(), form.length() - from);
            if (length >= MIN_LENGTH_AT_CUT && text.regionMatches(0, form, from, length)) {
                return length;
            }
        }
        return 0;
    }

    /** Returns the index of a partial secret at the end of the text, or the text's length if there is none. */
    private int partialSecretStart(String text) {
        int longest = 0;
        String bare = bare(text);
        for (Set<String> alike : forms.values()) {
            for (String form : alike) {
                longest = Math.max(longest, overlap(bare, form));
            }
        }

        int from = text.length();
        while (longest > 0) {
            longest -= isIgnored(text.charAt(--from)) ? 0 : 1;
        }
        return from;
    }

    /**
     * Finds both plain and percent-encoded secrets. Decodes in chunks, because decoding needs ten times the memory of
     * the text.
     */
    private BitSet findPlainOrEncoded(String text) {
        BitSet hidden = find(text);
        SecretPatterns.ALL.stream()
                .flatMap(pattern -> pattern.matcher(text).results())
                .forEach(match -> hidden.set(match.end(1), match.end()));
        for (int escape = forms.isEmpty() ? -1 : text.indexOf('%');
                escape >= 0;
                escape = text.indexOf('%', escape + PIECE)) {
            int offset = Math.max(0, escape - MAX_LENGTH_AT_CUT);
            PercentDecoded piece = new PercentDecoded(
                    text.substring(offset, Math.min(text.length(), escape + PIECE + MAX_LENGTH_AT_CUT)));
            BitSet found = find(piece.text());
            for (int from = found.nextSetBit(0), end; from >= 0; from = found.nextSetBit(end)) {
                end = found.nextClearBit(from);
                hidden.set(offset + piece.startOf(from), offset + piece.endOf(end - 1));
            }
        }
        return hidden;
    }

    /** Returns the length of the longest beginning of the form with which the text ends. */
    private static int overlap(String text, String form) {
        for (int length = Math.min(text.length(), form.length()); length >= MIN_LENGTH_AT_CUT; length--) {
            if (text.regionMatches(text.length() - length, form, 0, length)) {
                return length;
            }
        }
        return 0;
    }

    private BitSet find(String text) {
        BitSet hidden = new BitSet();
        if (forms.isEmpty()) {
            return hidden;
        }
        int[] places = new int[MIN_LENGTH];
        int count = 0;
        long key = 0;
        for (int at = 0; at < text.length(); at++) {
            char one = text.charAt(at);
            if (!isIgnored(one)) {
                places[count++ % MIN_LENGTH] = at;
                key = shifted(key, one);
                Set<String> alike = isSlotTaken[slot(key)] ? forms.get(key) : null;
                if (alike != null && count >= MIN_LENGTH) {
                    int from = places[count % MIN_LENGTH];
                    alike.forEach(form -> hidden.set(from, endOf(form, text, from)));
                }
            }
        }
        return hidden;
    }

    /** Returns where the form ends in the text; {@code from} if it does not stand there. */
    private static int endOf(String form, String text, int from) {
        int at = from;
        for (int matched = 0; matched < form.length(); at++) {
            if (at == text.length()) {
                return from;
            }
            if (!isIgnored(text.charAt(at)) && text.charAt(at) != form.charAt(matched++)) {
                return from;
            }
        }
        return at;
    }

    private static String replaced(String text, BitSet hidden) {
        if (hidden.isEmpty()) {
            return text;
        }
        StringBuilder masked = new StringBuilder();
        int end = 0;
        for (int from = hidden.nextSetBit(0); from >= 0; from = hidden.nextSetBit(end)) {
            // a backslash that began an escape would break the JSON around it
            int begin = from;
            while (begin > end && text.charAt(begin - 1) == '\\') {
                begin--;
            }
            masked.append(text, end, begin);
            end = hidden.nextClearBit(from);
            masked.append(text.substring(begin, end).replaceAll("[^\r\n]+", MASKED));
        }
        return masked.append(text, end, text.length()).toString();
    }

    private static int slot(long key) {
        return (int) ((key * 0x9E3779B97F4A7C15L) >>> (Long.SIZE - Character.SIZE));
    }

    private static long shifted(long key, char next) {
        long character = next & ((1 << BITS_PER_CHARACTER) - 1);
        return ((key << BITS_PER_CHARACTER) | character) & ((1L << (BITS_PER_CHARACTER * MIN_LENGTH)) - 1);
    }

    private static String bare(String text) {
        StringBuilder bare = new StringBuilder();
        text.chars().filter(one -> !isIgnored((char) one)).forEach(one -> bare.append((char) one));
        return bare.toString();
    }

    private static boolean isIgnored(char one) {
        return one <= ' ' || one == '\\' || one == '"' || one == '\'';
    }
}
