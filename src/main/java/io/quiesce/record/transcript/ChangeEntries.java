package io.quiesce.record.transcript;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.ConnectionLost;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.TimedOut;
import io.quiesce.core.command.Output;
import io.quiesce.core.command.OutputListener;
import io.quiesce.core.command.Target;
import io.quiesce.core.database.SqlClient;
import io.quiesce.record.transcript.FollowedJob.Contact;
import io.quiesce.record.transcript.FollowedJob.State;
import io.quiesce.record.transcript.Reattachment.Cause;
import io.quiesce.remote.secrets.MaskedResults;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Keeps one entry for each change, however often it is polled. Thread-safe.
 *
 * <p>The end of a poll is no outcome. The entry stays open until the node reports the change's end, or nobody waits for
 * it any more: its step has ended, it was stopped, or its run is over. A retry opens it again.
 *
 * <p>Each method joins the caller's transaction, and locks the job's row before it writes.
 */
@Component
public final class ChangeEntries {

    private static final String SELECT = """
            select j.command_id, c.no, j.work_id, j.state, j.contact, c.sent_at, c.outcome, c.exit_code,
                coalesce(c.detail, '') as detail
            from followed_job j join command c on c.no = j.command_no where j.command_id = ?""";

    private final JdbcClient jdbc;
    private final SqlClient database;
    private final TransactionTemplate transaction;
    private final LiveOutput live;
    private final Clock clock;
    private final ApplicationEventPublisher events;

    public ChangeEntries(
            JdbcClient jdbc, PlatformTransactionManager transactions, Clock clock, ApplicationEventPublisher events) {
        this.jdbc = jdbc;
        this.database = new SqlClient(jdbc);
        this.transaction = new TransactionTemplate(transactions);
        this.live = new LiveOutput(jdbc);
        this.clock = clock;
        this.events = events;
    }

    /**
     * Whether the command's entry goes on when it is sent again. A request to shut down removes its own job directory,
     * so sending it again may start it again.
     */
    public static boolean isFollowed(Command command) {
        return command.kind() == Command.Kind.ACT || command.kind() == Command.Kind.LONG_ACT;
    }

    /** Whether the node has confirmed the start of this change, so that sending it can only poll it. */
    public boolean isLaunched(String commandId) {
        String sql = "select count(*) from followed_job where command_id = ? and state <> 'SENT'";
        return database.sql(sql, commandId).single(Long.class) > 0;
    }

    /** Whether this change was sent, and its node has not confirmed the start. */
    public boolean isUnconfirmed(String commandId) {
        String sql = "select count(*) from followed_job where command_id = ? and state = 'SENT'";
        return database.sql(sql, commandId).single(Long.class) > 0;
    }

    /** Whether a change of this work item may still be running. */
    public boolean hasRunning(String workId) {
        String sql = "select count(*) from followed_job where work_id = ? and state = 'RUNNING'";
        return database.sql(sql, workId).single(Long.class) > 0;
    }

    /**
     * One launch or poll.
     *
     * @param before the job as it was before this call; empty for the first
     */
    record Call(long no, Optional<FollowedJob> before) {}

    Call begin(Origin origin, String commandId, long number) {
        String sql = """
                insert into followed_job (command_id, command_no, root_id, work_id, state, contact)
                values (?, ?, ?, ?, 'SENT', 'PENDING')""";
        database.update(sql, commandId, number, origin.runId(), origin.workId());
        follow(origin, commandId);

        return new Call(number, Optional.empty());
    }

    /** Continues the entry of a change that was sent before; empty if it has none. */
    Optional<Call> resume(Origin origin, String commandId) {
        return lock(commandId).map(job -> {
            if (!job.workId().equals(origin.workId())) {
                note(job.no(), origin.workId(), Cause.retry);
                follow(origin, commandId);
            } else if (job.state() != State.ENDED
                    && (job.contact() == Contact.PENDING || hasLostItsEngine(commandId))) {
                note(job.no(), origin.workId(), Cause.engine);
                follow(origin, commandId);
            }
            if (!job.isOpen() && job.state() != State.ENDED) {
                database.update("update command set outcome = null, ended_at = null where no = ?", job.no());
                database.update("delete from command_output where command_no = ?", job.no());
            }
            String sql = "update followed_job set work_id = ?, contact = 'PENDING' where command_id = ?";
            database.update(sql, origin.workId(), commandId);
            return new Call(job.no(), Optional.of(job));
        });
    }

    private void follow(Origin origin, String commandId) {
        String engine = "select e.incarnation from work w join engine e on e.name = w.owner where w.id = ?";
        database.update(
                "update followed_job set followed_by = (%s) where command_id = ?".formatted(engine),
                origin.workId(),
                commandId);
    }

