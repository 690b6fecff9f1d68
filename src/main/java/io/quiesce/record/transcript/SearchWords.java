package io.quiesce.record.transcript;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Splits texts into lower-case search words, and paths into their names. The search matches prefixes, so a name is also
 * indexed from each of its parts on: {@code ovs-web_1.raw} adds {@code web_1.raw} and {@code raw}.
 */
public final class SearchWords {

    /** The maximum number of characters stored per word. A longer search word is cut to the same length. */
    static final int MAX_LENGTH = 64;

    /** The maximum number of words indexed per text. A flood of output has more words than are useful for searching. */
    static final int MAX_WORDS = 2_000;

    private static final int MIN_REST = 3;

    /** How many names at the end of a path are searched for. The last names distinguish a path from others. */
    private static final int NAMES_OF_PATH = 4;

    private static final Pattern COLOUR = Pattern.compile("\u001b\\[[0-9;?]*[A-Za-z]");
    private static final Pattern PATH = Pattern.compile("[\\p{L}\\p{N}](?:[\\p{L}\\p{N}._:/@+-]*[\\p{L}\\p{N}])?");
    private static final Pattern NAME = Pattern.compile("[\\p{L}\\p{N}](?:[\\p{L}\\p{N}._:@+-]*[\\p{L}\\p{N}])?");
    private static final Pattern PART = Pattern.compile("[\\p{L}\\p{N}]+");
    private static final Pattern LETTER = Pattern.compile("\\p{L}");
    private static final Pattern DATE = Pattern.compile("\\d{4}-\\d{2}-\\d{2}(?:t.*)?");
    private static final Pattern ADDRESS = Pattern.compile("\\d{1,3}(?:\\.\\d{1,3}){3}(?!\\d)");

    private SearchWords() {}

    /**
     * Returns up to {@value #MAX_WORDS} distinct words of a command or output, without sizes, times or other numbers.
     */
    static Set<String> extract(String text) {
        return extract(text, false);
    }

    /** Returns up to {@value #MAX_WORDS} words of a text written for people, including numbers such as a ticket's. */
    static Set<String> extractWithNumbers(String text) {
        return extract(text, true);
    }

    private static Set<String> extract(String text, boolean withNumbers) {
        Set<String> words = new LinkedHashSet<>();
        Matcher names = NAME.matcher(COLOUR.matcher(text).replaceAll(" "));
        while (names.find() && words.size() < MAX_WORDS) {
            String name = names.group().toLowerCase(Locale.ROOT);
            if (withNumbers || !DATE.matcher(name).matches()) {
                add(words, name, withNumbers);
            }
        }
        return words;
    }

    private static void add(Set<String> words, String name, boolean withNumbers) {
        Matcher parts = PART.matcher(name);
        while (parts.find() && words.size() < MAX_WORDS) {
            boolean isWhole = parts.start() == 0;
            String word = cut(name, parts.start());
            if ((isWhole || word.length() >= MIN_REST)
                    && (withNumbers || !isNumber(isWhole ? word : parts.group()) || isAddress(word))) {
                words.add(word);
            }
        }
    }

    /** Splits a search text into prefixes, in the order typed; empty if there is nothing to search for. */
    public static List<String> searchPrefixes(String text) {
        Set<String> asked = new LinkedHashSet<>();
        Matcher paths = PATH.matcher(text);
        while (paths.find()) {
            List<String> names = new ArrayList<>();
            Matcher found = NAME.matcher(paths.group().toLowerCase(Locale.ROOT));
            found.results().forEach(name -> names.add(cut(name.group(), 0)));
            if (!names.stream().allMatch(SearchWords::isNumber)) {
                names.removeIf(SearchWords::isNumber);
            }
            asked.addAll(names.subList(Math.max(0, names.size() - NAMES_OF_PATH), names.size()));
        }
        return List.copyOf(asked);
    }

    /** Whether the word is a number or a date. These are not indexed for commands, because hosts print too many. */
    public static boolean isNumber(String word) {
        return !isAddress(word)
                && (!LETTER.matcher(word).find() || DATE.matcher(word).matches());
    }

    /** Whether the word is a complete IPv4 address, such as {@code 10.0.0.7}. */
    public static boolean isAddress(String word) {
        return ADDRESS.matcher(word).matches();
    }

    /** Returns the index word for a node that a run involves. */
    public static String node(String name) {
        return "node:" + name.toLowerCase(Locale.ROOT);
    }

    /** Returns the index word for a person who intervened in a run. No word of a text has this prefix. */
    public static String person(String id) {
        return "@" + id;
    }

    /** Returns the word that starts at {@code from}. An address loses its port. */
    private static String cut(String name, int from) {
        Matcher address = ADDRESS.matcher(name).region(from, name.length());
        return address.lookingAt() ? address.group() : name.substring(from, Math.min(name.length(), from + MAX_LENGTH));
    }
}
