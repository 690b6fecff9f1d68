package io.quiesce.web.evidence;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Lists the commands of one step of a runbook, including those of the phases that it calls. Thread-safe. */
@Component
public final class StepCommands {

    private static final int PAGE_ROWS = 50;

    private static final String REPEATS = """
            select min(no) as first_no, max(no) as last_no, count(*) as times, sum(count(*)) over () as total
            from command c
            where root_id = :root%s and work_id in (
                select w.id from work w where w.root_id = :root
                    and (w.instance_id = :root and w.step in (:activities) or w.instance_id in (:called)))
            group by node, step, line, outcome, exit_code, cancelled
            order by last_no desc offset :skip rows fetch first :limit rows only""";

    private final JdbcClient jdbc;
    private final Evidence evidence;

    StepCommands(JdbcClient jdbc, Evidence evidence) {
        this.jdbc = jdbc;
        this.evidence = evidence;
    }

    /**
     * @param activities ids in the runbook's own diagram
     * @param called the process instances that those activities have called, at any depth
     */
    public record StepScope(String runId, Set<String> activities, Set<String> called) {}

    /**
     * The commands with the same node, task, line and outcome, such as the polls of a wait.
     *
     * @param first the number of the first of them
     * @param command the last of them
     */
    public record CommandRow(long first, long times, ListedCommand command) {}

    /**
     * @param rows in the order in which each was first sent
     * @param count how many commands match, on all pages
     */
    public record CommandPage(List<CommandRow> rows, boolean hasEarlier, long count) {}

    private record RepeatCount(long firstNo, long lastNo, long times, long total) {}

    /** @param page 0 for the latest rows, which hold the failure if the step has failed */
    public CommandPage find(StepScope step, CommandQuery query, int page, UnaryOperator<String> names) {
        List<RepeatCount> found = jdbc.sql(REPEATS.formatted(query.condition()))
                .params(query.parameters())
                .param("root", step.runId())
                .param("activities", neverEmpty(step.activities()))
                .param("called", neverEmpty(step.called()))
                .param("skip", (long) page * PAGE_ROWS)
                .param("limit", PAGE_ROWS + 1)
                .query(RepeatCount.class)
                .list();
        Map<Long, RepeatCount> byLast =
                found.stream().limit(PAGE_ROWS).collect(Collectors.toMap(RepeatCount::lastNo, count -> count));
        List<CommandRow> rows = evidence.findCommands(List.copyOf(byLast.keySet()), names).stream()
                .map(command -> {
                    RepeatCount count = Objects.requireNonNull(byLast.get(command.no()));
                    return new CommandRow(count.firstNo(), count.times(), command);
                })
                .sorted(Comparator.comparing(CommandRow::first))
                .toList();
        return new CommandPage(
                rows,
                found.size() > PAGE_ROWS,
                found.isEmpty() ? 0 : found.get(0).total());
    }

    /** SQL has no empty list. */
    private static Set<String> neverEmpty(Set<String> ids) {
        return ids.isEmpty() ? Set.of("-") : ids;
    }
}
