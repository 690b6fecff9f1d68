package io.quiesce.record.transcript;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.core.basics.Json;
import java.time.Instant;

/**
 * One entry of a list that a question shows, such as a running guest or a silent node.
 *
 * @param key the name by which a decision covers it; empty if decisions apply only to the list as a whole
 * @param row what a form shows of it
 * @param since since when it has been on the list without a break; the epoch if it was there from the start
 */
public record ListedObject(String key, JsonNode row, Instant since) {

    public static ListedObject of(String key, Object row) {
        return new ListedObject(key, Json.treeOf(row), Instant.EPOCH);
    }

    /** Whether a question that was asked at this time included the object. */
    public boolean wasListedAt(Instant asked) {
        return key.isEmpty() || !since.isAfter(asked);
    }
}
