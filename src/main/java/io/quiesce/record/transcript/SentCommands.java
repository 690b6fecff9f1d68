package io.quiesce.record.transcript;

import io.quiesce.core.database.SqlClient;
import io.quiesce.core.database.SqlTimes;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Reads back what a run sent to its nodes, for a report about it. Thread-safe. */
@Component
public final class SentCommands {

    /** How much of an output is read. Reports shorten it further, to its beginning and end. */
    private static final int KEPT_CHARACTERS = 16_000;

    private static final String SELECT = """
            select c.no, c.node, c.line, c.sent_at, c.outcome, c.exit_code, coalesce(c.detail, '') as detail,
                case when o.repeats is null then coalesce(substring(o.text from 1 for %1$s), '') else o.text end as printed,
                b.text as repeated, coalesce(substring(e.text from 1 for %1$s), '') as complained
            from command c
            left join command_output o on o.command_no = c.no and o.stream = 'out'
            left join command_output b on b.command_no = o.repeats and b.stream = 'out'
            left join command_output e on e.command_no = c.no and e.stream = 'err'
            where c.root_id = :root and c.step = :step and c.node in (:nodes)""".formatted(KEPT_CHARACTERS);

    private static final String LAST_WORK = Transcript.OF_WORK.replace(
            ":work",
            "(select w.work_id from command w where w.root_id = :root and w.step = :step order by w.no desc limit 1)");

    private final SqlClient database;

    SentCommands(JdbcClient jdbc) {
        this.database = new SqlClient(jdbc);
    }

    /**
     * One command.
     *
     * @param no its place among all commands
     * @param ended how it ended, in words
     * @param printed the beginning of what it printed, standard error after standard output
     */
    public record Sent(long no, Instant at, String node, String line, String ended, String printed) {}

    /** Returns the commands of a step's latest work item, the latest first. */
    public List<Sent> findInLastWork(String runId, String step, Collection<String> nodes, int limit) {
        return commands(runId, step, nodes, LAST_WORK, limit);
    }

    /**
     * Returns the changes from all executions of a step, the latest first. Covers only {@code Kind.ACT}: not long
     * changes, changes that take the node down, or BMC requests.
     */
    public List<Sent> findChanges(String runId, String step, Collection<String> nodes, int limit) {
        return commands(runId, step, nodes, "c.kind = 'act'", limit);
    }

    /**
     * Whether a change of the run may have reached any of these nodes. Changes that take the node down
     * ({@code Kind.LAST_ACT}), downloads and BMC requests do not count.
     *
     * @param nodes at least one
     */
    public boolean hasChanged(String runId, Collection<String> nodes) {
        String sql = """
                select no from command c where root_id = :root and node in (:nodes) and kind in ('act', 'long_act')
                and (outcome is null or outcome <> 'not started') and not %s limit 1""".formatted(Transcript.DOWNLOADS);
        return database.sql(sql)
                .param("root", runId)
                .param("nodes", List.copyOf(nodes))
                .optional(Long.class)
                .isPresent();
    }

    /** Whether one of these runs has sent a change, or has got a decision, after this time. */
    public boolean hasChangeOrDecision(Collection<String> runIds, Instant since) {
        String sql = """
                select (select count(*) from command c
                        where root_id in (:runs) and sent_at > :since and kind <> 'stop' and %s)
                    + (select count(*) from decision where root_id in (:runs) and decided_at > :since)""".formatted(Transcript.CHANGES);
        return database.sql(sql).param("runs", runIds).param("since", since).single(Long.class) > 0;
    }

    /** Whether the run has downloaded a patch on this node. */
    public boolean hasDownloaded(String runId, String node) {
        String sql = "select count(*) from command c where root_id = ? and node = ? and exit_code = 0 and "
                + Transcript.DOWNLOADS;
        return database.sql(sql, runId, node).single(Long.class) > 0;
    }

    /** Whether another work item of the run has sent a change with this short id to the node. */
    public boolean wasSentEarlier(Origin origin, String node, String id) {
        String sql = """
                select count(*) from command where root_id = ? and node = ? and work_id <> ? and command_id like ?
                and (outcome is null or outcome <> 'not started')""";
        return database.sql(sql, origin.runId(), node, origin.workId(), "%." + id)
                        .single(Long.class)
                > 0;
    }

    private List<Sent> commands(String runId, String step, Collection<String> nodes, String condition, int limit) {
        return nodes.isEmpty()
                ? List.of()
                : database.sql("%s and %s order by c.no desc limit %s".formatted(SELECT, condition, limit))
                        .param("root", runId)
                        .param("step", step)
                        .param("nodes", List.copyOf(nodes))
                        .list(SentCommands::command);
    }

    private static Sent command(ResultSet row, int index) throws SQLException {
        String printed = Stream.of(standardOutput(row), row.getString("complained"))
                .filter(text -> !text.isBlank())
                .map(String::stripTrailing)
                .collect(Collectors.joining("\n"));
        return new Sent(
                row.getLong("no"),
                SqlTimes.read(row, "sent_at"),
                row.getString("node"),
                row.getString("line"),
                ending(row),
                printed);
    }

    private static String standardOutput(ResultSet row) throws SQLException {
        String text = row.getString("printed");
        String repeated = row.getString("repeated");
        String whole = repeated == null ? text : OutputDelta.restore(text, repeated);
        return whole.substring(0, Math.min(whole.length(), KEPT_CHARACTERS));
    }

    private static String ending(ResultSet row) throws SQLException {
        String outcome = row.getString("outcome");
        if (outcome == null) {
            return "result unknown";
        }
        return outcome.equals("exited")
                ? "exit code " + row.getInt("exit_code")
                : outcome + ", " + row.getString("detail");
    }
}
