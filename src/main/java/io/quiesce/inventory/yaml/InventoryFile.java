package io.quiesce.inventory.yaml;

import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.Stack;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * Reads the inventory file. Stateless and thread-safe.
 *
 * <p>{@code docs/reference/inventory.md} has the format. The file is read as a tree of strings, so YAML tags cannot
 * instantiate objects.
 */
public final class InventoryFile {

    private static final Pattern ODD_BLANK = Pattern.compile("[\\p{Zs}&&[^ ]]");

    static final int MAX_BYTES = 4 * 1024 * 1024;

    /** The remedy for an inventory that is too large. */
    static final String SPLIT = "divide the clusters among several installations of Quiesce";

    private InventoryFile() {}

    /**
     * Reads and validates a file.
     *
     * @param builtInStacks the stacks with built-in support
     * @param file paths inside it are relative to its folder; {@code ~} is the home of the user who runs Quiesce
     * @throws InvalidInventoryException with all faults, also if the file is missing, empty or not YAML
     */
    public static Inventory read(Path file, List<Stack> builtInStacks) {
        return read(file, builtInStacks, home());
    }

    static Path home() {
        return Path.of(System.getProperty("user.home", "/"));
    }

    static Inventory read(Path file, List<Stack> builtInStacks, Path home) {
        return parse(InventoryText.read(file), file, builtInStacks, home);
    }

    /** Returns the host in the value of a node's {@code address}; empty if the value is invalid. */
    public static Optional<String> findHost(String address) {
        return Grammar.place(address).map(Grammar.HostAndPort::host);
    }

    /** Validates the text that a file would have, like {@link #read(Path, List)}. */
    public static Inventory parse(String text, Path file, List<Stack> builtInStacks) {
        return parse(text, file, builtInStacks, home());
    }

    static Inventory parse(String text, Path file, List<Stack> builtInStacks, Path home) {
        List<InventoryFault> faults = new ArrayList<>();
        Path absolute = file.toAbsolutePath();
        Grammar grammar = new Grammar(Optional.ofNullable(absolute.getParent()).orElse(absolute), home);
        Optional<Inventory> inventory = tree(text, faults)
                .map(tree -> new YamlValue(YamlValue.ROOT, tree, faults).fields("quiesce"))
                .flatMap(top -> top.require("quiesce", "ssh and clusters"))
                .map(new InventoryReader(grammar, builtInStacks)::read);
        if (!faults.isEmpty()) {
            throw InvalidInventoryException.of(file, faults);
        }
        return inventory.orElseThrow();
    }

    static Optional<Node> tree(String text, List<InventoryFault> faults) {
        try {
            Optional<Node> tree = YamlTree.parse(text, faults).filter(root -> !Tag.NULL.equals(root.getTag()));
            if (tree.isEmpty() && faults.isEmpty()) {
                faults.add(faultOfFile("an empty file", "the key quiesce with ssh and clusters"));
            }
            return tree;
        } catch (MarkedYAMLException broken) {
            faults.add(tab(text, broken).or(() -> oddBlank(text)).orElseGet(() -> notYaml(broken)));
        } catch (YAMLException broken) {
            faults.add(faultOfFile("invalid YAML: " + broken.getMessage(), "a YAML file"));
        }
        return Optional.empty();
    }

    private static InventoryFault faultOfFile(String value, String expected) {
        return new InventoryFault(YamlValue.ROOT, OptionalInt.empty(), value, expected);
    }

    /** Reports a tab explicitly. The parser's message depends on the tab's position, and does not always mention it. */
    private static Optional<InventoryFault> tab(String text, MarkedYAMLException broken) {
        return Optional.ofNullable(broken.getProblemMark()).flatMap(mark -> {
            int column =
                    text.lines().skip(mark.getLine()).findFirst().orElse("").indexOf('\t');
            return column < 0 || column > mark.getColumn()
                    ? Optional.empty()
                    : Optional.of(new InventoryFault(
                            YamlValue.ROOT,
                            OptionalInt.of(mark.getLine() + 1),
                            "a tab at column " + (column + 1),
                            "spaces in place of tabs"));
        });
    }

    /** Text copied from a web page may contain Unicode spaces. They look like blanks, but are letters to YAML. */
    private static Optional<InventoryFault> oddBlank(String text) {
        List<String> lines = text.lines().toList();
        for (int line = 0; line < lines.size(); line++) {
            Matcher blank = ODD_BLANK.matcher(lines.get(line));
            if (blank.find()) {
                int character = blank.group().charAt(0);
                String value = "the whitespace character U+%04X at column %d".formatted(character, blank.start() + 1);
                return Optional.of(
                        new InventoryFault(YamlValue.ROOT, OptionalInt.of(line + 1), value, "ordinary spaces"));
            }
        }
        return Optional.empty();
    }

    private static InventoryFault notYaml(MarkedYAMLException broken) {
        Mark mark = broken.getProblemMark();
        if (mark == null) {
            return faultOfFile("invalid YAML: " + broken.getProblem(), "a YAML file");
        }
        String value = "invalid YAML at column " + (mark.getColumn() + 1) + ": " + broken.getProblem();
        return new InventoryFault(YamlValue.ROOT, OptionalInt.of(mark.getLine() + 1), value, "a YAML file");
    }
}
