package io.quiesce.record.transcript;

import io.quiesce.core.basics.SecretMask;
import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.ConnectionLost;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.TimedOut;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Target;
import io.quiesce.core.database.SqlClient;
import io.quiesce.record.audit.AuditEvent;
import io.quiesce.record.audit.AuditLog;
import io.quiesce.record.transcript.Answer.AnsweredTask;
import io.quiesce.record.transcript.ChangeEntries.Call;
import java.time.Clock;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Writes the evidence of runs. Thread-safe. Commands and samples are committed at once, in a transaction of their own.
 * Decisions and notes commit or roll back with the caller's transaction.
 */
@Component
public final class Transcript {

    /** Matches commands that may have changed something. A query to a BMC counts as read-only. */
    public static final String CHANGES = "c.kind <> 'read' and c.line not in ('power state', 'power uuid')";

    /** Matches the commands that the work item {@code :work} has sent or polled. */
    public static final String OF_WORK =
            "(c.work_id = :work or exists (select 1 from reattachment r where r.command_no = c.no and r.work_id = :work))";

    /** Matches the downloads of patches, which leave nothing that would have to be put back. */
    static final String DOWNLOADS = "c.command_id like '%." + Command.DOWNLOAD + "'";

    /** The last line that a stop command prints if no process is left. */
    static final String NOTHING_LEFT = "0";

    /** Matches changes whose end is unknown. An earlier exit of the same id does not count: the job was restarted. */
    static final String END_UNKNOWN = """
            (c.outcome is null or c.outcome in ('timed out', 'connection lost', 'still running'))
            and not exists (
                select 1 from command e
                where e.root_id = c.root_id and e.command_id = c.command_id and e.outcome = 'exited' and e.no > c.no)""";

    /**
     * Excludes jobs that are tracked as an open change, such as a patch that is still running. They are left alone
     * until a probe has seen them end.
     */
    private static final String NOT_LEFT_RUNNING =
            "not exists (select 1 from open_change oc where oc.name = c.command_id and oc.closed_at is null)";

    /**
     * Excludes jobs whose result a retry of the step still needs: either a retry is polling the job now, or the job is
     * held for one and the run still has its cluster lock.
     */
    private static final String NOT_HELD = """
            %s and not exists (
                select 1 from command h left join reattachment hr on hr.command_no = h.no
                left join work hw on hw.id = coalesce(hr.work_id, h.work_id)
                where h.command_id = c.command_id
                  and (h.held = true and exists (select 1 from lease l where l.root_id = h.root_id)
                    or hw.id <> c.work_id and hw.state not in ('CLOSED', 'CANCELLED')))""".formatted(NOT_LEFT_RUNNING);

    static final String CANCELLED = "cancelled by Quiesce; its effect is unknown";

    private static final int MAX_TEXT = 4000;
    private static final int MAX_NAME = 400;

    private final JdbcClient jdbc;
    private final SqlClient database;
    private final TransactionTemplate ownTransaction;
    private final Clock clock;
    private final RunWords words;
    private final LastOutputCache answers = new LastOutputCache();
    private final Fence fence;
    private final ScriptTexts scripts;
    private final AuditLog audit;
    private final ChangeEntries changes;

    public Transcript(
            JdbcClient jdbc,
            PlatformTransactionManager transactions,
            Clock clock,
            AuditLog audit,
            ChangeEntries changes) {
        this.jdbc = jdbc;
        this.database = new SqlClient(jdbc);
        this.ownTransaction = new TransactionTemplate(transactions);
        this.ownTransaction.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
        this.clock = clock;
        this.words = new RunWords(jdbc);
        this.fence = new Fence(transactions);
        this.scripts = new ScriptTexts(jdbc, ownTransaction);
        this.audit = audit;
        this.changes = changes;
    }

    public RunTranscript forRun(String runId) {
        return new RunTranscript(this, jdbc, database, ownTransaction, clock, runId);
    }

