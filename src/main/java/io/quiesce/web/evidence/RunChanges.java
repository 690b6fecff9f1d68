package io.quiesce.web.evidence;

import io.quiesce.core.api.ChangePage;
import io.quiesce.core.api.RunChange;
import io.quiesce.core.api.RunChange.Lines;
import io.quiesce.core.api.RunDecision;
import io.quiesce.core.command.Output;
import io.quiesce.core.database.SqlClient;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.web.evidence.CommandOutputs.Key;
import io.quiesce.web.evidence.CommandOutputs.Printed;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Lists the changes of a run and of its children with their whole stored output, for the log. Thread-safe. */
@Component
public final class RunChanges {

    private static final int PAGE_ROWS = 100;

    /** A page ends with the change that takes it past this size. */
    private static final int PAGE_CHARACTERS = 2 << 20;

    private static final String SELECT = """
            select no, root_id as run, node, coalesce(nullif(name, ''), sentence, line) as name, sent_at, ended_at,
                case when cancelled then 'cancelled' when outcome is not null then outcome
                    when exists (select 1 from run r where r.id = c.root_id and r.ended_at is null) then 'running'
                    else 'unknown' end as state,
                exit_code, coalesce(detail, '') as detail
            from command c
            where root_id in (:runs) and %s and kind <> 'stop' and (:node = '' or node = :node)
              and (no > :after or no in (:also))
            order by no fetch first %d rows only""".formatted(Transcript.CHANGES, PAGE_ROWS + 1);

    private final SqlClient database;
    private final CommandOutputs outputs;
    private final Evidence evidence;

    RunChanges(JdbcClient jdbc, Evidence evidence) {
        this.evidence = evidence;
        this.database = new SqlClient(jdbc);
        this.outputs = new CommandOutputs(jdbc);
    }

    private record Entry(
            long no,
            String run,
            String node,
            String name,
            Instant sentAt,
            @Nullable Instant endedAt,
            String state,
            @Nullable Integer exitCode,
            String detail) {}

    /**
     * Returns the next changes, the oldest first.
     *
     * @param node empty for all nodes
     * @param also the numbers of changes to include although they are not after {@code after}
     */
    public ChangePage find(String runId, String node, long after, Set<Long> also) {
        List<Entry> entries = database.sql(SELECT)
                .param("runs", withChildren(runId))
                .param("node", node)
                .param("after", after)
                .param("also", also.isEmpty() ? Set.of(0L) : also)
                .list(Entry.class);
        List<RunChange> changes = new ArrayList<>();
        long characters = 0;
        while (changes.size() < Math.min(entries.size(), PAGE_ROWS) && characters < PAGE_CHARACTERS) {
            RunChange change = withOutput(entries.get(changes.size()));
            changes.add(change);
            characters += change.out().text().length() + change.err().text().length();
        }
        List<RunDecision> decisions = evidence.decisionsForLog(runId).stream()
                .filter(decision -> node.isEmpty() || List.of("", node).contains(decision.turn()))
                .toList();
        return new ChangePage(changes, changes.size() < entries.size(), decisions);
    }

    private List<String> withChildren(String runId) {
        List<String> runs = new ArrayList<>(List.of(runId));
        runs.addAll(database.sql("select child_id from child_run where parent_id = ? and planned_id is not null", runId)
                .list(String.class));
        return runs;
    }

    private RunChange withOutput(Entry entry) {
        boolean isRunning = entry.state().equals(RunChange.RUNNING);
        Map<Key, Printed> printed = outputs.find(Map.of(entry.no(), isRunning), CommandOutputs.ALL_CHARACTERS);
        return new RunChange(
                entry.no(),
                entry.run(),
                entry.node(),
                entry.name().lines().findFirst().orElse(""),
                entry.sentAt(),
                entry.endedAt(),
                entry.state(),
                entry.exitCode(),
                entry.detail(),
                lines(printed.get(new Key(entry.no(), "out")), isRunning),
                lines(printed.get(new Key(entry.no(), "err")), isRunning));
    }

    private static Lines lines(@Nullable Printed printed, boolean isRunning) {
        if (printed == null) {
            return Lines.NONE;
        }
        ListedOutput output = printed.output();
        boolean isCut = !isRunning && new Output(output.text(), output.bytes(), "").truncated();
        return new Lines(printed.firstLine(), output.text(), isCut);
    }
}
