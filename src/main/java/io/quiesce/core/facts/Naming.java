package io.quiesce.core.facts;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Formats counts, sizes and lists of names for use in sentences. */
public final class Naming {

    private Naming() {}

    /**
     * Returns the number with the noun in the singular or plural, such as {@code 3 volumes}.
     *
     * @param thing a singular noun that forms its plural by adding an s
     */
    public static String counted(long number, String thing) {
        return number + " " + thing + (number == 1 ? "" : "s");
    }

    /** Returns the unit in the singular for one, and unchanged for other numbers. Knows only regular plurals. */
    public static String unit(long number, String plural) {
        return number == 1 ? plural.replaceFirst("ies$", "y").replaceFirst("(?<=ss|sh|tch|x)es$|(?<!s)s$", "") : plural;
    }

    /** Picks the verb form for the number: {@code runs} for one, {@code run} for all other numbers. */
    public static String verb(long number, String singular, String plural) {
        return number == 1 ? singular : plural;
    }

    /** {@code 700 MiB} or {@code 1.2 GiB}. */
    public static String size(long bytes) {
        String[] units = {"B", "KiB", "MiB", "GiB", "TiB"};
        double size = bytes;
        int unit = 0;
        while (size >= 1024 && unit < units.length - 1) {
            size /= 1024;
            unit++;
        }
        return String.format(Locale.ROOT, "%.1f", size).replace(".0", "") + " " + units[unit];
    }

    /** Returns {@code a, b and c}. */
    public static String all(List<String> things) {
        return joined(things, " and ");
    }

    /** Returns {@code a, b or c}. */
    public static String either(List<String> things) {
        return joined(things, " or ");
    }

    private static String joined(List<String> things, String before) {
        int last = things.size() - 1;
        return last < 1
                ? String.join("", things)
                : String.join(", ", things.subList(0, last)) + before + things.get(last);
    }

    /** Lists the first {@code named} items and counts the rest, such as {@code a, b and 3 more}. */
    public static String firstFew(Collection<String> all, int named) {
        String few = all.stream().limit(named).collect(Collectors.joining(", "));
        return all.size() <= named ? few : few + " and " + (all.size() - named) + " more";
    }
}
