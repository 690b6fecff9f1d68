package io.quiesce.simulation;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A copy of the stories' inventory with a stack from scripts, which a case may change. */
final class InventoryFile {

    private static final Path ORIGINAL = Path.of("src/test/resources/story/inventory.yml");

    final Path path = Path.of("target/simulation/inventory-%d.yml"
            .formatted(ProcessHandle.current().pid()));

    boolean hasHooks;

    InventoryFile() {
        save("");
        path.toFile().deleteOnExit();
    }

    /** @param renamed the node that gets another name; empty for none */
    void save(String renamed) {
        try {
            String text = Files.readString(ORIGINAL)
                    .replace("  sites:\n", ScriptsModel.INVENTORY + "  sites:\n")
                    .replace(
                            "{ patch: install-updates,",
                            "{ patch: install-updates," + (hasHooks ? " before: depool, after: repool," : ""));
            Files.createDirectories(path.getParent());
            Files.writeString(path, text.replace("name: %s\n".formatted(renamed), "name: %s-new\n".formatted(renamed)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
