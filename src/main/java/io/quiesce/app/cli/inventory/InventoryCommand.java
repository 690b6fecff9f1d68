package io.quiesce.app.cli.inventory;

import io.quiesce.app.cli.CliException;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.yaml.InvalidInventoryException;
import io.quiesce.inventory.yaml.InventoryFile;
import java.nio.file.Path;
import picocli.CommandLine.Command;

/** The group of commands that prepare an inventory. */
@Command(
        name = "inventory",
        description = "Import an inventory from Ansible, or collect its host keys.",
        subcommands = {ImportCommand.class, KeyscanCommand.class})
public final class InventoryCommand {

    /** Reads an inventory that a command needs, or fails with its faults. */
    public static Inventory require(Path file) {
        try {
            return InventoryFile.read(file, BuiltInStacks.stacks());
        } catch (InvalidInventoryException faults) {
            throw CliException.fault(String.valueOf(faults.getMessage()));
        }
    }
}
