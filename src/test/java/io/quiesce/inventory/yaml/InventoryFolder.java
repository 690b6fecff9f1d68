package io.quiesce.inventory.yaml;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.quiesce.inventory.Inventory;
import io.quiesce.support.Stacks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Gives a test a folder for its inventory file, and a home with SSH keys. */
public abstract class InventoryFolder {

    public static final String ONE_NODE = """
            quiesce:
              clusters:
                - name: ovs-lab
                  stack: open-vstorage
                  nodes:
                    - { name: ovs-m1, address: 10.0.0.11, roles: [master] }
            """;

    @TempDir
    Path home;

    @TempDir
    Path folder;

    @BeforeEach
    void aHomeWithKeys() throws IOException {
        Files.createDirectories(home.resolve(".ssh"));
        Files.writeString(home.resolve(".ssh/id_ed25519"), "a key");
        Files.writeString(home.resolve(".ssh/known_hosts"), "");
        for (Path secret : List.of(
                home.resolve("d.pw"),
                home.resolve("bmc.pw"),
                folder.resolve("a"),
                folder.resolve("a.pw"),
                folder.resolve("ca.pem"))) {
            Files.writeString(secret, "a secret");
        }
    }

    public Inventory read(String yaml) {
        Path file = folder.resolve("inventory.yml");
        try {
            Files.writeString(file, yaml);
        } catch (IOException unwritable) {
            throw new AssertionError(unwritable);
        }
        return InventoryFile.read(file, Stacks.KNOWN, home);
    }

    public InvalidInventoryException refused(String yaml) {
        InvalidInventoryException faults = catchThrowableOfType(InvalidInventoryException.class, () -> read(yaml));
        assertThat(faults).as("the faults of\n" + yaml).isNotNull();
        return faults;
    }

    public InventoryFault onlyFault(String yaml) {
        List<InventoryFault> faults = refused(yaml).faults();
        assertThat(faults).hasSize(1);
        return faults.get(0);
    }
}
