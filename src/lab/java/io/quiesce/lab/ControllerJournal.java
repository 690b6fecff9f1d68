package io.quiesce.lab;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.time.Instant;

/**
 * Records every request that a management controller answered, in the order of the answers. Survives a restart.
 *
 * <p>An entry has the request's method and path, and the type of a reset. Headers and the rest of the body are left
 * out, because they may contain secrets.
 */
final class ControllerJournal {

    private final Path file;

    ControllerJournal(Path file) {
        this.file = file;
    }

    /** @param arrived when the request arrived, which for a slow controller is long before its answer */
    synchronized void answered(Instant arrived, String request, int status) {
        ObjectNode line = StateFile.object().put("time", arrived.toString());
        StateFile.appendLine(file, line.put("request", request).put("status", status));
    }

    /** Returns all entries as {@code [{"time", "request", "status"}]}. */
    synchronized ArrayNode entries() {
        return StateFile.JSON.createArrayNode().addAll(StateFile.readLines(file));
    }

    synchronized void clear() {
        StateFile.clear(file);
    }
}
