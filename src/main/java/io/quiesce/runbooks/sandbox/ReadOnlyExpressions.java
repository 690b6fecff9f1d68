package io.quiesce.runbooks.sandbox;

import io.quiesce.runbooks.rules.StoredTextKind;
import org.camunda.bpm.engine.impl.el.Expression;
import org.camunda.bpm.engine.impl.el.JuelExpressionManager;
import org.camunda.bpm.impl.juel.jakarta.el.ELResolver;

/**
 * Creates the engine's expressions. They cannot reach Spring beans, and text results are truncated to fit a variable.
 */
final class ReadOnlyExpressions extends JuelExpressionManager {

    @Override
    protected ELResolver createElResolver() {
        return new ReadOnlyResolver();
    }

    @Override
    public Expression createExpression(String text) {
        return new ShortenedExpression(this, text, value -> ShortenedExpression.shorten(value, StoredTextKind.VALUE));
    }
}
