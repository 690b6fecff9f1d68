package io.quiesce.steps.machines;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import org.springframework.stereotype.Component;

/**
 * Holds the ids of the engine's own machine, so that no run switches it off. Addresses cannot identify a machine: it
 * has many, and in the lab all nodes share one.
 */
@Component
public final class EngineHost {

    private final Set<String> ids = new TreeSet<>();

    EngineHost() {
        this(Path.of("/etc/openvstorage_id"), Path.of("/etc/machine-id"));
    }

    public EngineHost(Path... files) {
        for (Path file : files) {
            try {
                ids.add(Files.readString(file).strip());
            } catch (IOException notThere) {
                // a machine without this file is not identified by it
            }
        }
        ids.removeIf(String::isEmpty);
    }

    public Set<String> ids() {
        return Set.copyOf(ids);
    }
}
