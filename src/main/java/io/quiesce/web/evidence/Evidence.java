package io.quiesce.web.evidence;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.quiesce.core.api.RunDecision;
import io.quiesce.core.basics.Json;
import io.quiesce.core.database.SqlClient;
import io.quiesce.core.database.SqlTimes;
import io.quiesce.record.transcript.BugReports;
import io.quiesce.record.transcript.Decision;
import io.quiesce.record.transcript.Decision.Confirmation;
import io.quiesce.record.transcript.Decisions;
import io.quiesce.record.transcript.OutputDelta;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.run.series.TurnProgress;
import io.quiesce.web.evidence.LeftOut.Treatment;
import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.apache.commons.codec.digest.DigestUtils;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Reads a run's transcript in portions that a page can show. Thread-safe. */
@Component
public final class Evidence {

    /** How much of an output is returned with its command. {@link #output} returns the whole stored text. */
    static final int FIRST_CHARACTERS = 4096;

    /** Order these by {@code root_id} first, as the index does. Otherwise H2 reads the whole run for each portion. */
    private static final String COMMANDS = """
            select no, step, node, kind, line, input, person, sent_at, ended_at, outcome, exit_code,
                coalesce(detail, '') as detail, (%s) as is_change, name, sentence, script_sha256, cancelled,
                (select w.instance_id from work w where w.id = c.work_id) as instance_id,
                (select t.bytes from script_text t where t.sha256 = c.script_sha256) as script_bytes
            from command c""".formatted(Transcript.CHANGES);

    private static final String SIZES = """
            select octet_length(input) + (select coalesce(sum(o.bytes), 0) from command_output o where o.command_no = c.no)
            from command c""";

    private static final String OF_RUN_OR_CHILD =
            "(c.root_id = ? or exists (select 1 from child_run k where k.child_id = c.root_id and k.parent_id = ?))";

    /** A batch of whole commands ends with the one that takes it past this size. */
    private static final long BYTES_AT_ONCE = 4 << 20;

    // each command matches exactly one of the following four conditions
    static final String FINE = "outcome = 'exited' and exit_code = 0";

    static final String ANSWERED = "(outcome = 'exited' and exit_code <> 0 or outcome = 'not started')";
    static final String UNKNOWN = "outcome in ('timed out', 'connection lost', 'still running')";
    static final String UNDERWAY = "outcome is null";

    private final SqlClient database;
    private final CommandDetails details;
    private final BugReports reports;
    private final Decisions decisions;

    Evidence(JdbcClient jdbc, BugReports reports, Decisions decisions) {
        this.database = new SqlClient(jdbc);
        this.details = new CommandDetails(jdbc);
        this.reports = reports;
        this.decisions = decisions;
    }

    /** The drains of a run, in the order in which each was last sampled. */
    public List<String> drains(String runId) {
        return database.sql("select drain from sample where root_id = ? group by drain order by max(no)", runId)
                .list(String.class);
    }

    /** Maps each drain to the time of its last sample. */
    public Map<String, Instant> drainTimes(String runId) {
        String sql = "select drain, max(taken_at) from sample where root_id = ? group by drain";
        return new TreeMap<>(database.sql(sql, runId).toMap(String.class, Instant.class));
    }

    /** Returns a drain with its latest {@code limit} samples. */
    public DrainChart drain(String runId, String name, int limit) {
        List<ChartSample> newestFirst = samples(runId, name, limit);
        LatestSample last = database.sql(
                        "select rest, sentence from sample where root_id = ? and drain = ? order by no desc fetch first 1 rows only",
                        runId,
                        name)
                .single(LatestSample.class);
        List<long[]> points = new ArrayList<>();
        newestFirst.forEach(sample -> points.add(new long[] {sample.at().toEpochMilli(), sample.left()}));
        Collections.reverse(points);
        ChartSample latest = newestFirst.get(0);
        return new DrainChart(
                name,
                latest.unit(),
                latest.total(),
                latest.left(),
                latest.at(),
                points,
                jsonOrText(last.rest()),
                last.sentence());
    }

    private record LatestSample(String rest, String sentence) {}

