package io.quiesce.runbooks.forms;

import java.util.Map;
import java.util.TreeMap;
import org.camunda.bpm.dmn.feel.impl.FeelEngine;
import org.camunda.bpm.dmn.feel.impl.FeelException;
import org.camunda.bpm.engine.variable.Variables;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates the FEEL expressions of a form against a snapshot of variables.
 *
 * @param engine the FEEL engine, which all forms may share
 * @param values the variables by name: strings, numbers, lists and maps
 */
record Feel(FeelEngine engine, Map<String, @Nullable Object> values) {

    /** Returns null if the expression cannot be evaluated. Tasklist likewise shows nothing and goes on. */
    @Nullable
    Object value(String expression) {
        try {
            return engine.evaluateSimpleExpression(
                    expression.strip(), Variables.fromMap(values).asVariableContext());
        } catch (FeelException nothing) {
            return null;
        }
    }

    boolean isTrue(String expression) {
        return Boolean.TRUE.equals(value(expression));
    }

    String text(String expression) {
        return asText(value(expression));
    }

    /** Returns a copy with one more variable. */
    Feel with(String name, @Nullable Object value) {
        Map<String, @Nullable Object> more = new TreeMap<>(values);
        more.put(name, value);
        return new Feel(engine, more);
    }

    static String asText(@Nullable Object value) {
        if (value == null) {
            return "";
        }
        boolean whole = value instanceof Double number && number == Math.rint(number) && Math.abs(number) < 1e15;
        return whole ? String.valueOf(((Double) value).longValue()) : value.toString();
    }
}
