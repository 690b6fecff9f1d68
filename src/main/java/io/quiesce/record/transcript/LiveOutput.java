package io.quiesce.record.transcript;

import io.quiesce.core.command.Output;
import io.quiesce.core.database.SqlClient;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Keeps the latest lines of running changes, so that every engine can show them. Thread-safe.
 *
 * <p>Only whole lines are stored, so a secret that arrives in two reads is masked as one. Lines are numbered, and masking
 * keeps line breaks. An engine that takes over can therefore read from the start, and adds only what is missing.
 */
@Component
public final class LiveOutput {

    /** The number of a line that cannot be counted, because the output is past its limit. */
    public static final int UNCOUNTED = -1;

    private static final int WINDOW_CHARACTERS = 64 * 1024;

    private final SqlClient database;

    public LiveOutput(JdbcClient jdbc) {
        this.database = new SqlClient(jdbc);
    }

    /**
     * Consecutive whole lines of one stream.
     *
     * @param firstLine how many lines precede them, or {@link #UNCOUNTED}
     * @param bytes the length of the whole stream so far
     */
    public record Lines(int firstLine, String text, long bytes) {

        /** The text as the record keeps it if the change's end is never seen. */
        Output asOutput() {
            return firstLine == 0
                    ? new Output(text, Output.of(text).bytes(), "")
                    : new Output("", bytes, "", true, text);
        }
    }

    /** Returns empty if the change has not printed a whole line yet, or has ended. */
    public Optional<Lines> find(long command, String stream) {
        String sql = """
                select o.first_line, o.text, o.bytes from followed_job j join live_output o on o.command_id = j.command_id
                where j.command_no = ? and o.stream = ? order by o.first_line""";
        List<Lines> parts = database.sql(sql, command, stream).list(Lines.class);
        return parts.stream()
                .findFirst()
                .map(first -> new Lines(
                        first.firstLine(),
                        parts.stream().map(Lines::text).collect(Collectors.joining()),
                        parts.getLast().bytes()));
    }

    /**
     * Stores what is new. The caller must have locked the job's row.
     *
     * @param masked all that the stream has had so far
     */
    void save(String commandId, String stream, Output masked) {
        if (masked.truncated()) {
            dropBefore(commandId, stream, Integer.MAX_VALUE);
            insert(commandId, stream, new Lines(UNCOUNTED, wholeLines(masked.end()), masked.bytes()), UNCOUNTED);
            return;
        }
        String text = wholeLines(masked.text());
        int lines = countLines(text, text.length());
        int firstKept =
                text.length() <= WINDOW_CHARACTERS ? 0 : countLines(text, text.length() - WINDOW_CHARACTERS) + 1;
        int stored = database.sql(
                        "select coalesce(max(next_line), 0) from live_output where command_id = ? and stream = ?",
                        commandId,
                        stream)
                .single(Integer.class);
        int first = Math.max(stored, firstKept);
        if (stored != UNCOUNTED && first < lines) {
            dropBefore(commandId, stream, firstKept);
            insert(
                    commandId,
                    stream,
                    new Lines(first, text.substring(startOfLine(text, first)), masked.bytes()),
                    lines);
        }
    }

    void remove(String commandId) {
        database.update("delete from live_output where command_id = ?", commandId);
    }

    private void dropBefore(String commandId, String stream, int line) {
        String sql = "delete from live_output where command_id = ? and stream = ? and next_line <= ?";
        database.update(sql, commandId, stream, line);
    }

    private void insert(String commandId, String stream, Lines lines, int nextLine) {
        String sql =
                "insert into live_output (command_id, stream, first_line, next_line, bytes, text) values (?, ?, ?, ?, ?, ?)";
        database.update(
                sql, commandId, stream, lines.firstLine(), nextLine, lines.bytes(), Transcript.storable(lines.text()));
    }

    private static String wholeLines(String text) {
        return text.substring(0, text.lastIndexOf('\n') + 1);
    }

    private static int countLines(String text, int before) {
        return (int) text.chars().limit(before).filter(one -> one == '\n').count();
    }

    private static int startOfLine(String text, int line) {
        int start = 0;
        for (int passed = 0; passed < line; passed++) {
            start = text.indexOf('\n', start) + 1;
        }
        return start;
    }
}