    private record ChartSample(Instant at, long left, long total, String unit) {}

    private List<ChartSample> samples(String runId, String drain, int limit) {
        String sql = """
                select taken_at as at, remaining as "left", total, unit from sample
                where root_id = ? and drain = ?
                order by no desc fetch first %s rows only""".formatted(limit);
        return database.sql(sql, runId, drain).list(ChartSample.class);
    }

    private static JsonNode jsonOrText(String stored) {
        return Json.parse(stored).orElseGet(() -> TextNode.valueOf(stored));
    }

    public long count(String runId, CommandQuery query) {
        return database.sql("select count(*) from command c where root_id = :root" + query.condition())
                .param("root", runId)
                .namedParams(query.parameters())
                .single(Long.class);
    }

    /**
     * Returns the latest matching commands of a run, the newest first.
     *
     * @param before only commands with a lower number are returned
     * @param names maps a step's id to its label
     */
    public List<ListedCommand> commands(
            String runId, CommandQuery query, int limit, long before, UnaryOperator<String> names) {
        List<ListedCommand> sent = database.sql(
                        "%s where root_id = :root and no < :before%s order by root_id desc, no desc fetch first %s rows only"
                                .formatted(COMMANDS, query.condition(), limit))
                .param("root", runId)
                .param("before", before)
                .namedParams(query.parameters())
                .list(commandRows(names));
        return details.addTo(sent, FIRST_CHARACTERS);
    }

    /** Like {@link #commands} with {@link #count}, for several runs. */
    public FoundCommands commandsOfRuns(
            List<String> runIds, CommandQuery query, int limit, long before, UnaryOperator<String> names) {
        if (runIds.isEmpty()) {
            return new FoundCommands(List.of(), 0);
        }
        List<Long> all = database.sql("select no from command c where root_id in (:runs)" + query.condition())
                .param("runs", runIds)
                .namedParams(query.parameters())
                .list(Long.class);
        List<Long> latest = all.stream()
                .filter(number -> number < before)
                .sorted(Comparator.reverseOrder())
                .limit(limit)
                .toList();
        return new FoundCommands(
                findCommands(latest, names).stream()
                        .sorted(Comparator.comparing(ListedCommand::no).reversed())
                        .toList(),
                all.size());
    }

    public long countOfChildren(String runId) {
        return count(
                "select count(*) from child_run k join command c on c.root_id = k.child_id where k.parent_id = ?",
                runId);
    }

    /**
     * Returns the next commands after number {@code after}, the oldest first, with their whole stored output. It returns
     * fewer than {@code limit} if they are large, so only an empty list marks the end.
     */
    public List<ListedCommand> commandsInFull(String runId, long after, int limit, UnaryOperator<String> names) {
        String next = " where root_id = ? and no > ? order by root_id, no fetch first ? rows only";
        List<Long> sizes = database.sql(SIZES + next, runId, after, limit).list(Long.class);
        int count = 0;
        for (long bytes = 0; count < sizes.size() && bytes < BYTES_AT_ONCE; count++) {
            bytes += sizes.get(count);
        }
        if (count == 0) {
            return List.of();
        }
        List<ListedCommand> sent =
                database.sql(COMMANDS + next, runId, after, count).list(commandRows(names));
        return details.addTo(sent, CommandOutputs.ALL_CHARACTERS);
    }

    /** Returns these commands with the beginning of their output, in no particular order. */
    List<ListedCommand> findCommands(List<Long> numbers, UnaryOperator<String> names) {
        if (numbers.isEmpty()) {
            return List.of();
        }
        List<ListedCommand> sent = database.sql(COMMANDS + " where no in (:numbers)")
                .param("numbers", numbers)
                .list(commandRows(names));
        return details.addTo(sent, FIRST_CHARACTERS);
    }

    /** Returns the changes that have not ended, the oldest first, with their latest output. */
    public List<ListedCommand> runningChanges(String runId, int limit, UnaryOperator<String> names) {
        String running = " where no in (select command_no from followed_job where root_id = ?) and outcome is null"
                + " order by no fetch first ? rows only";
        return details.addTo(database.sql(COMMANDS + running, runId, limit).list(commandRows(names)), FIRST_CHARACTERS);
    }