    /**
     * Indexes the reason and the node of a new run for the search, in the caller's transaction.
     *
     * @param node the node that the run is about; empty if it is about the whole cluster
     */
    public void indexStart(String runId, List<String> nodes, String reason) {
        Set<String> searchWords = new LinkedHashSet<>(SearchWords.extractWithNumbers(reason));
        nodes.stream().map(SearchWords::node).forEach(searchWords::add);
        words.save(runId, searchWords);
    }

    /**
     * A runner that writes a line before each command is sent and its outcome after it; see {@link TranscribingRunner}.
     *
     * @param maySend asks the database, before each line, whether this work item may still send anything
     */
    public TranscribingRunner runner(CommandRunner wire, Origin origin, BooleanSupplier maySend) {
        return new TranscribingRunner(wire, this, changes, origin, maySend);
    }

    /**
     * Runs a work item on this thread. Its calls to {@link #write} succeed only while this engine owns the work.
     *
     * @param stillOurs asks the database whether this engine still owns the work
     * @throws SupersededException if the work writes after another engine has taken it over
     */
    public <T> T runFenced(BooleanSupplier stillOurs, Supplier<T> work) {
        return fence.runGuarded(stillOurs, work);
    }

    /**
     * Changes a run's stored data, in the caller's transaction if there is one. Every write of a step must go through
     * this method, whatever the table.
     *
     * @throws SupersededException if another engine has taken over this thread's work item; the change is rolled back
     */
    public void write(Runnable change) {
        fence.write(change);
    }

    /**
     * Records that a command is about to be sent, in a new entry or in that of the change which it polls. Returns empty
     * if the work item may no longer send. The caller must not send the command then, nor if this method throws.
     *
     * @param stopPrefix the common prefix of the ids of the jobs to stop; null unless the command is a stop
     */
    Optional<Call> recordSending(
            Origin origin, Target target, Command command, @Nullable String stopPrefix, BooleanSupplier maySend) {
        String script =
                command.script().map(call -> scripts.save(call.script(), now())).orElse(null);
        Optional<Call> line = ownTransaction.execute(status -> {
            if (!maySend.getAsBoolean()) {
                return Optional.empty();
            }
            Optional<Call> poll =
                    ChangeEntries.isFollowed(command) ? changes.resume(origin, command.id()) : Optional.empty();
            return poll.or(() -> Optional.of(beginEntry(origin, target, command, stopPrefix, script)));
        });
        return Objects.requireNonNull(line, "a transcript line was not written");
    }

    private Call beginEntry(
            Origin origin, Target target, Command command, @Nullable String stopPrefix, @Nullable String script) {
        boolean isRepeat = command.kind().isChange() && HostChanges.repeatsEarlierEntry(jdbc, command);
        long number = insertLine(origin, target, command, stopPrefix, script);
        CommandWords.queue(jdbc, number);
        if (!isRepeat) {
            HostChanges.toAuditEvent(jdbc, origin, target, command, number, stopPrefix != null)
                    .ifPresent(audit::record);
        }
        return ChangeEntries.isFollowed(command)
                ? changes.begin(origin, command.id(), number)
                : new Call(number, Optional.empty());
    }

    private long insertLine(
            Origin origin, Target target, Command command, @Nullable String stopPrefix, @Nullable String script) {
        String kind = stopPrefix == null ? command.kind().name().toLowerCase(Locale.ROOT) : "stop";
        String sql = """
                insert into command (command_id, root_id, work_id, step, person, cluster, node, kind, line,
                    input, kept, sent_at, stop_prefix, script_sha256, sentence, by_user, name)
                values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)""";
        return database.insertNumbered(
                sql,
                command.id(),
                origin.runId(),
                origin.workId(),
                origin.step(),
                origin.person(),
                target.cluster(),
                target.node(),
                kind,
                command.line(),
                command.input(),
                command.kind() == Command.Kind.ACT,
                now(),
                stopPrefix,
                script,
                command.script().map(call -> call.script().sentence()).orElse(null),
                command.byUser(),
                cut(SecretMask.KNOWN.hide(command.name()), MAX_NAME));
    }

    /** A job whose directory may still exist on a node. */
    public record JobOnNode(Target target, String id) {}

