package io.quiesce.steps;

import io.quiesce.plan.Finding;
import java.util.List;

/**
 * The acts that a diagram defines itself, listed for approval. Pure.
 *
 * @param rows one for each command that changes something, in the order of the flows
 * @param findings findings about these acts, such as why one cannot be carried out
 */
record DrawnPlan(List<DrawnRow> rows, List<Finding> findings) {

    /** Marks the start of a value that is not known yet. */
    static final String GAP = "‹";

    DrawnPlan {
        rows = List.copyOf(rows);
        findings = List.copyOf(findings);
    }
}
