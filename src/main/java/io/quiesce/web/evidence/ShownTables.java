package io.quiesce.web.evidence;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Reduces the tables stored with a decision to the columns and titles that the form showed. The variables behind a form
 * have further fields, which steps read.
 */
final class ShownTables {

    private static final String TABLES = "tables";

    private ShownTables() {}

    /** @param stored the data stored with a decision; returned unchanged if it names no columns */
    static JsonNode asInForm(JsonNode stored) {
        if (!(stored instanceof ObjectNode) || !stored.path(TABLES).isArray()) {
            return stored;
        }
        ObjectNode shown = stored.deepCopy();
        Map<String, List<JsonNode>> columns = new LinkedHashMap<>();
        shown.remove(TABLES)
                .forEach(table -> columns.computeIfAbsent(table.path("rows").asText(), rows -> new ArrayList<>())
                        .add(table.path("columns")));
        columns.forEach((place, candidates) -> {
            int dot = place.lastIndexOf('.');
            JsonNode parent =
                    dot < 0 ? shown : shown.at("/" + place.substring(0, dot).replace('.', '/'));
            String name = place.substring(dot + 1);
            if (parent instanceof ObjectNode holder && holder.get(name) instanceof ArrayNode rows) {
                holder.set(name, rows(rows, columns(rows, candidates)));
            }
        });
        return shown;
    }

    /** If a form has several tables for the same rows, picks the first whose columns all have values. */
    private static JsonNode columns(ArrayNode rows, List<JsonNode> candidates) {
        return candidates.stream()
                .filter(columns -> columns.valueStream().allMatch(column -> hasValue(rows, column)))
                .findFirst()
                .orElse(candidates.get(0));
    }

    private static ArrayNode rows(ArrayNode rows, JsonNode columns) {
        ArrayNode shown = rows.arrayNode();
        for (JsonNode row : rows) {
            ObjectNode cells = shown.addObject();
            for (JsonNode column : columns) {
                JsonNode cell = row.get(column.path("key").asText());
                cells.set(column.path("label").asText(), Objects.requireNonNullElse(cell, NullNode.instance));
            }
        }
        return shown;
    }

    private static boolean hasValue(ArrayNode rows, JsonNode column) {
        String key = column.path("key").asText();
        return rows.valueStream().anyMatch(row -> row.hasNonNull(key));
    }
}
