package io.quiesce.lab.state;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.util.Optional;

/** The faults that are switched on at one node; the stand-ins read the same file. Thread-safe. */
public final class Faults {

    private final Path file;
    private ObjectNode current;

    public Faults(Path file) {
        this.file = file;
        this.current = StateFile.read(file);
    }

    public synchronized Optional<JsonNode> parameters(String fault) {
        return Optional.ofNullable(current.get(fault));
    }

    /** Returns the delay that a fault imposes; 0 if it is off. */
    public long delayMillis(String fault, long byDefault) {
        return parameters(fault).map(p -> p.path("delay").asLong(byDefault)).orElse(0L);
    }

    public synchronized boolean isOn(String fault) {
        return current.has(fault);
    }

    public synchronized void switchOn(String fault, ObjectNode parameters) {
        current.set(fault, parameters);
        StateFile.write(file, current);
    }

    public synchronized void switchOff(String fault) {
        if (current.remove(fault) != null) {
            StateFile.write(file, current);
        }
    }

    /** Reads the file again, after a reset. */
    public synchronized void reload() {
        current = StateFile.read(file);
    }

    public synchronized ObjectNode all() {
        return current.deepCopy();
    }

    /** Whether to drop the connection for this command now. The fault switches itself off after its last drop. */
    public synchronized boolean dropsLine(String line, String when) {
        if (!(current.get("drops-line") instanceof ObjectNode drop)) {
            return false;
        }
        if (!drop.path("when").asText("after").equals(when)
                || !line.contains(drop.path("match").asText(""))) {
            return false;
        }
        int left = drop.path("count").asInt(1);
        if (left <= 1) {
            switchOff("drops-line");
        } else {
            drop.put("count", left - 1);
            StateFile.write(file, current);
        }
        return true;
    }
}
