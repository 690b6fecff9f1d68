package io.quiesce.record.transcript;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.Output;
import io.quiesce.core.command.Target;
import io.quiesce.record.transcript.LastOutputCache.FullOutput;
import io.quiesce.record.transcript.LastOutputCache.ReadKey;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Stores what one command has printed, in the caller's transaction. */
final class CommandOutputRows {

    private static final int MAX_FLOOD = 64 * 1024;

    private final JdbcClient jdbc;
    private final LastOutputCache answers;
    private final ReadKey key;
    private final boolean isReadOnly;
    private final long number;
    private @Nullable FullOutput toRemember;

    CommandOutputRows(
            JdbcClient jdbc, LastOutputCache answers, String runId, Target target, Command command, long number) {
        this.jdbc = jdbc;
        this.answers = answers;
        this.key = new ReadKey(runId, target.cluster(), target.node(), command.line(), command.input());
        this.isReadOnly = command.kind() == Command.Kind.READ;
        this.number = number;
    }

    /** Stores the output of a change in place of what it had printed before. */
    static void replace(JdbcClient jdbc, long number, Output out, Output err) {
        jdbc.sql("delete from command_output where command_no = ?")
                .param(number)
                .update();
        Map.of("out", out, "err", err).forEach((stream, output) -> {
            if (output.bytes() > 0) {
                insert(jdbc, number, stream, Transcript.storable(withoutFlood(output)), output, null);
            }
        });
        if (out.bytes() + err.bytes() > 0) {
            CommandWords.queue(jdbc, number);
        }
    }

    void save(Output out, Output err) {
        if (out.bytes() > 0) {
            saveStandardOutput(out);
        }
        if (err.bytes() > 0) {
            insert(jdbc, number, "err", Transcript.storable(withoutFlood(err)), err, null);
        }
        if (out.bytes() + err.bytes() > 0) {
            CommandWords.queue(jdbc, number);
        }
    }

    /**
     * If a read-only command mostly repeats an earlier output, stores only the differences. The output of a change is
     * never shortened this way.
     */
    private void saveStandardOutput(Output out) {
        String text = Transcript.storable(withoutFlood(out));
        if (isReadOnly && !out.truncated()) {
            FullOutput earlier = answers.find(key).orElse(null);
            if (earlier != null) {
                Optional<String> shortened = OutputDelta.shortened(text, earlier.text(), earlier.command());
                if (shortened.isPresent()) {
                    insert(jdbc, number, "out", shortened.get(), out, earlier.command());
                    return;
                }
            }
            toRemember = new FullOutput(number, text);
        }
        insert(jdbc, number, "out", text, out, null);
    }

    /** Caches the output so that later outputs can refer to it. Call it only after the commit. */
    void remember() {
        if (toRemember != null) {
            answers.save(key, toRemember);
        }
    }

    private static void insert(
            JdbcClient jdbc, long number, String stream, String text, Output output, @Nullable Long repeats) {
        String sql = """
                insert into command_output (command_no, stream, text, bytes, sha256, repeats)
                values (?, ?, ?, ?, ?, ?)""";
        jdbc.sql(sql)
                .params(number, stream, text, output.bytes(), output.sha256())
                .param(repeats)
                .update();
    }

    /**
     * Returns the text to store. A truncated output is unusable, and the next poll may be just as large. So only its
     * beginning is stored, followed by a line that marks the cut, and by its end if that is known.
     */
    private static String withoutFlood(Output output) {
        if (!output.truncated()) {
            return output.text();
        }
        String beginning = output.text().substring(0, Math.min(output.text().length(), MAX_FLOOD));
        return beginning + "\n… cut here: " + (output.sha256().isEmpty() ? "at least " : "") + output.bytes()
                + " bytes were printed" + (output.end().isEmpty() ? "" : "\n" + output.end());
    }
}
