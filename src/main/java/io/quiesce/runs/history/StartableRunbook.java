package io.quiesce.runs.history;

import java.util.List;

/**
 * The latest version of a runbook.
 *
 * @param purpose the first sentence of the diagram's documentation; empty if there is none
 * @param ends the possible ends of a run, in diagram order
 * @param needsNodes whether the runbook needs at least one node that is on
 */
public record StartableRunbook(String key, String name, String purpose, List<RunbookEnd> ends, boolean needsNodes) {

    public StartableRunbook {
        ends = List.copyOf(ends);
    }
}
