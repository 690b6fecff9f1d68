package io.quiesce.web.control;

import io.quiesce.core.basics.Json;
import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.runbooks.forms.FormField;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.camunda.spin.plugin.variable.SpinValues;
import org.jspecify.annotations.Nullable;

/** Turns the values that a program sends for a form into those that Tasklist would send. Pure. */
public final class GivenValues {

    /** The fields whose value can be written as one text. */
    private static final Set<String> PLAIN = Set.of("textfield", "textarea", "number", "checkbox", "select", "radio");

    private GivenValues() {}

    /**
     * Converts each value to the type of its field, and adds the defaults. A value without a field stays as it is: the
     * engine accepts or refuses it.
     *
     * @throws RequestRefused if a value is missing or wrong; the message names its key
     */
    public static Map<String, @Nullable Object> completed(List<FormField> fields, Map<String, Object> given) {
        Map<String, @Nullable Object> values = new TreeMap<>(given);
        for (FormField field : fields) {
            Object value = given.get(field.key()) == null ? field.initial() : given.get(field.key());
            boolean isPlain = PLAIN.contains(field.type()) && !isStructured(value);
            values.put(field.key(), isPlain ? byKey(field).value(Objects.toString(value, "")) : value);
        }
        return values;
    }

    private static StartField byKey(FormField field) {
        return new StartField(
                new FormField(field.key(), field.type(), field.key(), "", field.required(), field.options(), null),
                Map.of());
    }

    /** Converts lists and objects to JSON variables. */
    @SuppressWarnings("NullAway") // the engine takes null for no value
    public static Map<String, Object> variables(Map<String, @Nullable Object> values) {
        Map<String, Object> variables = new TreeMap<>();
        values.forEach((name, value) -> variables.put(
                name,
                isStructured(value)
                        ? SpinValues.jsonValue(Json.treeOf(value).toString()).create()
                        : value));
        return variables;
    }

    private static boolean isStructured(@Nullable Object value) {
        return value instanceof Collection<?> || value instanceof Map<?, ?>;
    }
}