    /**
     * Returns the distinct jobs, from all rounds of a work item, that may have reached their nodes. Covers only
     * {@code Kind.ACT}, and omits the jobs that are held.
     */
    List<JobOnNode> findJobs(String runId, String workId) {
        String sql = """
                select distinct cluster, node, command_id as id from command c
                where root_id = :root and kind = 'act' and %s
                  and (outcome is null or outcome <> 'not started') and %s""".formatted(OF_WORK, NOT_HELD);
        return database.sql(sql).param("root", runId).param("work", workId).list(JobOnNode.class);
    }

    /**
     * Returns the jobs whose directories can be removed, because their step had ended by {@code over}. For a cancelled
     * step, only jobs that exited are included. The run's clean-up handles the others.
     */
    public List<JobOnNode> findRemovableJobs(Instant over) {
        return findRemovableJobs("w.ended_at <= ?", over);
    }

    /** Like {@link #findRemovableJobs(Instant)}, but for one run and regardless of when its steps ended. */
    public List<JobOnNode> findRemovableJobs(String runId) {
        return findRemovableJobs("w.root_id = ?", runId);
    }

    private List<JobOnNode> findRemovableJobs(String condition, Object value) {
        String sql = """
                select distinct c.cluster, c.node, c.command_id as id from command c join work w on w.id = c.work_id
                where c.kept = true and %s and %s
                  and (c.outcome = 'exited' and w.state in ('CLOSED', 'CANCELLED')
                    or (c.outcome is null or c.outcome <> 'not started') and w.state = 'CLOSED'
                     or exists (select 1 from open_change ended where ended.name = c.command_id))""".formatted(condition, NOT_HELD);
        return database.sql(sql, value).list(JobOnNode.class);
    }

    /** Returns the jobs of a run's cancelled steps whose end is unknown. They may still be running. */
    List<JobOnNode> findCancelledJobs(String runId) {
        String sql = """
                select distinct c.cluster, c.node, c.command_id as id from work w
                join command c on c.kept = true and c.root_id = w.root_id and (c.work_id = w.id
                    or exists (select 1 from reattachment r where r.command_no = c.no and r.work_id = w.id))
                where w.root_id = ? and w.state = 'CANCELLED' and %s and %s
                order by c.cluster, c.node, c.command_id""".formatted(END_UNKNOWN, NOT_LEFT_RUNNING);
        return database.sql(sql, runId).list(JobOnNode.class);
    }

    /** Records that the directories of these jobs have been removed from their nodes. */
    public void markRemoved(Collection<String> ids) {
        if (!ids.isEmpty()) {
            String sql = "update command set kept = false where kept = true and command_id in (:ids)";
            ownTransaction.executeWithoutResult(
                    status -> database.sql(sql).param("ids", ids).update());
        }
    }

    /** Records that all job directories of this run have been removed from a node. */
    void markRemoved(String runId, Target target) {
        String sql = "update command set kept = false where kept = true and root_id = ? and cluster = ? and node = ?";
        ownTransaction.executeWithoutResult(status -> database.update(sql, runId, target.cluster(), target.node()));
    }

    void recordEnd(Origin origin, Target target, Command command, Call call, CommandResult result) {
        // runners restore the flag after an interrupt has ended their wait
        boolean isCancelled = Thread.currentThread().isInterrupted();
        if (ChangeEntries.isFollowed(command)) {
            ownTransaction.executeWithoutResult(status -> changes.recordResult(call, command, result, isCancelled));
            return;
        }
        long number = call.no();
        CommandOutputRows printed = new CommandOutputRows(jdbc, answers, origin.runId(), target, command, number);
        ownTransaction.executeWithoutResult(status -> {
            if (result instanceof Exited exited) {
                end(number, "exited", exited.code(), "");
                printed.save(exited.out(), exited.err());
            } else if (result instanceof NotStarted notStarted) {
                end(number, "not started", null, notStarted.reason() + ": " + notStarted.why());
            } else if (result instanceof TimedOut timedOut) {
                endUnknown(number, "timed out", isCancelled, timedOutDetail(timedOut, isCancelled));
                printed.save(timedOut.out(), timedOut.err());
            } else if (result instanceof ConnectionLost lost) {
                boolean isOurs = isCancelled && !lost.hasEnded();
                endUnknown(number, "connection lost", isOurs, isOurs ? CANCELLED + "; " + lost.why() : lost.why());
                printed.save(lost.out(), lost.err());
            }
        });
        printed.remember();
    }

