package io.quiesce.lab.bmc;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quiesce.lab.state.StateFile;
import java.nio.file.Path;
import java.time.Instant;

/**
 * Records every request that a BMC answered, in the order of the answers. Survives a restart.
 *
 * <p>An entry has the request's method and path, and the type of a reset. Headers and the rest of the body are left
 * out, because they may contain secrets.
 */
public final class BmcJournal {

    private final Path file;

    public BmcJournal(Path file) {
        this.file = file;
    }

    /** @param arrived when the request arrived, which for a slow BMC is long before its answer */
    public synchronized void answered(Instant arrived, String request, int status) {
        ObjectNode line = StateFile.object().put("time", arrived.toString());
        StateFile.appendLine(file, line.put("request", request).put("status", status));
    }

    /** Returns all entries as {@code [{"time", "request", "status"}]}. */
    public synchronized ArrayNode entries() {
        return StateFile.JSON.createArrayNode().addAll(StateFile.readLines(file));
    }

    public synchronized void clear() {
        StateFile.clear(file);
    }
}