    /** Between two polls, no engine owns the step, so no takeover shows that one has stopped or died. */
    private boolean hasLostItsEngine(String commandId) {
        String sql = """
                select count(*) from followed_job where command_id = ? and followed_by is not null and not exists (
                    select 1 from engine where incarnation = followed_by
                    and heartbeat > (select max(heartbeat) from engine) - interval '20' second)""";
        return database.sql(sql, commandId).single(Long.class) > 0;
    }

    Command.Job jobOf(Call call, Command change) {
        boolean isLaunched = call.before().filter(FollowedJob::isLaunched).isPresent();
        return new Command.Job(
                isLaunched,
                Optional.of(new Listener(this, change.id(), call.no())),
                change.job().machine(),
                change.job().isPolled());
    }

    /** Equal for all polls of one entry. */
    private record Listener(ChangeEntries entries, String commandId, long no) implements OutputListener {

        @Override
        public boolean printed(Output out, Output err) {
            return entries.saveOutput(
                    commandId, no, MaskedResults.maskUnfinished(out), MaskedResults.maskUnfinished(err));
        }

        @Override
        public boolean wakeStep() {
            return entries.wakeStep(commandId);
        }
    }

    /** The event that the pause of a run's step should end, because one of its changes has a result. */
    public record ResultIsDue(String runId) {}

    private boolean wakeStep(String commandId) {
        record Waiter(String runId, String state) {}
        String sql = """
                select j.root_id as run_id, w.state from followed_job j join work w on w.id = j.work_id
                where j.command_id = ? and j.state <> 'ENDED'""";
        Optional<Waiter> waiter = database.sql(sql, commandId).optional(Waiter.class);
        waiter.filter(its -> its.state().equals("QUEUED"))
                .ifPresent(its -> events.publishEvent(new ResultIsDue(its.runId())));
        return waiter.filter(its -> its.state().equals("RUNNING")).isEmpty();
    }

    private boolean saveOutput(String commandId, long number, Output out, Output err) {
        return Boolean.TRUE.equals(transaction.execute(status -> {
            boolean isOpen = lock(commandId)
                    .filter(job -> job.no() == number && job.isOpen())
                    .isPresent();
            if (isOpen) {
                live.save(commandId, "out", out);
                live.save(commandId, "err", err);
            }
            return isOpen;
        }));
    }

    /**
     * Records what a launch or poll has found. Does nothing if the entry was closed for good in the meantime.
     *
     * @param isInterrupted whether Quiesce itself has ended the wait
     */
    void recordResult(Call call, Command command, CommandResult masked, boolean isInterrupted) {
        lock(command.id()).filter(job -> job.no() == call.no()).ifPresent(job -> {
            if (masked instanceof Exited exited) {
                answered(call, job, State.ENDED);
                recordExit(job, command, exited);
            } else if (masked instanceof ConnectionLost lost && lost.hasEnded()) {
                answered(call, job, State.ENDED);
                if (mayChange(job, command)) {
                    closeUnseen(job, "connection lost", lost.why());
                }
            } else if (masked instanceof NotStarted unsent && call.before().isEmpty()) {
                close(job, "not started", null, unsent.reason() + ": " + unsent.why());
                remove(job.commandId());
            } else if (!isInterrupted) {
                recordPoll(call, job, masked);
            }
        });
    }

    /** A long change answers with 0 while it runs. Any other exit code is final. */
    private static boolean mayChange(FollowedJob job, Command command) {
        return job.exitCode() == null || (job.exitCode() == 0 && command.kind() == Command.Kind.LONG_ACT);
    }

    private void recordExit(FollowedJob job, Command command, Exited exited) {
        if (mayChange(job, command)) {
            close(job, "exited", exited.code(), "");
            CommandOutputRows.replace(jdbc, job.no(), exited.out(), exited.err());
            live.remove(job.commandId());
        }
    }

    private void recordPoll(Call call, FollowedJob job, CommandResult result) {
        if (result instanceof TimedOut late && !late.isUnconfirmed()) {
            answered(call, job, job.state() == State.SENT ? State.RUNNING : job.state());
            saveDetail(job, "");
            return;
        }
        Contact contact = result instanceof TimedOut ? Contact.SILENT : Contact.LOST;
        database.update("update followed_job set contact = ? where command_id = ?", contact, job.commandId());
        if (result instanceof ConnectionLost lost) {
            saveDetail(job, lost.why());
        } else {
            saveDetail(job, result instanceof NotStarted unsent ? unsent.why() : "the node does not answer");
        }
    }

    private void answered(Call call, FollowedJob job, State state) {
        call.before()
                .filter(before -> before.contact() == Contact.LOST || before.contact() == Contact.SILENT)
                .filter(before -> before.isOpen() && before.workId().equals(job.workId()))
                .ifPresent(before -> note(job.no(), job.workId(), Cause.connection));
        String sql = "update followed_job set state = ?, contact = 'ANSWERED' where command_id = ?";
        database.update(sql, state, job.commandId());
    }

    private void saveDetail(FollowedJob job, String detail) {
        if (job.isOpen() && !job.detail().equals(detail)) {
            database.update("update command set detail = ? where no = ?", Transcript.cut(detail), job.no());
        }
    }

