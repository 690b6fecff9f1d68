package io.quiesce.inventory.yaml;

import io.quiesce.core.basics.FurtherLines;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Collectors;

/** Thrown when an inventory file is unusable. The message lists the faults, one per line, in file order. */
@SuppressWarnings("serial") // printed, and never serialised
public final class InventoryFaults extends RuntimeException {

    private static final int MAX_LISTED = 1_000;

    private final Path file;
    private final List<FaultInInventory> faults;

    private InventoryFaults(Path file, List<FaultInInventory> faults) {
        super(report(file, faults, MAX_LISTED));
        this.file = file;
        this.faults = faults;
    }

    static InventoryFaults of(Path file, List<FaultInInventory> faults) {
        Comparator<FaultInInventory> byLine =
                Comparator.comparingInt(fault -> fault.line().orElse(Integer.MAX_VALUE));
        return new InventoryFaults(
                file, faults.stream().distinct().sorted(byLine).toList());
    }

    static InventoryFaults ofFile(Path file, String value, String expected) {
        return of(file, List.of(new FaultInInventory(Branch.ROOT, OptionalInt.empty(), value, expected)));
    }

    /** Returns the message with at most this many faults. It counts the others. */
    public String report(int atMost) {
        return report(file, faults, atMost);
    }

    public List<FaultInInventory> faults() {
        return faults;
    }

    private static String report(Path file, List<FaultInInventory> faults, int atMost) {
        String count = faults.size() == 1 ? "one error" : faults.size() + " errors";
        String rest = faults.size() > atMost ? "\n  and %d more".formatted(faults.size() - atMost) : "";
        return faults.stream()
                .limit(atMost)
                .map(fault -> "  " + FurtherLines.marked(fault.toString()))
                .collect(Collectors.joining("\n", "The inventory " + file + " has " + count + ":\n", rest));
    }
}
