package io.quiesce.steps.support;

import io.quiesce.core.facts.Finding;
import java.util.List;
import java.util.Map;

/**
 * What speaks against taking nodes out of service now.
 *
 * @param findings a warning counts unless the approved plan covers it; nothing excuses a block
 * @param unreadable the reason for each node whose output could not be read. It refuses nothing, but shortens the wait
 */
public record StopObstacles(List<Finding> findings, Map<String, String> unreadable) {

    public StopObstacles {
        findings = List.copyOf(findings);
        unreadable = Map.copyOf(unreadable);
    }

    public StopObstacles(List<Finding> findings) {
        this(findings, Map.of());
    }
}
