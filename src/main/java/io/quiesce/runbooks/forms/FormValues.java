package io.quiesce.runbooks.forms;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.core.basics.Json;
import java.util.List;
import java.util.Optional;
import org.camunda.bpm.engine.variable.VariableMap;
import org.camunda.bpm.engine.variable.Variables;
import org.camunda.bpm.engine.variable.value.SerializableValue;
import org.camunda.bpm.engine.variable.value.StringValue;
import org.camunda.bpm.engine.variable.value.TypedValue;
import org.camunda.spin.plugin.variable.SpinValues;
import org.camunda.spin.plugin.variable.value.JsonValue;
import org.jspecify.annotations.Nullable;

/** Prepares variables for display in a form: replaces invisible characters with {@link VisibleText}. */
public final class FormValues {

    private FormValues() {}

    public static VariableMap withVisibleText(VariableMap variables) {
        for (String name : List.copyOf(variables.keySet())) {
            TypedValue value = variables.getValueTyped(name);
            variables.putValueTyped(name, withVisibleText(value));
        }
        return variables;
    }

    private static TypedValue withVisibleText(TypedValue value) {
        if (value instanceof StringValue text && text.getValue() != null) {
            return Variables.stringValue(VisibleText.reveal(text.getValue()));
        }
        return value instanceof JsonValue json && json.getValueSerialized() != null ? withVisibleText(json) : value;
    }

    private static TypedValue withVisibleText(JsonValue value) {
        Optional<JsonNode> before = Json.parse(value.getValueSerialized());
        if (before.isEmpty()) {
            return value;
        }
        JsonNode after = VisibleText.reveal(before.get().deepCopy());
        return after.equals(before.get())
                ? value
                : SpinValues.jsonValue(after.toString()).create();
    }

    /** Returns JSON as maps and lists, and null for a serialized object. Deserializing would run code of its class. */
    public static @Nullable Object plain(TypedValue value) {
        if (value instanceof JsonValue json && json.getValueSerialized() != null) {
            return Json.parse(json.getValueSerialized())
                    .filter(tree -> !tree.isMissingNode())
                    .map(tree -> Json.read("a variable", tree, Object.class))
                    .orElse(null);
        }
        return value instanceof SerializableValue ? null : value.getValue();
    }
}
