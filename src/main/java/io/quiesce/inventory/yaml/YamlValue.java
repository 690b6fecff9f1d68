package io.quiesce.inventory.yaml;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * A YAML node with its path in the file and the shared list of faults.
 *
 * <p>A fault never stops the reading: a method records the fault and returns an empty result. Scalars are read as text,
 * so {@code 52:54:00:12:34:56} does not become a number, nor {@code no} a boolean.
 */
record YamlValue(String path, Node node, List<InventoryFault> faults) {

    static final String ROOT = "the file";

    private static final int SHOWN_CHARACTERS = 80;

    /** Records a fault that shows this value and the expected one. */
    void reportFault(String expected) {
        reportFault(description(), expected);
    }

    void reportFault(String value, String expected) {
        Mark start = node.getStartMark();
        OptionalInt line = start == null ? OptionalInt.empty() : OptionalInt.of(start.getLine() + 1);
        OptionalInt column = start == null ? OptionalInt.empty() : OptionalInt.of(start.getColumn() + 1);
        faults.add(new InventoryFault(path, line, column, value, expected));
    }

    /** Reads a map and records a fault for each unknown key. Any other value gives a fault and no fields. */
    Fields fields(String... knownKeys) {
        if (node instanceof MappingNode mapping) {
            return new Fields(this, mapping.getValue(), List.of(knownKeys));
        }
        reportFault("a map with the keys " + String.join(", ", knownKeys));
        return new Fields(this, List.of(), List.of());
    }

    /** Reads a map with arbitrary keys. Any other value gives a fault and an empty map. */
    Map<String, YamlValue> entries(String expected) {
        if (!(node instanceof MappingNode mapping)) {
            reportFault(expected);
            return Map.of();
        }
        Set<String> keys = new LinkedHashSet<>(Fields.keys(mapping));
        Fields fields = new Fields(this, mapping.getValue(), keys);
        Map<String, YamlValue> entries = new LinkedHashMap<>();
        keys.forEach(
                key -> fields.require(key, "a value for " + quoted(key)).ifPresent(value -> entries.put(key, value)));
        return entries;
    }

    /** Reads a list. Any other value gives a fault and an empty list. */
    List<YamlValue> items(String expected) {
        if (!(node instanceof SequenceNode sequence)) {
            reportFault(expected);
            return List.of();
        }
        List<YamlValue> items = new ArrayList<>();
        for (Node item : sequence.getValue()) {
            items.add(new YamlValue(path + "[" + items.size() + "]", item, faults));
        }
        return items;
    }

    /** Like {@link #items}, but an empty list is a fault too. */
    List<YamlValue> atLeastOneItem(String expected) {
        if (node instanceof SequenceNode sequence && sequence.getValue().isEmpty()) {
            reportFault("an empty list", expected);
        }
        return items(expected);
    }

    /** Reads a list that is not empty, or a single value as a list of one. */
    List<YamlValue> oneOrMore(String expected) {
        return node instanceof SequenceNode ? atLeastOneItem(expected) : List.of(this);
    }

    /** Reads a non-blank scalar. Any other value gives a fault. */
    Optional<String> text(String expected) {
        return read(expected, Optional::of);
    }

    Optional<String> text(String expected, Predicate<String> isValid) {
        return read(expected, text -> Optional.of(text).filter(isValid));
    }

    /** Parses a scalar with {@code grammar}. Records a fault if the value is not a scalar or does not parse. */
    <T> Optional<T> read(String expected, Function<String, Optional<T>> grammar) {
        Optional<T> understood = scalar().flatMap(grammar);
        if (understood.isEmpty()) {
            reportFault(expected);
        }
        return understood;
    }

    /** Reads a whole number; both bounds are inclusive. */
    Optional<Integer> number(int min, int max) {
        return read(
                "a whole number from " + min + " to " + max,
                text -> Optional.of(text)
                        .filter(digits -> digits.matches("[0-9]{1,9}"))
                        .map(Integer::parseInt)
                        .filter(number -> number >= min && number <= max));
    }

    Optional<Boolean> flag() {
        return read("true or false", text -> switch (text.toLowerCase(Locale.ROOT)) {
            case "true", "yes", "on" -> Optional.of(true);
            case "false", "no", "off" -> Optional.of(false);
            default -> Optional.empty();
        });
    }

    Optional<String> scalar() {
        return node instanceof ScalarNode scalar && !isNothing()
                ? Optional.of(scalar.getValue().strip()).filter(text -> !text.isEmpty())
                : Optional.empty();
    }

    boolean isNothing() {
        return Tag.NULL.equals(node.getTag());
    }

    private String description() {
        if (node instanceof MappingNode) {
            return "a map";
        }
        if (node instanceof SequenceNode) {
            return "a list";
        }
        return scalar().map(YamlValue::quoted).orElse("nothing");
    }

    /** Quotes text for a fault message, replacing control characters and truncating long text. */
    static String quoted(String text) {
        String printable = text.replaceAll("\\p{Cntrl}", "?");
        return printable.length() <= SHOWN_CHARACTERS
                ? "'" + printable + "'"
                : "'" + printable.substring(0, SHOWN_CHARACTERS) + "…'";
    }
}
