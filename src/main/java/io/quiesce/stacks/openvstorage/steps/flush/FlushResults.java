package io.quiesce.stacks.openvstorage.steps.flush;

import io.quiesce.record.results.ResultRow;
import io.quiesce.record.results.ResultTable;
import io.quiesce.record.results.StepResults;
import io.quiesce.run.step.StepContext;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.springframework.stereotype.Component;

/** Keeps the result of each flush up to date. A poll that changes nothing writes nothing. */
@Component
final class FlushResults {

    private final StepResults results;

    FlushResults(StepResults results) {
        this.results = results;
    }

    void record(StepContext context, FlushKind kind, FlushPoll poll) {
        change(context, kind, table -> table.updatedWith(poll, context.now()));
    }

    void markDecisions(StepContext context, Set<String> forced, Set<String> skipped) {
        change(context, FlushKind.FIRST, table -> table.withDecisions(forced, skipped));
    }

    /** Ends the result. A later flush of this kind has new snapshots, and gets a new result. */
    void close(StepContext context, FlushKind kind) {
        results.close(context.origin(), kind.id);
    }

    private void change(StepContext context, FlushKind kind, Function<FlushTable, ResultTable> change) {
        List<ResultRow> before = results.findOpenRows(context.runId(), kind.id);
        ResultTable after = change.apply(new FlushTable(kind, before));
        if (!after.rows().equals(before)) {
            results.save(context.origin(), after);
        }
    }
}
