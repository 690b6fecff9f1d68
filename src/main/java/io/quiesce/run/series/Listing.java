package io.quiesce.run.series;

import io.quiesce.core.facts.Finding;
import java.util.List;

/**
 * The turns of a series, before their plans are made.
 *
 * @param runbook the id of the runbook that each turn runs
 * @param turns in their order
 * @param notNeeded the nodes that need no reboot
 * @param findings what the approver must know about this choice of nodes
 */
public record Listing(String runbook, List<Turn> turns, List<String> notNeeded, List<Finding> findings) {

    public Listing {
        turns = List.copyOf(turns);
        notNeeded = List.copyOf(notNeeded);
        findings = List.copyOf(findings);
    }
}
