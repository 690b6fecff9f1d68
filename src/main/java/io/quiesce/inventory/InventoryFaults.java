package io.quiesce.inventory;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Collectors;

/** Thrown when an inventory file is unusable. The message lists all faults, one per line, in file order. */
@SuppressWarnings("serial") // thrown at the start of the application and printed; never serialised
public final class InventoryFaults extends RuntimeException {

    private final Path file;
    private final List<Fault> faults;

    /**
     * One fault in the file.
     *
     * @param path the location, such as {@code quiesce.clusters[0].nodes[2].port}
     * @param line the line number, counted from 1; empty if unknown
     * @param column the column, counted from 1
     * @param value the value found, shortened; never a secret
     * @param expected a description of the valid values
     */
    public record Fault(String path, OptionalInt line, OptionalInt column, String value, String expected) {

        Fault(String path, OptionalInt line, String value, String expected) {
            this(path, line, OptionalInt.empty(), value, expected);
        }

        @Override
        public String toString() {
            String inFile = line.isPresent() ? "line " + line.getAsInt() + ", " : "";
            String inLine = column.isPresent() ? "column " + column.getAsInt() + ", " : "";
            return inFile + inLine + path + ": " + value + "; expected " + expected;
        }
    }

    private InventoryFaults(Path file, List<Fault> faults) {
        super(report(file, faults));
        this.file = file;
        this.faults = faults;
    }

    static InventoryFaults of(Path file, List<Fault> faults) {
        Comparator<Fault> byLine = Comparator.comparingInt(fault -> fault.line().orElse(Integer.MAX_VALUE));
        return new InventoryFaults(file, faults.stream().sorted(byLine).toList());
    }

    public Path file() {
        return file;
    }

    public List<Fault> faults() {
        return faults;
    }

    private static String report(Path file, List<Fault> faults) {
        String count = faults.size() == 1 ? "one fault" : faults.size() + " faults";
        return faults.stream()
                .map(fault -> "  " + fault)
                .collect(Collectors.joining("\n", "The inventory " + file + " has " + count + ":\n", ""));
    }
}
