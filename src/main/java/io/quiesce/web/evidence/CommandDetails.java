package io.quiesce.web.evidence;

import io.quiesce.core.database.SqlClient;
import io.quiesce.core.database.SqlTimes;
import io.quiesce.record.transcript.LiveOutput;
import io.quiesce.record.transcript.Reattachment;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Adds their output and their reattachments to listed commands. Thread-safe. */
final class CommandDetails {

    /** Longer than any stored output. H2 rejects a length near the largest integer. */
    static final int ALL_CHARACTERS = 100_000_000;

    private final SqlClient database;
    private final LiveOutput live;

    CommandDetails(JdbcClient jdbc) {
        this.database = new SqlClient(jdbc);
        this.live = new LiveOutput(jdbc);
    }

    /** @param characters how much of each stream to add */
    List<ListedCommand> addTo(List<ListedCommand> sent, int characters) {
        if (sent.isEmpty()) {
            return List.of();
        }
        Map<String, ListedOutput> outputs =
                outputs(sent.stream().map(ListedCommand::no).toList(), characters);
        Map<Long, List<Reattachment>> reattachments = reattachments(sent.stream()
                .filter(ListedCommand::change)
                .map(ListedCommand::no)
                .toList());
        return sent.stream()
                .map(bare -> bare.withDetails(
                        output(bare, "out", outputs, characters),
                        output(bare, "err", outputs, characters),
                        reattachments.getOrDefault(bare.no(), List.of())))
                .toList();
    }

    private @Nullable ListedOutput output(
            ListedCommand command, String stream, Map<String, ListedOutput> stored, int characters) {
        if (!command.isRunningChange()) {
            return stored.get(command.no() + " " + stream);
        }
        return live.find(command.no(), stream)
                .map(lines -> new ListedOutput(
                        ListedOutput.lastLines(lines.text(), characters),
                        lines.bytes(),
                        lines.firstLine() != 0 || lines.text().length() > characters,
                        "",
                        ""))
                .orElse(null);
    }

    private Map<String, ListedOutput> outputs(List<Long> numbers, int characters) {
        Map<String, ListedOutput> outputs = new HashMap<>();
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
            outputs.put(
                    row.getLong("command_no") + " " + row.getString("stream"),
                    new ListedOutput(
                            row.getString("beginning"),
                            row.getLong("bytes"),
                            row.getLong("kept") > characters || offersRepeated,
                            row.getString("sha256"),
                            ListedOutput.lastLines(row.getString("ending"), characters)));
        });
        return outputs;
    }

    private Map<Long, List<Reattachment>> reattachments(List<Long> changes) {
        Map<Long, List<Reattachment>> found = new HashMap<>();
        if (!changes.isEmpty()) {
            database.sql(
                            "select command_no, attached_at, cause from reattachment where command_no in (:numbers) order by no")
                    .param("numbers", changes)
                    .forEachRow(row -> found.computeIfAbsent(row.getLong("command_no"), any -> new ArrayList<>())
                            .add(new Reattachment(
                                    SqlTimes.read(row, "attached_at"),
                                    Reattachment.Cause.valueOf(row.getString("cause")))));
        }
        return found;
    }
}
