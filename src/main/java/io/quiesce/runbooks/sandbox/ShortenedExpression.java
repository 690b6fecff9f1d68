package io.quiesce.runbooks.sandbox;

import io.quiesce.runbooks.rules.StoredTextKind;
import java.util.Arrays;
import java.util.Collection;
import java.util.function.UnaryOperator;
import org.camunda.bpm.engine.delegate.BaseDelegateExecution;
import org.camunda.bpm.engine.delegate.VariableScope;
import org.camunda.bpm.engine.impl.el.JuelExpression;
import org.camunda.bpm.engine.impl.el.JuelExpressionManager;
import org.jspecify.annotations.Nullable;

/**
 * An expression whose result is cut to fit its database column, and then ends in an ellipsis. The length is known only
 * in mid-run, where a refusal by the database would stop the run for good.
 */
final class ShortenedExpression extends JuelExpression {

    private static final String ELLIPSIS = "…";

    private final UnaryOperator<Object> shortening;

    ShortenedExpression(JuelExpressionManager manager, String text, UnaryOperator<Object> shortening) {
        super(manager.createValueExpression(text), manager, text);
        this.shortening = shortening;
    }

    /** Returns this expression for a column that takes one text. A number, for example, becomes text. */
    ShortenedExpression asText(StoredTextKind kind) {
        return new ShortenedExpression(expressionManager, expressionText, value -> shorten(value.toString(), kind));
    }

    /** Returns this expression for a list of names, which it gives as a collection or separated by commas. */
    ShortenedExpression asNames(StoredTextKind kind) {
        return new ShortenedExpression(expressionManager, expressionText, value -> {
            Collection<?> names = value instanceof Collection<?> list
                    ? list
                    : Arrays.asList(value.toString().split(","));
            return names.stream()
                    .map(name -> shorten(String.valueOf(name).strip(), kind))
                    .toList();
        });
    }

    @Override
    public @Nullable Object getValue(VariableScope scope, BaseDelegateExecution execution) {
        Object value = super.getValue(scope, execution);
        return value == null ? null : shortening.apply(value);
    }

    /** Returns any value other than a text unchanged. */
    static Object shorten(Object value, StoredTextKind kind) {
        if (!(value instanceof String text) || text.length() <= kind.maxLength()) {
            return value;
        }
        int end = kind.maxLength() - ELLIPSIS.length();
        return text.substring(0, Character.isHighSurrogate(text.charAt(end - 1)) ? end - 1 : end) + ELLIPSIS;
    }
}
