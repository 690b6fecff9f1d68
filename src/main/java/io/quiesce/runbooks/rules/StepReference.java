package io.quiesce.runbooks.rules;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses the step's name from a service task. The rules and the engine share this class so that they agree. */
public final class StepReference {

    private static final Pattern BEAN = Pattern.compile("\\s*[$#]\\{\\s*(\\w+)\\s*}\\s*");

    private StepReference() {}

    /**
     * The name of the step; empty if the expression is anything but a name.
     *
     * @param expression the delegate expression of a task, or null if it has none
     */
    public static Optional<String> bean(@Nullable String expression) {
        Matcher matcher = BEAN.matcher(expression == null ? "" : expression);
        return matcher.matches() ? Optional.of(matcher.group(1)) : Optional.empty();
    }
}
