package io.quiesce.steps.support;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.core.basics.Json;
import io.quiesce.inventory.NodeSelector;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.lock.Memo;
import io.quiesce.run.lock.Memory;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.camunda.spin.json.SpinJsonNode;
import org.jspecify.annotations.Nullable;

/**
 * The placeholder values for a run's commands: start inputs, cluster facts and answers of hosts. None is read from a
 * process variable, because a diagram or an administrator can write those.
 */
public final class Placeholders {

    /** The editor's extra fields of the start form, and the answers of hosts, by name. */
    public static final Memo<Map<String, List<String>>> GIVEN =
            new Memo<>("values", new TypeReference<>() {}, Map.of());

    private Placeholders() {}

    /** Returns all values by name. A start input overrides a cluster fact of the same name. */
    public static Map<String, List<String>> read(RunScope scope, Memory memory) {
        ClusterLock lock = scope.lock();
        Map<String, List<String>> values = new HashMap<>(scope.cluster().facts());
        values.putAll(memory.get(GIVEN));
        lock.settings().forEach((name, value) -> values.put(name, List.of(value)));
        Optional.ofNullable(lock.settings().get(NodeSelector.NODE))
                .ifPresent(node -> values.put(NodeSelector.NODE, NodeSelector.namesIn(node)));
        values.put("cluster", List.of(lock.cluster()));
        values.put("reason", List.of(lock.reason()));
        values.put("person", List.of(lock.person()));
        values.put("run", List.of(lock.runId()));
        return values;
    }

    /** Stores the editor's extra fields of the start form, except the empty ones. */
    public static void saveStartFields(Memory memory, Map<String, @Nullable Object> fields) {
        Map<String, List<String>> values = new HashMap<>();
        fields.forEach((name, value) -> values.put(name, texts(value)));
        values.values().removeIf(List::isEmpty);
        memory.set(GIVEN, values);
    }

    /** A multiple choice arrives as a JSON array or as a Java collection. */
    private static List<String> texts(@Nullable Object value) {
        if (value instanceof SpinJsonNode spin) {
            return texts(Json.readTree("a field of a start form", spin.toString()));
        }
        if (value instanceof Collection<?> several) {
            return several.stream().flatMap(one -> texts(one).stream()).toList();
        }
        String text = value == null ? "" : value.toString().strip();
        return text.isEmpty() ? List.of() : List.of(text);
    }

    private static List<String> texts(JsonNode value) {
        List<String> texts = new ArrayList<>();
        if (value.isArray()) {
            value.forEach(one -> texts.addAll(texts(one)));
        } else if (!value.isNull() && !value.asText(value.toString()).isBlank()) {
            texts.add(value.isValueNode() ? value.asText().strip() : value.toString());
        }
        return texts;
    }
}
