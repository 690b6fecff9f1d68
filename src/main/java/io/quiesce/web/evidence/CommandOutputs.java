package io.quiesce.web.evidence;

import io.quiesce.core.database.SqlClient;
import io.quiesce.record.transcript.LiveOutput;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Reads what commands have printed: the latest lines of a running change, and otherwise the stored text. Thread-safe. */
final class CommandOutputs {

    /** Longer than any stored output. H2 rejects a length near the largest integer. */
    static final int ALL_CHARACTERS = 100_000_000;

    private final SqlClient database;
    private final LiveOutput live;

    CommandOutputs(JdbcClient jdbc) {
        this.database = new SqlClient(jdbc);
        this.live = new LiveOutput(jdbc);
    }

    /** @param stream {@code out} or {@code err} */
    record Key(long command, String stream) {}

    /** @param firstLine how many lines precede the text of a running change, as in {@link LiveOutput.Lines} */
    record Printed(int firstLine, ListedOutput output) {}

    /**
     * Returns the streams that are not empty.
     *
     * @param isRunning says for each command's number whether it is a change that still runs
     * @param characters how much of each stream to read
     */
    Map<Key, Printed> find(Map<Long, Boolean> isRunning, int characters) {
        Map<Key, Printed> found = new HashMap<>();
        List<Long> ended = new ArrayList<>();
        isRunning.forEach((command, runs) -> {
            if (runs) {
                addLive(new Key(command, "out"), characters, found);
                addLive(new Key(command, "err"), characters, found);
            } else {
                ended.add(command);
            }
        });
        if (!ended.isEmpty()) {
            addStored(ended, characters, found);
        }
        return found;
    }

    private void addLive(Key key, int characters, Map<Key, Printed> found) {
        live.find(key.command(), key.stream()).ifPresent(lines -> {
            boolean isCut = lines.firstLine() != 0 || lines.text().length() > characters;
            String text = ListedOutput.lastLines(lines.text(), characters);
            found.put(key, new Printed(lines.firstLine(), new ListedOutput(text, lines.bytes(), isCut, "", "")));
        });
    }

    private void addStored(List<Long> numbers, int characters, Map<Key, Printed> found) {
        String sql = """
                select command_no, stream, substring(text from 1 for %1$s) as beginning,
                    case when char_length(text) > %1$s
                        and exists (select 1 from command c where c.no = command_no and c.kind <> 'read')
                        then right(text, least(%1$s + 1, char_length(text) - %1$s)) else '' end as ending,
                    char_length(text) as kept, bytes, sha256, repeats
                from command_output
                where command_no in (:numbers)""".formatted(characters);
        database.sql(sql).param("numbers", numbers).forEachRow(row -> {
            // an exported file cannot fetch the lines that an output repeats
            boolean offersRepeated = characters < ALL_CHARACTERS && row.getObject("repeats") != null;
            found.put(
                    new Key(row.getLong("command_no"), row.getString("stream")),
                    new Printed(
                            0,
                            new ListedOutput(
                                    row.getString("beginning"),
                                    row.getLong("bytes"),
                                    row.getLong("kept") > characters || offersRepeated,
                                    row.getString("sha256"),
                                    ListedOutput.lastLines(row.getString("ending"), characters))));
        });
    }
}