    /** A cancelled command keeps its outcome, by which later steps know that it may still be running. */
    private void endUnknown(long number, String outcome, boolean isCancelled, String detail) {
        end(number, outcome, null, detail);
        if (isCancelled) {
            database.update("update command set cancelled = true where no = ?", number);
        }
    }

    private static String timedOutDetail(TimedOut timedOut, boolean isCancelled) {
        String after =
                isCancelled ? CANCELLED : "no answer within " + timedOut.after().toMillis() + " ms";
        return timedOut.left() < 0 ? after : after + "; " + timedOut.left() + " processes left after the kill";
    }

    private void end(long number, String outcome, @Nullable Integer code, String detail) {
        end(database, number, now(), outcome, code, detail);
    }

    static void end(
            SqlClient database, long number, Instant at, String outcome, @Nullable Integer code, String detail) {
        String sql = "update command set ended_at = ?, outcome = ?, exit_code = ?, detail = ? where no = ?";
        database.update(sql, at, outcome, code, cut(detail), number);
    }

    /** Records a decision that covers no objects, such as an abort, in the caller's transaction. */
    public void recordDecision(
            String runId, String taskId, String task, String person, String choice, String comment, String shown) {
        AnsweredTask where = new AnsweredTask(runId, runId, taskId, task, Question.CUSTOM);
        new Decisions(jdbc, clock, audit)
                .record(new Answer(where, person, choice, comment, shown, DecisionScope.NONE, Optional.empty()));
    }

    /**
     * Like {@link #recordDecision}, for a decision about a series that a person makes on the page of the run.
     *
     * @param label completes "chose …"; empty if the choice does
     */
    public void recordSteering(
            String runId,
            String task,
            String person,
            String choice,
            String label,
            String comment,
            UnaryOperator<AuditEvent> about) {
        AnsweredTask where = new AnsweredTask(runId, runId, "", task, Question.CUSTOM);
        new Decisions(jdbc, clock, audit)
                .record(
                        new Answer(where, person, choice, label, comment, "{}", DecisionScope.NONE, Optional.empty()),
                        about);
    }

    /** Writes down that a sequence flow was taken, in the caller's transaction. */
    public void recordFlow(String runId, String instanceId, String runbook, String flow) {
        String sql = "insert into path (root_id, instance_id, runbook, flow, taken_at) values (?, ?, ?, ?, ?)";
        database.update(sql, runId, instanceId, runbook, flow, now());
    }

    /**
     * Adds a sentence to a run, in the caller's transaction if there is one. Masks known secrets, and cuts the text to
     * {@value #MAX_TEXT} characters.
     */
    public void note(String runId, String text) {
        String masked = SecretMask.KNOWN.hide(text);
        write(() -> {
            database.update("insert into note (root_id, noted_at, text) values (?, ?, ?)", runId, now(), cut(masked));
            words.save(runId, SearchWords.extractWithNumbers(masked));
        });
    }

    /**
     * Like {@link #note(String, String)}, for a person's action. A search for that person then finds the run.
     *
     * @param person the login; empty if unknown
     */
    public void note(String runId, String person, String text) {
        note(runId, text);
        if (!person.isEmpty()) {
            words.save(runId, Set.of(SearchWords.person(person)));
        }
    }

    private Instant now() {
        return Instant.now(clock);
    }

    static String cut(String text) {
        return cut(text, MAX_TEXT);
    }

    private static String cut(String text, int max) {
        String storable = storable(text);
        return storable.length() <= max ? storable : storable.substring(0, max - 1) + "…";
    }

    /** PostgreSQL keeps no zero byte in a text. */
    static String storable(String text) {
        return text.replace('\0', '\uFFFD');
    }
}
