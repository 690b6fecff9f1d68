package io.quiesce.run.execution;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.ConnectionLost;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Output;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.core.database.SqlClient;
import io.quiesce.core.database.SqlTimes;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.run.step.Run;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Follows changes to their end, for steps that decide by a probe. A probe may look right while the change still works:
 * a service counts as stopped once its stop has begun. So such a step asks {@link #pollLatest} before it trusts its probe.
 * Thread-safe.
 */
@Component
public final class SentChanges {

    private static final String SENT_BY_WORK = """
            select no, command_id, sent_at, exit_code, answered, own from (
                select c.no, c.command_id, c.exit_code, c.outcome,
                    coalesce((select min(r.attached_at) from reattachment r
                        where r.command_no = c.no and r.work_id = :work and c.work_id <> :work), c.sent_at) as sent_at,
                    coalesce((select j.state <> 'SENT' from followed_job j where j.command_no = c.no),
                        c.outcome in ('exited', 'timed out'), false) as answered,
                    not exists (select 1 from command o
                        where o.root_id = c.root_id and o.command_id = c.command_id and o.work_id <> :work) as own
                from command c
                where c.root_id = :root and c.node = :node and c.kind = 'act' and c.command_id like :id and %s) as sent
            where not own or outcome is null or outcome <> 'not started'
            order by no""".formatted(Transcript.OF_WORK);

    private final HeldJobs held;
    private final SqlClient database;
    private final Clock clock;

    public SentChanges(HeldJobs held, JdbcClient jdbc, Clock clock) {
        this.held = held;
        this.database = new SqlClient(jdbc);
        this.clock = clock;
    }

    /**
     * A transcript line in which this try (one {@code workId}) started or polled a copy of the change.
     */
    private record Recorded(
            long number,
            String commandId,
            boolean isOwn,
            Instant sentAt,
            boolean wasAnswered,
            @Nullable Integer exitCode) {

        boolean succeeded() {
            return exitCode != null && exitCode == 0;
        }
    }

    /**
     * Polls the copy that this try has sent, or else the one whose end an earlier try did not see. Empty if neither
     * exists. Starts the change if this try's launch never reached the node; {@link #pollLatestDelivered} does not.
     */
    public Optional<SentChange> pollLatest(Run run, Target target, Command change) {
        List<Recorded> recorded = recorded(run, target, change.id());
        List<Recorded> own = recorded.stream().filter(Recorded::isOwn).toList();
        if (!own.isEmpty()) {
            CommandResult result = own.stream().anyMatch(Recorded::succeeded)
                    ? new Exited(0, Output.EMPTY, Output.EMPTY)
                    : send(run, target, change);
            return Optional.of(new SentChange(result, true, since(own.get(0).sentAt())));
        }
        Instant firstPoll = recorded.stream().map(Recorded::sentAt).findFirst().orElse(Instant.now(clock));
        return held.awaitEarlier(run, target, change.id(), change)
                .map(result -> new SentChange(result, false, since(firstPoll)));
    }

    /**
     * Like {@link #pollLatest}, but never starts the change. If this try's launch was lost on its way, the result is empty,
     * so that the step repeats its checks before it sends again.
     */
    public Optional<SentChange> pollLatestDelivered(Run run, Target target, Command change) {
        List<Recorded> own = own(run, target, change.id());
        if (own.isEmpty() || own.getLast().wasAnswered()) {
            return pollLatest(run, target, change);
        }
        Command arrival = change.withId(own.get(0).commandId()).arrivalProbe();
        CommandResult result = run.runner().run(target, arrival);
        if (result instanceof Exited answer && answer.code() <= 1) {
            return answer.ok() ? pollLatest(run, target, change) : Optional.empty();
        }
        CommandResult unknown = new ConnectionLost(Reading.endingText(result), Output.EMPTY, Output.EMPTY);
        return Optional.of(new SentChange(unknown, true, since(own.get(0).sentAt())));
    }

    /** Whether this try has sent the change. Asks no node. */
    public boolean wasSent(Run run, Target target, String id) {
        return !own(run, target, id).isEmpty();
    }

    /** Returns the time since this try first sent the change; zero if it has not. */
    public Duration waited(Run run, Target target, Command change) {
        return own(run, target, change.id()).stream()
                .findFirst()
                .map(first -> since(first.sentAt()))
                .orElse(Duration.ZERO);
    }

    /** Returns the last exit of this try's copy as the record has it, with its error output. Asks no node. */
    public Optional<Exited> recordedExit(Run run, Target target, Command change) {
        String sql = "select text from command_output where command_no = ? and stream = 'err'";
        return own(run, target, change.id()).stream()
                .filter(line -> line.exitCode() != null)
                .reduce((earlier, later) -> later)
                .map(line -> new Exited(
                        Objects.requireNonNull(line.exitCode()),
                        Output.EMPTY,
                        Output.of(database.sql(sql, line.number())
                                .optional(String.class)
                                .orElse(""))));
    }

    private List<Recorded> own(Run run, Target target, String id) {
        return recorded(run, target, id).stream().filter(Recorded::isOwn).toList();
    }

    /** Starts the change, once for this try. Call it only if {@link #pollLatest} shows no earlier copy that may still run. */
    public CommandResult send(Run run, Target target, Command change) {
        return held.run(run, target, change.id(), change);
    }

    /** Like {@link #send}, with the time since this try's first launch. */
    public SentChange start(Run run, Target target, Command change) {
        return new SentChange(send(run, target, change), true, waited(run, target, change));
    }

    /** Returns a runner that sends a change only if no earlier copy of it may still run, and polls that otherwise. */
    public CommandRunner runner(Run run) {
        return run.runner()
                .sendingThrough((target, command) -> command.kind().isChange()
                        ? pollLatest(run, target, command)
                                .filter(sent -> sent.isOwn() || sent.mayStillRun())
                                .map(SentChange::result)
                                .orElseGet(() -> send(run, target, command))
                        : run.runner().run(target, command));
    }

    /** Records that a reboot has ended the change although its answer was lost, so that its job directory is removed as usual. */
    public void release(Run run, Target target, Command change) {
        held.release(run, target, change.id());
    }

    private List<Recorded> recorded(Run run, Target target, String id) {
        return database.sql(SENT_BY_WORK)
                .param("root", run.id())
                .param("work", run.workId())
                .param("node", target.node())
                .param("id", "%." + id)
                .list((row, index) -> new Recorded(
                        row.getLong("no"),
                        row.getString("command_id"),
                        row.getBoolean("own"),
                        SqlTimes.read(row, "sent_at"),
                        row.getBoolean("answered"),
                        row.getObject("exit_code", Integer.class)));
    }

    private Duration since(Instant moment) {
        return Duration.between(moment, Instant.now(clock));
    }
}
