package io.quiesce.steps.support;

import io.quiesce.core.facts.CheckCode;
import io.quiesce.core.facts.Finding;
import java.util.List;
import java.util.Map;

/**
 * The reasons why nodes cannot be taken out of service now.
 *
 * @param findings a warning counts unless the approved plan covers it; a blocking finding always counts
 * @param unreadable the reason for each node whose output could not be parsed. That alone is no obstacle, but it
 *     shortens the wait
 * @param isTransient whether the stack expects the obstacles to clear by themselves, which lengthens the wait
 */
public record StopObstacles(List<Finding> findings, Map<String, String> unreadable, boolean isTransient) {

    public StopObstacles {
        findings = List.copyOf(findings);
        unreadable = Map.copyOf(unreadable);
    }

    public StopObstacles(List<Finding> findings, Map<String, String> unreadable) {
        this(findings, unreadable, false);
    }

    public StopObstacles(List<Finding> findings) {
        this(findings, Map.of());
    }

    /** Whether a later answer may differ: the stack expects that, or its checks could not tell this time. */
    public boolean mayPass() {
        return isTransient
                || findings.stream().allMatch(finding -> CheckCode.UNKNOWN.id().equals(finding.code()));
    }

    /** Keeps the blocks, and the warnings that none of the accepted findings covers. */
    public StopObstacles notCoveredBy(List<Finding> accepted) {
        List<Finding> left = findings.stream()
                .filter(finding -> switch (finding.severity()) {
                    case BLOCKS -> true;
                    case NEEDS_CONSENT -> accepted.stream().noneMatch(earlier -> earlier.covers(finding));
                    case INFORMS -> false;
                })
                .toList();
        return new StopObstacles(left, unreadable, isTransient);
    }
}
