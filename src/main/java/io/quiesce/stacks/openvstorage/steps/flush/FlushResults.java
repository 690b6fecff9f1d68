package io.quiesce.stacks.openvstorage.steps.flush;

import io.quiesce.record.results.ResultRow;
import io.quiesce.record.results.ResultTable;
import io.quiesce.record.results.StepResults;
import io.quiesce.run.step.Run;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.springframework.stereotype.Component;

/** Keeps the result of each flush up to date. A poll that changes nothing writes nothing. */
@Component
record FlushResults(StepResults results) {

    void record(Run run, FlushKind kind, FlushPoll poll) {
        change(run, kind, table -> table.updatedWith(poll, run.now()));
    }

    void markDecisions(Run run, Set<String> forced, Set<String> skipped) {
        change(run, FlushKind.FIRST, table -> table.withDecisions(forced, skipped));
    }

    /** Ends the result. A later flush of this kind has new snapshots, and gets a new result. */
    void close(Run run, FlushKind kind) {
        results.close(run.origin(), kind.id);
    }

    private void change(Run run, FlushKind kind, Function<FlushTable, ResultTable> change) {
        List<ResultRow> before = results.findOpenRows(run.id(), kind.id);
        ResultTable after = change.apply(new FlushTable(kind, before));
        if (!after.rows().equals(before)) {
            results.save(run.origin(), after);
        }
    }
}