    /** Counts command outcomes per node and step. The tallies are ordered by their first command. */
    public List<CommandTally> grid(String runId, UnaryOperator<String> names) {
        String sql = """
                select node, step, sum(case when %s then 1 else 0 end), sum(case when %s then 1 else 0 end),
                    sum(case when %s then 1 else 0 end), sum(case when %s then 1 else 0 end)
                from command
                where root_id = ?
                group by node, step
                order by min(no)""".formatted(FINE, ANSWERED, UNKNOWN, UNDERWAY);
        return database.sql(sql, runId)
                .list((row, index) -> new CommandTally(
                        row.getString(1),
                        row.getString(2),
                        names.apply(row.getString(2)),
                        row.getLong(3),
                        row.getLong(4),
                        row.getLong(5),
                        row.getLong(6)));
    }

    /** Hashes each input once, although many commands send the same program. */
    private static RowMapper<ListedCommand> commandRows(UnaryOperator<String> names) {
        Map<String, InputDigest> digests = new HashMap<>();
        return (row, index) -> command(row, inputDigest(row, digests), names);
    }

    private static ListedCommand command(ResultSet row, @Nullable InputDigest input, UnaryOperator<String> names)
            throws SQLException {
        Instant sent = SqlTimes.read(row, "sent_at");
        Instant ended = SqlTimes.readOrNull(row, "ended_at");
        String step = row.getString("step");
        return new ListedCommand(
                row.getLong("no"),
                step,
                names.apply(step),
                row.getString("instance_id"),
                row.getString("node"),
                row.getString("kind"),
                row.getBoolean("is_change"),
                row.getString("line"),
                row.getString("name"),
                row.getString("sentence"),
                input,
                row.getString("person"),
                sent,
                ended,
                ended == null ? null : Math.max(0, Duration.between(sent, ended).toMillis()),
                row.getString("outcome"),
                row.getObject("exit_code", Integer.class),
                row.getBoolean("cancelled"),
                row.getString("detail"),
                null,
                null,
                List.of());
    }

    private static @Nullable InputDigest inputDigest(ResultSet row, Map<String, InputDigest> known)
            throws SQLException {
        String script = row.getString("script_sha256");
        if (script != null) {
            return new InputDigest(row.getLong("script_bytes"), script);
        }
        String text = row.getString("input");
        return text.isEmpty() ? null : known.computeIfAbsent(text, Evidence::digest);
    }

    private static InputDigest digest(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return new InputDigest(bytes.length, DigestUtils.sha256Hex(bytes));
    }

    /** Returns the whole stored text of one output stream; empty unless the run or a child has such an output. */
    public Optional<String> output(String runId, long number, String stream) {
        String sql = """
                select o.text, earlier.text as repeated from command c
                join command_output o on o.command_no = c.no
                left join command_output earlier on earlier.command_no = o.repeats and earlier.stream = o.stream
                where c.no = ? and o.stream = ? and\s""";
        return database.sql(sql + OF_RUN_OR_CHILD, number, stream, runId, runId)
                .optional((row, index) -> row.getString("repeated") == null
                        ? row.getString("text")
                        : OutputDelta.restore(row.getString("text"), row.getString("repeated")));
    }

    /** Returns a command's standard input, or the text of its script; empty if it had neither. */
    public Optional<String> input(String runId, long number) {
        String sql = """
                select coalesce(t.text, c.input) from command c
                left join script_text t on t.sha256 = c.script_sha256
                where c.no = ? and (c.input <> '' or t.sha256 is not null) and\s""";
        return database.sql(sql + OF_RUN_OR_CHILD, number, runId, runId).optional(String.class);
    }

    /** Returns the distinct standard inputs and scripts of a run's commands. */
    public List<ExportedInput> inputs(String runId) {
        // appending '' makes PostgreSQL decompress each input once, and not for each comparison
        String sql = """
                select distinct input || '' from command where root_id = :root and input <> ''
                union all
                select text from script_text
                where sha256 in (select script_sha256 from command where root_id = :root)""";
        return database.sql(sql)
                .param("root", runId)
                .list((row, index) -> new ExportedInput(DigestUtils.sha256Hex(row.getString(1)), row.getString(1)));
    }

