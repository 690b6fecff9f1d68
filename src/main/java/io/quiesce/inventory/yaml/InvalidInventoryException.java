package io.quiesce.inventory.yaml;

import io.quiesce.core.basics.ContinuationLines;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Collectors;

/** Thrown when an inventory file is unusable. The message lists the faults, one per line, in file order. */
@SuppressWarnings("serial") // printed, and never serialised
public final class InvalidInventoryException extends RuntimeException {

    private static final int MAX_LISTED = 1_000;

    private final Path file;
    private final List<InventoryFault> faults;

    private InvalidInventoryException(Path file, List<InventoryFault> faults) {
        super(report(file, faults, MAX_LISTED));
        this.file = file;
        this.faults = faults;
    }

    static InvalidInventoryException of(Path file, List<InventoryFault> faults) {
        Comparator<InventoryFault> byLine =
                Comparator.comparingInt(fault -> fault.line().orElse(Integer.MAX_VALUE));
        return new InvalidInventoryException(
                file, faults.stream().distinct().sorted(byLine).toList());
    }

    static InvalidInventoryException ofFile(Path file, String value, String expected) {
        return of(file, List.of(new InventoryFault(YamlValue.ROOT, OptionalInt.empty(), value, expected)));
    }

    /** Returns the message with at most this many faults. It counts the others. */
    public String report(int max) {
        return report(file, faults, max);
    }

    public List<InventoryFault> faults() {
        return faults;
    }

    private static String report(Path file, List<InventoryFault> faults, int max) {
        String count = faults.size() == 1 ? "one error" : faults.size() + " errors";
        String rest = faults.size() > max ? "\n  and %d more".formatted(faults.size() - max) : "";
        return faults.stream()
                .limit(max)
                .map(fault -> "  " + ContinuationLines.marked(fault.toString()))
                .collect(Collectors.joining("\n", "The inventory " + file + " has " + count + ":\n", rest));
    }
}
