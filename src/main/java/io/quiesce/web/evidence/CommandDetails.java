package io.quiesce.web.evidence;

import io.quiesce.core.database.SqlClient;
import io.quiesce.core.database.SqlTimes;
import io.quiesce.record.transcript.Reattachment;
import io.quiesce.web.evidence.CommandOutputs.Key;
import io.quiesce.web.evidence.CommandOutputs.Printed;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Adds their output and their reattachments to listed commands. Thread-safe. */
final class CommandDetails {

    private final SqlClient database;
    private final CommandOutputs outputs;

    CommandDetails(JdbcClient jdbc) {
        this.database = new SqlClient(jdbc);
        this.outputs = new CommandOutputs(jdbc);
    }

    /** @param characters how much of each stream to add */
    List<ListedCommand> addTo(List<ListedCommand> sent, int characters) {
        Map<Key, Printed> printed = outputs.find(
                sent.stream()
                        .collect(Collectors.toMap(
                                ListedCommand::no, ListedCommand::isRunningChange, (first, _) -> first)),
                characters);
        Map<Long, List<Reattachment>> reattachments = reattachments(sent.stream()
                .filter(ListedCommand::change)
                .map(ListedCommand::no)
                .toList());
        return sent.stream()
                .map(bare -> bare.withDetails(
                        output(bare, "out", printed),
                        output(bare, "err", printed),
                        reattachments.getOrDefault(bare.no(), List.of())))
                .toList();
    }

    private static @Nullable ListedOutput output(ListedCommand command, String stream, Map<Key, Printed> printed) {
        Printed found = printed.get(new Key(command.no(), stream));
        return found == null ? null : found.output();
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
