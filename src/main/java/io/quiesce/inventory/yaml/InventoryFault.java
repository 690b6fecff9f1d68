package io.quiesce.inventory.yaml;

import java.util.OptionalInt;

/**
 * One fault in the file.
 *
 * @param path the location, such as {@code quiesce.clusters[0].nodes[2].port}
 * @param line counted from 1, like the column; empty if unknown
 * @param value the value found, shortened; never a secret
 * @param expected a description of the valid values
 */
public record InventoryFault(String path, OptionalInt line, OptionalInt column, String value, String expected) {

    InventoryFault(String path, OptionalInt line, String value, String expected) {
        this(path, line, OptionalInt.empty(), value, expected);
    }

    @Override
    public String toString() {
        String inFile = line.isPresent() ? "line " + line.getAsInt() + ", " : "";
        String inLine = column.isPresent() ? "column " + column.getAsInt() + ", " : "";
        return inFile + inLine + path + ": " + value + "; expected " + expected;
    }
}