    /** Returns the latest decisions, the newest first. */
    public List<ListedDecision> decisions(String runId, int limit, UnaryOperator<String> names) {
        String sql = """
                select no, decided_at, task, person, choice, comment_text,
                    coalesce(nullif(choice_label, ''), choice) as label
                from decision
                where root_id = ?
                order by no desc fetch first %s rows only""".formatted(limit);
        return database.sql(sql, runId).list((row, index) -> decision(row, names));
    }

    /** Returns the decisions of a run and of its children for its log, the oldest first. */
    List<RunDecision> decisionsForLog(String runId) {
        String sql = """
                select no, decided_at, turn, person, coalesce(nullif(choice_label, ''), choice) as label,
                    coalesce(t.NAME_, '') as question, coalesce(comment_text, '') as comment_text
                from (select id, '' as turn from run where id = :root
                    union all select child_id, turn from child_run where parent_id = :root) r
                join decision d on d.root_id = r.id
                left join ACT_HI_TASKINST t on t.ID_ = d.task_id
                where r.id = :root or d.task_id = '' or t.ID_ is not null
                order by no""";
        return database.sql(sql)
                .param("root", runId)
                .list((row, index) -> new RunDecision(
                        row.getLong("no"),
                        SqlTimes.read(row, "decided_at"),
                        row.getString("turn").isEmpty() ? "" : TurnProgress.nameIn(row.getString("turn")),
                        row.getString("person"),
                        row.getString("label"),
                        row.getString("question"),
                        row.getString("comment_text")));
    }

    /** Returns the latest decisions in the children of a series, the newest first. A standing approval has no task. */
    public List<ChildDecision> decisionsOfChildren(String runId, int limit, UnaryOperator<String> names) {
        String sql = """
                select root_id, no, decided_at, task, person, choice, comment_text,
                    coalesce(nullif(choice_label, ''), choice) as label
                from child_run k join decision d on d.root_id = k.child_id
                where k.parent_id = ?
                    and (d.task_id = '' or exists (select 1 from ACT_HI_TASKINST t where t.ID_ = d.task_id))
                order by no desc fetch first %s rows only""".formatted(limit);
        return database.sql(sql, runId)
                .list((row, index) -> new ChildDecision(row.getString("root_id"), decision(row, names)));
    }

    private static ListedDecision decision(ResultSet row, UnaryOperator<String> names) throws SQLException {
        return new ListedDecision(
                row.getLong("no"),
                SqlTimes.read(row, "decided_at"),
                row.getString("task"),
                names.apply(row.getString("task")),
                row.getString("person"),
                row.getString("choice"),
                row.getString("label"),
                row.getString("comment_text"));
    }

    /**
     * Returns the changes that the children of a series have sent, the newest first. The clean-up of a node that a child
     * has only probed is left out.
     */
    public List<ChildChange> changesOfChildren(String runId, UnaryOperator<String> names) {
        String sql = """
                select c.root_id, min(c.sent_at) as sent_at, c.node, c.step,
                       max(c.sentence), max(substring(o.text, 1, 4000))
                from child_run k join command c on c.root_id = k.child_id
                left join command_output o on o.command_no = c.no and c.exit_code = 0 and o.text like '%%done: %%'
                where k.parent_id = ? and k.planned_id is not null and %s
                  and (c.kind <> 'stop' or exists (
                    select 1 from command a where a.root_id = c.root_id and a.node = c.node and a.kind = 'act'))
                group by c.root_id, c.work_id, c.node, c.step order by min(c.no) desc""".formatted(Transcript.CHANGES);
        return database.sql(sql, runId)
                .list((row, index) -> new ChildChange(
                        row.getString(1),
                        SqlTimes.read(row, "sent_at"),
                        row.getString(3),
                        ChildChange.inWords(
                                row.getString(6),
                                Objects.requireNonNullElse(row.getString(5), names.apply(row.getString(4))))));
    }