    /** Closes the entries for which a step has stopped waiting. Call it once the step has its final outcome. */
    public void closeOfStep(String workId) {
        String sql = "select command_id from followed_job where work_id = ? and state <> 'ENDED'";
        forEachJob(database.sql(sql, workId).list(String.class), this::giveUp);
    }

    private void giveUp(FollowedJob job) {
        if (!job.isOpen()) {
            return;
        }
        switch (job.contact()) {
            case ANSWERED -> closeUnseen(job, "timed out", "it was still running when its step stopped waiting");
            case SILENT -> closeUnseen(job, "timed out", job.detail());
            case LOST -> closeUnseen(job, "connection lost", job.detail());
            case PENDING -> closeUnseen(job, "connection lost", "the engine stopped before the node answered");
        }
    }

    /** Closes the entry of a change that is over because its node has rebooted, if its end was not seen. */
    public void closeAfterReboot(String commandId) {
        forEachJob(List.of(commandId), job -> {
            if (job.isOpen()) {
                closeUnseen(job, "connection lost", "the node rebooted before it reported the command's end");
            }
        });
    }

    /** Ends an entry whose id may start a new job from now on. */
    void forget(String commandId) {
        forEachJob(List.of(commandId), job -> {
            giveUp(job);
            remove(commandId);
        });
    }

    /** Ends the entries of the jobs that a stop has killed and removed from a node. */
    void closeStopped(String runId, Target target, String idPrefix) {
        String sql = """
                select j.command_id from followed_job j join command c on c.no = j.command_no
                where j.root_id = ? and c.cluster = ? and c.node = ?""";
        List<String> stopped = database.sql(sql, runId, target.cluster(), target.node()).list(String.class).stream()
                .filter(id -> id.startsWith(idPrefix))
                .toList();
        forEachJob(stopped, job -> {
            cancel(job);
            remove(job.commandId());
        });
    }

    /** Ends all entries of a run for good. A patch outlives its run; the clean-up kills any other change. */
    public void closeOfRun(String runId) {
        String isLeftRunning = "select count(*) from open_change where root_id = ? and name = ? and closed_at is null";
        forEachJob(
                database.sql("select command_id from followed_job where root_id = ?", runId)
                        .list(String.class),
                job -> {
                    if (job.isOpen()
                            && database.sql(isLeftRunning, runId, job.commandId())
                                            .single(Long.class)
                                    > 0) {
                        Transcript.end(database, job.no(), now(), "still running", null, "the run ended first");
                        keepOutputSoFar(job);
                    } else {
                        cancel(job);
                    }
                    remove(job.commandId());
                });
    }

    /** A cancelled change gets an outcome by which later steps know that its effect is unknown. */
    private void cancel(FollowedJob job) {
        if (job.isOpen()) {
            Transcript.end(database, job.no(), now(), "timed out", null, Transcript.CANCELLED);
            database.update("update command set cancelled = true where no = ?", job.no());
            keepOutputSoFar(job);
        }
    }

    private void closeUnseen(FollowedJob job, String outcome, String detail) {
        close(job, outcome, null, detail);
        keepOutputSoFar(job);
    }

    private void close(FollowedJob job, String outcome, @Nullable Integer exitCode, String detail) {
        Transcript.end(database, job.no(), now(), outcome, exitCode, detail);
        if (job.isOpen()) {
            events.publishEvent(new ChangeEnded(outcome, Duration.between(job.sentAt(), now())));
        }
    }

    private void keepOutputSoFar(FollowedJob job) {
        CommandOutputRows.replace(jdbc, job.no(), outputSoFar(job, "out"), outputSoFar(job, "err"));
    }

    private Output outputSoFar(FollowedJob job, String stream) {
        return live.find(job.no(), stream).map(LiveOutput.Lines::asOutput).orElse(Output.EMPTY);
    }

    private void note(long number, String workId, Cause cause) {
        String sql = "insert into reattachment (command_no, work_id, attached_at, cause) values (?, ?, ?, ?)";
        database.update(sql, number, workId, now(), cause);
    }

    private void remove(String commandId) {
        database.update("delete from followed_job where command_id = ?", commandId);
    }

    /** Locks in the order of the ids, so that two callers cannot block each other. */
    private void forEachJob(List<String> commandIds, Consumer<FollowedJob> action) {
        if (!commandIds.isEmpty()) {
            transaction.executeWithoutResult(
                    status -> commandIds.stream().sorted().forEach(id -> lock(id).ifPresent(action)));
        }
    }

    private Optional<FollowedJob> lock(String commandId) {
        return database.sql("select command_no from followed_job where command_id = ? for update", commandId)
                .optional(Long.class)
                .flatMap(any -> database.sql(SELECT, commandId).optional(FollowedJob.class));
    }

    private Instant now() {
        return Instant.now(clock);
    }
}
