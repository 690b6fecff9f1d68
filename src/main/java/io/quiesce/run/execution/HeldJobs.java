package io.quiesce.run.execution;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.ConnectionLost;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Output;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.core.database.SqlClient;
import io.quiesce.core.database.SqlClient.BoundStatement;
import io.quiesce.record.transcript.ChangeEntries;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.run.step.Run;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.apache.commons.codec.digest.DigestUtils;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Lets a step wait for a change that an earlier try left running, instead of starting a second copy. Thread-safe.
 *
 * <p>Each try of a step is a {@link WorkItem} with command ids of its own, and its job directories are removed when it
 * ends. A change that is sent through this class is held while its end is unknown: its directory stays on the node
 * until a later try has collected the result, or the run is over.
 *
 * <p>The caller names a change by a {@code job}: any text that is the same in every try, such as the line as written.
 */
@Component
public final class HeldJobs {

    private final SqlClient database;
    private final Transcript transcript;
    private final ChangeEntries entries;

    public HeldJobs(JdbcClient jdbc, Transcript transcript, ChangeEntries entries) {
        this.entries = entries;
        this.database = new SqlClient(jdbc);
        this.transcript = transcript;
    }

    /** Starts or polls a change of this work item. Call {@link #awaitEarlier} first. */
    public CommandResult run(Run run, Target target, String job, Command change) {
        CommandResult result = run.runner().run(target, change);
        String sql = """
                update command set job = :job, held = :held
                where (job is null or held <> :held) and (outcome is null or outcome <> 'not started')
                  and root_id = :root and command_id = :id and kind = 'act'""";
        transcript.write(() -> statement(sql, run, target, job)
                .param("held", !hasEnded(result))
                .param("id", run.jobId(target, change))
                .update());
        return result;
    }

    /**
     * Returns a runner that holds each change, for a step that may send one again while an earlier copy runs. A change
     * that hangs is then named at the end of the run, and keeps its node from going down.
     */
    public CommandRunner runner(Run run) {
        return run.runner()
                .sendingThrough((target, command) -> command.kind().isChange()
                        ? run(run, target, command.id(), command)
                        : run.runner().run(target, command));
    }

    /**
     * Waits for the copy that an earlier try left on the node. Never starts one: a change whose launch did not reach
     * the node must pass its checks again. Once the copy has ended, each call of this work item returns the same
     * result.
     *
     * @param change what this try would send; the copy is awaited in the same way
     * @return the copy's result, which is never {@link NotStarted}; empty if there is no such copy
     */
    public Optional<CommandResult> awaitEarlier(Run run, Target target, String job, Command change) {
        return earlierCopy(run, target, job, change.deadline())
                .map(copy -> copy.withJob(change.job()))
                .flatMap(copy -> follow(run, target, job, copy))
                .map(result -> result instanceof NotStarted silent
                        ? new ConnectionLost(silent.why(), Output.EMPTY, Output.EMPTY)
                        : result);
    }

    private Optional<CommandResult> follow(Run run, Target target, String job, Command copy) {
        CommandResult arrival = run.runner().run(target, copy.arrivalProbe());
        if (arrival instanceof Exited answer && answer.ok()) {
            return Optional.of(run(run, target, job, copy.inHostLocale()));
        }
        if (arrival instanceof Exited answer
                && answer.code() == 1
                && answer.err().text().isBlank()) {
            transcript.write(() -> database.update(
                    "update command set held = false where root_id = ? and node = ? and command_id = ?",
                    run.id(),
                    target.node(),
                    copy.id()));
            return Optional.empty();
        }
        return Optional.of(new ConnectionLost(Reading.endingText(arrival), Output.EMPTY, Output.EMPTY));
    }

    void release(Run run, Target target, String job) {
        String ofJob = " where root_id = :root and node = :node and job = :job";
        transcript.write(() -> {
            statement("select command_id from command" + ofJob, run, target, job)
                    .set(String.class)
                    .forEach(entries::closeAfterReboot);
            statement("update command set held = false" + ofJob, run, target, job)
                    .update();
        });
    }

    /** Whether the copy that {@link #awaitEarlier} follows has this line. The values in a job's line can change. */
    public boolean earlierHasLine(Run run, Target target, String job, String line) {
        return earlierCopy(run, target, job, Duration.ofSeconds(1))
                .filter(copy -> copy.line().equals(line))
                .isPresent();
    }

    /** A change that was sent, and is not known to have ended. */
    public record UnfinishedJob(String node, String id, String line, Instant sentAt) {}

    /** Returns the changes of a run that may still run, because they were neither collected nor stopped. */
    public List<UnfinishedJob> findUnfinished(String runId) {
        String sql = """
                select node, command_id as id, line, min(sent_at) as sent_at from command
                where root_id = ? and held = true and kept = true group by node, command_id, line""";
        return database.sql(sql, runId).list(UnfinishedJob.class);
    }

    /** Whether the change is known to run no longer, with or without an exit code. */
    public static boolean hasEnded(CommandResult result) {
        return result instanceof Exited || (result instanceof ConnectionLost lost && lost.hasEnded());
    }

    private Optional<Command> earlierCopy(Run run, Target target, String job, Duration deadline) {
        String sql = """
                select c.command_id, c.line, coalesce(c.name, 'Wait for an earlier change') as name from command c
                where c.root_id = :root and c.node = :node and c.job = :job and c.kept = true
                  and c.work_id <> :work
                  and not exists (select 1 from work w where w.id = c.work_id and w.state in ('QUEUED', 'RUNNING'))
                  and (c.held = true
                    or exists (select 1 from command o left join reattachment r on r.command_no = o.no
                        where o.command_id = c.command_id and (o.work_id = :work or r.work_id = :work)))
                order by c.no desc limit 1""";
        return statement(sql, run, target, job)
                .optional((row, index) -> Command.change(row.getString("command_id"), row.getString("line"), deadline)
                        .describedAs(row.getString("name")));
    }

    private BoundStatement statement(String sql, Run run, Target target, String job) {
        return database.sql(sql)
                .param("root", run.id())
                .param("work", run.workId())
                .param("node", target.node())
                .param("job", DigestUtils.sha256Hex(job));
    }
}
