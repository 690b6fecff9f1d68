package io.quiesce.record.results;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.List;

/** A stored result with its rows. In JSON, the fields of the header stand beside the columns and the rows. */
public record StepResult(@JsonUnwrapped ResultSummary header, List<ResultColumn> columns, List<ResultRow> rows) {

    public StepResult {
        columns = List.copyOf(columns);
        rows = List.copyOf(rows);
    }
}
