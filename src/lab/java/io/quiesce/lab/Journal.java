package io.quiesce.lab;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.time.Clock;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Records in full every command line that a node received, in the order of arrival. Survives a restart.
 *
 * <p>The file is append-only. It gets one line when a command arrives and one when the command ends.
 */
final class Journal {

    /**
     * A command line that arrived.
     *
     * @param time the time of arrival, ISO-8601
     * @param exit the exit code, 128 plus the signal's number if killed, or 126 if refused; null until the command ends
     */
    record Entry(String time, String command, @Nullable Integer exit) {}

    private final Path file;
    private final Clock clock;
    private long lastId;

    Journal(Path file, Clock clock) {
        this.file = file;
        this.clock = clock;
        this.lastId = StateFile.readLines(file).stream()
                .mapToLong(l -> l.path("id").asLong())
                .max()
                .orElse(0);
    }

    synchronized long received(String command) {
        lastId++;
        StateFile.appendLine(
                file,
                StateFile.JSON
                        .createObjectNode()
                        .put("id", lastId)
                        .put("time", clock.instant().toString())
                        .put("command", command));
        return lastId;
    }

    synchronized void ended(long id, int exit) {
        StateFile.appendLine(
                file,
                StateFile.JSON
                        .createObjectNode()
                        .put("id", id)
                        .put("ended", clock.instant().toString())
                        .put("exit", exit));
    }

    synchronized List<Entry> entries() {
        Map<Long, Entry> entries = new LinkedHashMap<>();
        for (ObjectNode line : StateFile.readLines(file)) {
            long id = line.path("id").asLong();
            Entry known = entries.get(id);
            if (line.has("command")) {
                entries.put(
                        id,
                        new Entry(
                                line.path("time").asText(), line.path("command").asText(), null));
            } else if (known != null) {
                entries.put(
                        id,
                        new Entry(
                                known.time(), known.command(), line.path("exit").asInt()));
            }
        }
        return List.copyOf(entries.values());
    }

    synchronized void clear() {
        StateFile.clear(file);
    }
}
