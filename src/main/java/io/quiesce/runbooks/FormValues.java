package io.quiesce.runbooks;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.List;
import org.camunda.bpm.engine.variable.VariableMap;
import org.camunda.bpm.engine.variable.Variables;
import org.camunda.bpm.engine.variable.value.StringValue;
import org.camunda.bpm.engine.variable.value.TypedValue;
import org.camunda.spin.plugin.variable.SpinValues;
import org.camunda.spin.plugin.variable.value.JsonValue;

/** Prepares variables for display in a form: replaces invisible characters with {@link Signs}. */
final class FormValues {

    private static final ObjectMapper JSON = new ObjectMapper();

    private FormValues() {}

    static VariableMap shown(VariableMap variables) {
        for (String name : List.copyOf(variables.keySet())) {
            TypedValue value = variables.getValueTyped(name);
            variables.putValueTyped(name, shown(value));
        }
        return variables;
    }

    private static TypedValue shown(TypedValue value) {
        if (value instanceof StringValue text && text.getValue() != null) {
            return Variables.stringValue(Signs.in(text.getValue()));
        }
        return value instanceof JsonValue json && json.getValueSerialized() != null ? shown(json) : value;
    }

    private static TypedValue shown(JsonValue value) {
        try {
            JsonNode before = JSON.readTree(value.getValueSerialized());
            JsonNode after = Signs.in(before.deepCopy());
            return after.equals(before)
                    ? value
                    : SpinValues.jsonValue(after.toString()).create();
        } catch (JsonProcessingException unreadable) {
            return value;
        }
    }
}
