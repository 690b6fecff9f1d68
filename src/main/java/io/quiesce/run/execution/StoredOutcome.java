package io.quiesce.run.execution;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.core.basics.Json;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.Outcome;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * An outcome as stored in the work table.
 *
 * @param variables plain values
 * @param shown JSON values for forms
 * @param failure null unless the step failed
 */
record StoredOutcome(
        Map<String, Object> variables,
        Map<String, JsonNode> shown,
        @Nullable Failure failure) {

    static StoredOutcome of(Outcome.Done done, @Nullable Failure failure) {
        Map<String, JsonNode> shown = new TreeMap<>();
        done.shown().forEach((name, value) -> shown.put(name, Json.treeOf(value)));
        return new StoredOutcome(done.variables(), shown, failure);
    }

    static StoredOutcome read(String json) {
        try {
            return Json.read("the outcome of a step", json, StoredOutcome.class);
        } catch (IllegalStateException e) {
            // the incident shows this message
            throw new IllegalStateException("the outcome of a step cannot be read: " + json, e);
        }
    }
}
