package io.quiesce.steps.disruption;

import com.fasterxml.jackson.core.type.TypeReference;
import io.quiesce.core.facts.CheckResult;
import io.quiesce.core.facts.CheckStatus;
import io.quiesce.run.lock.Memo;
import io.quiesce.run.step.Run;
import java.util.List;
import java.util.Map;

/**
 * Remembers the health of the other hosts just after a group of nodes was drained. Later checks compare with it, so that
 * the drain itself does not count as a problem.
 */
final class HealthBaselines {

    /** By the names of the drained nodes, joined by commas. */
    private static final Memo<Map<String, List<CheckResult>>> HEALTH =
            new Memo<>("health without", new TypeReference<>() {}, Map.of());

    private HealthBaselines() {}

    /** Returns an empty list if no baseline has been saved for the group. */
    static List<CheckResult> find(Run run, List<String> group) {
        return run.memory().get(HEALTH).getOrDefault(String.join(",", group), List.of());
    }

    static void save(Run run, List<String> group, List<CheckResult> health) {
        run.memory().put(HEALTH, String.join(",", group), health);
        health.stream()
                .filter(result -> result.status() != CheckStatus.OK)
                .forEach(result ->
                        run.note("After the drain, the run stops only if the health of %s gets worse than this: %s"
                                .formatted(result.subject(), result.sentence())));
    }
}
