package io.quiesce.lab.state;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Records in full every command line that a node received, in the order of arrival. Survives a restart.
 *
 * <p>The file is append-only. It gets one line when a command arrives and one when the command ends.
 */
public final class Journal {

    /**
     * A command line that arrived.
     *
     * @param time the time of arrival, ISO-8601
     * @param exit the exit code, 128 plus the signal's number if killed, or 126 if refused; null until the command ends
     */
    public record Entry(
            String time, String command, @Nullable Integer exit) {}

    private final Path file;
    private long lastId;

    public Journal(Path file) {
        this.file = file;
        this.lastId = StateFile.readLines(file).stream()
                .mapToLong(l -> l.path("id").asLong())
                .max()
                .orElse(0);
    }

    public synchronized long received(String command) {
        lastId++;
        ObjectNode line = StateFile.object().put("id", lastId);
        StateFile.appendLine(file, line.put("time", Instant.now().toString()).put("command", command));
        return lastId;
    }

    public synchronized void ended(long id, int exit) {
        ObjectNode line = StateFile.object().put("id", id);
        StateFile.appendLine(file, line.put("ended", Instant.now().toString()).put("exit", exit));
    }

    public synchronized List<Entry> entries() {
        Map<Long, Entry> entries = new LinkedHashMap<>();
        for (ObjectNode line : StateFile.readLines(file)) {
            long id = line.path("id").asLong();
            Entry known = entries.get(id);
            if (line.has("command")) {
                String time = line.path("time").asText();
                entries.put(id, new Entry(time, line.path("command").asText(), null));
            } else if (known != null) {
                int exit = line.path("exit").asInt();
                entries.put(id, new Entry(known.time(), known.command(), exit));
            }
        }
        return List.copyOf(entries.values());
    }

    public synchronized void clear() {
        StateFile.clear(file);
    }
}
