package io.quiesce.web.export;

import io.quiesce.core.api.SupportBundle.BundledCommand;
import io.quiesce.core.api.SupportBundle.BundledStep;
import io.quiesce.core.basics.Json;
import io.quiesce.core.command.Output;
import io.quiesce.core.command.Sections;
import io.quiesce.core.database.SqlClient;
import io.quiesce.record.transcript.Origin;
import io.quiesce.web.evidence.Evidence;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Reads the record of a run and of all runs below it, unmasked. Each list of steps or commands holds only the newest
 * {@value #MAX_ROWS}, and long texts are truncated.
 */
@Component
final class BundleRows {

    private static final int MAX_ROWS = 2_000;
    private static final int MAX_OUTPUT = 1024 * 1024;
    private static final int MAX_TEXT = 64 * 1024;

    private final SqlClient database;
    private final Evidence evidence;

    BundleRows(JdbcClient jdbc, Evidence evidence) {
        this.database = new SqlClient(jdbc);
        this.evidence = evidence;
    }

    /** The run, its children, and theirs; the newest first on each level. */
    List<String> family(String runId) {
        List<String> all = new ArrayList<>();
        List<String> level = List.of(runId);
        while (!level.isEmpty()) {
            all.addAll(level);
            level = texts(
                    "select child_id from child_run where parent_id in (:ids) and child_id is not null order by started_at desc",
                    level);
        }
        return all;
    }

    /** The nodes that these clusters have ever had, and what the nodes called themselves. */
    List<String> hosts(Collection<String> clusters) {
        return texts("""
                select node from seen_node where cluster in (:ids)
                union select node from machine where cluster in (:ids)
                union select own_name from machine where cluster in (:ids)
                union select seen_name from machine where cluster in (:ids) and seen_name is not null
                order by 1""", clusters);
    }

    List<String> nodes(List<String> runs) {
        return texts("select distinct node from command where root_id in (:ids) order by 1", runs);
    }

    /** Returns the logins involved in these runs, including those of deleted accounts. */
    List<String> people(List<String> runs) {
        return texts(
                "select person from work where root_id in (:ids) union select person from decision where root_id in (:ids)",
                runs);
    }

    private List<String> texts(String sql, Collection<String> ids) {
        return database.sql(sql).param("ids", ids).list(String.class);
    }

    long count(String table, List<String> runs) {
        return database.sql("select count(*) from " + table + " where root_id in (:ids)")
                .param("ids", runs)
                .single(Long.class);
    }

    record WorkStep(String workId, BundledStep step) {}

    /** The newest first. */
    List<WorkStep> steps(List<String> runs) {
        String sql = """
                select root_id, step, state, problem, case when outcome like '%%"failure":{%%' then outcome end, id from work
                where root_id in (:ids) order by created_at desc fetch first %d rows only""".formatted(MAX_ROWS);
        return database.sql(sql)
                .param("ids", runs)
                .list((row, index) -> new WorkStep(
                        row.getString(6),
                        new BundledStep(
                                row.getString(1),
                                row.getString(2),
                                row.getString(3),
                                problem(row.getString(4), row.getString(5)))));
    }

    private static String problem(@Nullable String incident, @Nullable String outcome) {
        String failure = Optional.ofNullable(outcome)
                .flatMap(Json::parse)
                .map(json -> json.at("/failure/text").asText())
                .orElse("");
        return wholeLines(Objects.requireNonNullElse(incident, failure), MAX_TEXT);
    }

    /** The last time that each command ended in each way, by step and node; the newest first. */
    List<Long> distinctCommands(List<String> runs) {
        return numbers(
                "select max(no) from command where root_id in (:ids) group by root_id, step, node, line, outcome, exit_code",
                runs);
    }

    List<Long> newestCommands(List<String> runs) {
        return numbers("select no from command where root_id in (:ids)", runs);
    }

    private List<Long> numbers(String sql, List<String> runs) {
        return database.sql(sql + " order by 1 desc fetch first " + MAX_ROWS + " rows only")
                .param("ids", runs)
                .list(Long.class);
    }

    void forEachSource(List<String> runs, Consumer<CommandSource> action) {
        String sql = """
                select no, root_id, work_id, command_id, node, by_user, script_sha256,
                    case when script_sha256 is null then '' else line end as script_line
                from command where root_id in (:ids)""";
        database.sql(sql).param("ids", runs).forEachRow(row -> {
            String work = row.getString("work_id");
            action.accept(new CommandSource(
                    row.getLong("no"),
                    work,
                    label(row.getString("root_id"), work, row.getString("node"), row.getString("command_id")),
                    row.getBoolean("by_user"),
                    row.getString("script_sha256"),
                    row.getString("script_line")));
        });
    }

    BundledCommand command(long number) {
        CommandRow row = database.sql("""
                        select root_id, work_id, command_id, step, node, kind, line, sent_at, outcome, exit_code,
                            coalesce(detail, '') as detail, coalesce(o.bytes, 0) as bytes
                        from command c left join command_output o on o.command_no = c.no and o.stream = 'out'
                        where c.no = ?""", number).single(CommandRow.class);
        String out = wholeLines(evidence.output(row.rootId(), number, "out").orElse(""), MAX_OUTPUT);
        String err = wholeLines(evidence.output(row.rootId(), number, "err").orElse(""), MAX_TEXT);
        return new BundledCommand(
                number,
                row.rootId(),
                row.step(),
                row.node(),
                label(row.rootId(), row.workId(), row.node(), row.commandId()),
                row.kind(),
                wholeLines(Sections.probes(row.line()), MAX_TEXT),
                row.sentAt(),
                row.outcome(),
                row.exitCode(),
                row.detail(),
                out,
                err,
                new Output(out, row.bytes(), "").truncated());
    }

    /** Cuts between lines, because half a name would not be recognised. */
    private static String wholeLines(String text, int maxCharacters) {
        return text.length() <= maxCharacters
                ? text
                : text.substring(0, text.lastIndexOf('\n', maxCharacters) + 1) + "…";
    }

    private record CommandRow(
            String rootId,
            String workId,
            String commandId,
            String step,
            String node,
            String kind,
            String line,
            Instant sentAt,
            @Nullable String outcome,
            @Nullable Integer exitCode,
            String detail,
            long bytes) {}

    /** The id that the step gave the command; empty if the command continues that of another step. */
    private static String label(String rootId, String workId, String node, String commandId) {
        String prefix = new Origin(rootId, workId, "", "").jobId(node, "");
        return commandId.startsWith(prefix)
                ? commandId.substring(prefix.length()).replaceFirst("\\.\\d+$", "")
                : "";
    }
}
