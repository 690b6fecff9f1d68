package io.quiesce.steps.disruption;

import io.quiesce.core.basics.Json;
import io.quiesce.core.facts.CheckResult;
import io.quiesce.core.facts.CheckStatus;
import io.quiesce.run.step.StepContext;
import io.quiesce.steps.support.RunValues;
import java.util.List;
import org.springframework.stereotype.Component;

/**
 * Stores the health of the other hosts just after a group of nodes was drained. Later checks compare with it, so that
 * the drain itself does not count as a problem. Thread-safe.
 */
@Component
final class HealthBaselines {

    private final RunValues values;

    HealthBaselines(RunValues values) {
        this.values = values;
    }

    /** Returns an empty list if no baseline has been saved for the group. */
    List<CheckResult> find(String runId, List<String> group) {
        return values.find(runId, key(group)).stream()
                .map(json -> Json.read("the health of a host", json, CheckResult.class))
                .toList();
    }

    void save(StepContext context, List<String> group, List<CheckResult> health) {
        values.save(
                context.runId(), key(group), health.stream().map(Json::write).toList());
        health.stream()
                .filter(result -> result.status() != CheckStatus.OK)
                .forEach(result ->
                        context.note("After the drain, the run stops only if the health of %s gets worse than this: %s"
                                .formatted(result.subject(), result.sentence())));
    }

    /** The spaces keep the key apart from placeholder names. */
    private static String key(List<String> group) {
        return "health without " + String.join(",", group);
    }
}
