package io.quiesce.runbooks.questions;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.camunda.bpm.engine.variable.VariableMap;
import org.camunda.bpm.engine.variable.value.SerializableValue;
import org.camunda.bpm.engine.variable.value.TypedValue;
import org.jspecify.annotations.Nullable;

/**
 * Limits an answer to the fields that the task asks for, and to texts that the engine can store. Only steps write the
 * other variables of a run, because the next person relies on them.
 */
final class AnswerRule {

    /** Fields that every task accepts, with or without a form. */
    private static final Set<String> ALWAYS = Set.of("decision", "comment");

    /** The length of the engine's text columns, in characters. */
    static final int MAX_TEXT = 4000;

    private AnswerRule() {}

    /**
     * Returns why an answer is refused, as a sentence; empty if the answer is acceptable.
     *
     * @param task the name of the task
     * @param fields the fields of the task's form
     */
    static Optional<String> refusal(String task, Set<String> fields, Map<String, @Nullable Object> answer) {
        Set<String> asked = new TreeSet<>(ALWAYS);
        asked.addAll(fields);
        for (String name : new TreeSet<>(answer.keySet())) {
            if (!asked.contains(name)) {
                return Optional.of("The task '%s' does not ask for '%s'; it asks for %s."
                        .formatted(task, name, String.join(", ", asked)));
            }
            if (value(answer, name) instanceof String text && text.length() > MAX_TEXT) {
                return Optional.of("The text '%s' at the task '%s' has %d characters, expected %d at the most."
                        .formatted(name, task, text.length(), MAX_TEXT));
            }
        }
        return Optional.empty();
    }

    /** Returns null for a serialized object. Deserializing it would run code of its class. */
    private static @Nullable Object value(Map<String, @Nullable Object> answer, String name) {
        if (!(answer instanceof VariableMap typed)) {
            return answer.get(name);
        }
        TypedValue value = typed.getValueTyped(name);
        return value instanceof SerializableValue ? null : value.getValue();
    }
}