    /** Returns the work that people decided to skip, force or accept as it is, the earliest first. */
    public List<LeftOut> leftOut(String runId) {
        return decisions.findByRun(runId).stream()
                .flatMap(decision -> Treatment.of(decision).flatMap(way -> leftOut(runId, decision, way)).stream())
                .toList();
    }

    /** Places a decision at the task where it took effect; empty if the engine's history lacks that task. */
    private Optional<LeftOut> leftOut(String runId, Decision decision, Treatment way) {
        String taskId = decision.confirmation().map(Confirmation::taskId).orElse(decision.taskId());
        String person = decision.confirmedBy().orElse(decision.person());
        String sql = """
                select t.PROC_INST_ID_ as instance, t.TASK_DEF_KEY_ as task, p.START_TIME_ as since,
                    d.decided_at as at, exists (select 1 from decision r where r.root_id = d.root_id
                        and r.confirm_task_id = d.task_id and char_length(r.force_request) > 0) as typed
                from decision d
                join ACT_HI_TASKINST t on t.ID_ = d.task_id
                join ACT_HI_PROCINST p on p.ID_ = t.PROC_INST_ID_
                where d.root_id = ? and d.task_id = ?""";
        return database.sql(sql, runId, taskId).list(AnsweredTask.class).stream()
                .findFirst()
                .map(task -> new LeftOut(
                        task.instance(),
                        task.task(),
                        way,
                        confirmedAmount(runId, decision, way, task).orElse(""),
                        person));
    }

    /**
     * @param since when the process instance that asked began
     * @param typed false for an answer from before V30, whose force affected all that was left
     */
    private record AnsweredTask(String instance, String task, Instant since, Instant at, boolean typed) {}

    /** Returns how much a force covered, or how much the last sample before the confirmation had left. */
    private Optional<String> confirmedAmount(String runId, Decision decision, Treatment way, AnsweredTask answer) {
        if (decision.confirmation().isEmpty()) {
            return Optional.empty();
        }
        boolean isBySet =
                way == Treatment.forced && answer.typed() && !decision.step().isEmpty();
        String sql = """
                select remaining, unit from sample
                where root_id = ? and taken_at between ? and ?
                order by no desc fetch first 1 rows only""";
        return database.sql(sql, runId, answer.since(), answer.at())
                .optional((row, index) ->
                        DrainChart.amount(isBySet ? decision.objects().size() : row.getLong(1), row.getString(2)));
    }

    public long decisionCount(String runId) {
        return count("select count(*) from decision where root_id = ?", runId);
    }

    public long noteCount(String runId) {
        return count("select count(*) from note where root_id = ?", runId);
    }

    private long count(String sql, String runId) {
        return database.sql(sql, runId).single(Long.class);
    }

    /** Returns the sequence flows in the order in which the run took them. */
    public List<TakenFlow> path(String runId) {
        String sql = "select instance_id as instance, flow, taken_at as at from path where root_id = ? order by no";
        return database.sql(sql, runId).list(TakenFlow.class);
    }

    /** Returns the data that a task showed when a person answered it; empty if the run has no such decision. */
    public Optional<JsonNode> formValues(String runId, long number) {
        return database.sql("select shown from decision where root_id = ? and no = ?", runId, number)
                .optional(String.class)
                .map(Evidence::jsonOrText)
                .map(ShownTables::asInForm);
    }

    /** Like {@link #formValues}, by the id of the task. */
    public Optional<JsonNode> formValuesOfTask(String runId, String taskId) {
        return database.sql("select max(no) from decision where root_id = ? and task_id = ?", runId, taskId)
                .optional(Long.class)
                .flatMap(number -> formValues(runId, number));
    }

    /** Returns the latest notes, the newest first. */
    public List<ListedNote> notes(String runId, int limit) {
        String sql = """
                select noted_at as at, text from note
                where root_id = ?
                order by no desc fetch first %s rows only""".formatted(limit);
        return database.sql(sql, runId).list(ListedNote.class);
    }

    public List<ListedReport> reports(String runId) {
        return reports.findByRun(runId).stream()
                .map(report -> new ListedReport(report.number(), report.at(), report.title()))
                .toList();
    }
}
