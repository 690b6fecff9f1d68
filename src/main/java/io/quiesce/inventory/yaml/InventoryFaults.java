package io.quiesce.inventory.yaml;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** Thrown when an inventory file is unusable. The message lists the faults, one per line, in file order. */
@SuppressWarnings("serial") // thrown at the start of the application and printed; never serialised
public final class InventoryFaults extends RuntimeException {

    private static final int MAX_LISTED = 1_000;

    private final List<FaultInInventory> faults;

    private InventoryFaults(Path file, List<FaultInInventory> faults) {
        super(report(file, faults));
        this.faults = faults;
    }

    static InventoryFaults of(Path file, List<FaultInInventory> faults) {
        Comparator<FaultInInventory> byLine =
                Comparator.comparingInt(fault -> fault.line().orElse(Integer.MAX_VALUE));
        return new InventoryFaults(file, faults.stream().sorted(byLine).toList());
    }

    public List<FaultInInventory> faults() {
        return faults;
    }

    private static String report(Path file, List<FaultInInventory> faults) {
        String count = faults.size() == 1 ? "one fault" : faults.size() + " faults";
        String rest = faults.size() > MAX_LISTED ? "\n  and %d more".formatted(faults.size() - MAX_LISTED) : "";
        return faults.stream()
                .limit(MAX_LISTED)
                .map(fault -> "  " + fault)
                .collect(Collectors.joining("\n", "The inventory " + file + " has " + count + ":\n", rest));
    }
}
