package io.quiesce.record.transcript;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.Target;
import io.quiesce.core.database.SqlClient;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionTemplate;

/** What one run has sent and measured. Each call goes to the database. Thread-safe. */
public final class RunTranscript {

    private final Transcript transcript;
    private final JdbcClient jdbc;
    private final SqlClient database;
    private final TransactionTemplate ownTransaction;
    private final Clock clock;
    private final String runId;

    RunTranscript(
            Transcript transcript,
            JdbcClient jdbc,
            SqlClient database,
            TransactionTemplate ownTransaction,
            Clock clock,
            String runId) {
        this.transcript = transcript;
        this.jdbc = jdbc;
        this.database = database;
        this.ownTransaction = ownTransaction;
        this.clock = clock;
        this.runId = runId;
    }

    /** Whether a change other than a download, including a BMC request, may have reached a node. */
    public boolean hasSentChange() {
        String sql = """
                select no from command c where root_id = ? and %s and kind <> 'stop' and not %s
                  and (outcome is null or outcome <> 'not started') limit 1""".formatted(Transcript.CHANGES, Transcript.DOWNLOADS);
        return database.sql(sql, runId).optional(Long.class).isPresent();
    }

    /** A command line that a step has sent, and the id of its task. */
    public record ChangeLine(String task, String line) {}

    /**
     * Returns the distinct command lines of the run's changes that may have reached a node. Covers only {@code Kind.ACT}:
     * not long changes, downloads, changes that take the node down, or BMC requests.
     */
    public Set<ChangeLine> findChangeLines() {
        String sql = """
                select distinct step as task, line from command c
                where root_id = ? and kind = 'act' and (outcome is null or outcome <> 'not started') and not %s""".formatted(Transcript.DOWNLOADS);
        return database.sql(sql, runId).set(ChangeLine.class);
    }

    /** Adds a measurement to a drain of the run. */
    public void recordSample(String drain, Sample sample) {
        String sql = """
                insert into sample (root_id, drain, taken_at, remaining, total, unit, rest, sentence)
                values (?, ?, ?, ?, ?, ?, ?, ?)""";
        ownTransaction.executeWithoutResult(status -> transcript.write(() -> database.update(
                sql,
                runId,
                drain,
                sample.at(),
                sample.left(),
                sample.total(),
                sample.unit(),
                sample.rest(),
                sample.sentence())));
    }

    /** Replaces a list in the process instance of this work item; see {@link ObjectLists}. */
    public void recordList(String workId, String name, List<ListedObject> objects) {
        ownTransaction.executeWithoutResult(status ->
                transcript.write(() -> new ObjectLists(jdbc).replace(workId, name, objects, clock.instant())));
    }

    /** The measurements of a drain, oldest first; empty before the first one. */
    public List<Sample> samples(String drain) {
        String sql = """
                select taken_at as at, remaining as "left", total, unit, rest, sentence from sample
                where root_id = ? and drain = ? order by no""";
        return database.sql(sql, runId, drain).list(Sample.class);
    }

    /** The last answers of the run for a report, the latest first. Steps read {@link Decisions} instead. */
    public List<RecordedDecision> lastDecisions(int limit) {
        String sql = """
                select decided_at as at, task, person, choice, comment_text as comment from decision
                where root_id = ? order by no desc limit %s""".formatted(limit);
        return database.sql(sql, runId).list(RecordedDecision.class);
    }

    /** An irreversible request that the run has sent to a node. */
    public record PointOfNoReturn(String node, Instant since) {}

    /** Records that the run is about to send an irreversible request to a node. */
    public void recordPointOfNoReturn(String node) {
        transcript.write(() -> {
            clearPointOfNoReturn();
            database.update(
                    "insert into point_of_no_return (root_id, node, since) values (?, ?, ?)",
                    runId,
                    node,
                    clock.instant());
        });
    }

    /** Clears the point of no return, because the node did not accept the request. */
    public void clearPointOfNoReturn() {
        transcript.write(() -> database.update("delete from point_of_no_return where root_id = ?", runId));
    }

    /** Returns empty if the run has sent no irreversible request. */
    public Optional<PointOfNoReturn> pointOfNoReturn() {
        String sql = "select node, since from point_of_no_return where root_id = ?";
        return database.sql(sql, runId).optional(PointOfNoReturn.class);
    }

    /** Returns the nodes that have accepted a power-off request of this work item. */
    public Set<String> acceptedPowerOffs(String workId) {
        String sql = "select node from command where work_id = ? and kind = 'last_act' and exit_code = 0";
        return database.sql(sql, workId).set(String.class);
    }

    /** Maps each node to the time of the run's latest power-off request. Ignores unsent and refused requests. */
    public Map<String, Instant> powerOffRequests() {
        String sql = """
                select node, max(sent_at) as latest from command
                where root_id = ? and kind = 'last_act'
                  and (outcome is null or outcome <> 'not started')
                  and (exit_code is null or exit_code = 0) group by node""";
        return new TreeMap<>(database.sql(sql, runId).toMap(String.class, Instant.class));
    }

    /**
     * Returns when a step sent its latest change. A repeated change counts from the first time it was sent.
     *
     * @param since changes sent before this time are ignored
     */
    public Optional<Instant> lastRequest(String step, Instant since) {
        String sql = """
                select max(first) from (
                    select min(case when c.sent_at >= :since then c.sent_at else r.attached_at end) as first from command c
                    left join reattachment r on r.command_no = c.no and r.attached_at >= :since
                    where c.root_id = :root and c.step = :step and c.kind = 'act'
                      and (c.outcome is null or c.outcome <> 'not started') group by c.command_id) as acts""";
        return database.sql(sql)
                .param("root", runId)
                .param("step", step)
                .param("since", since)
                .optional(Instant.class);
    }

    /** The nodes whose last command of this step was a change that succeeded. */
    public Set<String> findLastChanged(String step) {
        String sql = """
                select node from command where kind = 'act' and exit_code = 0
                  and no in (select max(no) from command where root_id = ? and step = ? group by node)""";
        return database.sql(sql, runId, step).set(String.class);
    }

    /** The nodes to which the run has sent anything, each once. */
    public List<Target> targets() {
        String sql = "select distinct cluster, node from command where root_id = ? order by cluster, node";
        return database.sql(sql, runId).list(Target.class);
    }

    /**
     * Returns the nodes where a job of this run may still be running. The job's end is unknown, and no later stop
     * reported zero processes. Covers only {@code Kind.ACT}, so the running long change does not count.
     */
    public Set<Target> findNodesWithOpenJobs() {
        return Set.copyOf(database.sql("""
                        select distinct cluster, node from command c
                        where root_id = :root and kind = 'act' and %s
                          and not exists (
                            select 1 from command s join command_output o on o.command_no = s.no
                            where s.root_id = c.root_id and s.cluster = c.cluster and s.node = c.node and s.no > c.no
                              and s.stop_prefix in (c.command_id, :allOfRun)
                              and s.outcome = 'exited' and s.exit_code = 0 and o.stream = 'out' and o.text = :none)""".formatted(Transcript.END_UNKNOWN))
                .param("root", runId)
                .param("allOfRun", Origin.runPrefix(runId))
                .param("none", Transcript.NOTHING_LEFT + "\n")
                .list(Target.class));
    }

    /** Whether the run has sent this very change before, under the same full id. */
    public boolean hasSent(Target target, Command change) {
        String sql = "select count(*) from command where command_id = ? and root_id = ? and node = ? and line = ?";
        return database.sql(sql, change.id(), runId, target.node(), change.line())
                        .single(Long.class)
                > 0;
    }
}
