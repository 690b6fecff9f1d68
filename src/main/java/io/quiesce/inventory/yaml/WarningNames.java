package io.quiesce.inventory.yaml;

import io.quiesce.inventory.Tolerance;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Reads lists that name the objects of checks, in the inventory and in a stack's file. */
final class WarningNames {

    private static final int MAX_NAMES = 200;

    /** Without brackets, so that a check can put an object beyond any list, as in {@code PG_DAMAGED (HEALTH_ERR)}. */
    private static final Pattern NAME = Pattern.compile("[\\p{L}\\p{N}][\\p{L}\\p{N} ._+/@-]{0,99}");

    private static final String EXPECTED =
            "the name of a warning, such as PG_NOT_SCRUBBED, of up to 100 letters, digits, spaces and ._+/@-";

    private WarningNames() {}

    static List<String> read(YamlValue list) {
        return read(list, EXPECTED, NAME.asMatchPredicate());
    }

    /** One {@code *} in a name stands for any text, such as the name of a node. */
    static List<String> readPatterns(YamlValue list) {
        return read(
                list,
                EXPECTED + ", with one * at most",
                text -> NAME.matcher(text.replaceFirst("\\*", "x")).matches());
    }

    private static List<String> read(YamlValue list, String expected, Predicate<String> isValid) {
        List<YamlValue> items = list.items("a list of names of warnings");
        if (items.size() > MAX_NAMES) {
            list.reportFault(items.size() + " names", MAX_NAMES + " at most");
        }
        return items.stream()
                .flatMap(item -> item.text(expected, isValid).stream())
                .toList();
    }

    static Tolerance ofCluster(Fields fields) {
        List<String> added = fields.get("tolerated").map(WarningNames::read).orElse(List.of());
        List<String> removed =
                fields.get("not-tolerated").map(WarningNames::read).orElse(List.of());
        removed.stream()
                .filter(added::contains)
                .forEach(name -> fields.reportFault(
                        "not-tolerated",
                        YamlValue.quoted(name) + ", which is also under tolerated",
                        "it in one of the two lists"));
        return new Tolerance(Set.copyOf(added), Set.copyOf(removed));
    }
}
