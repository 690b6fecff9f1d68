package io.quiesce.steps.drain;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The rows of one sample. */
record SampledRows(Instant at, List<DrainRow> rows) {

    @Nullable
    Double percent(String what) {
        return rows.stream()
                .filter(row -> row.what().equals(what))
                .map(DrainRow::percent)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }
}
