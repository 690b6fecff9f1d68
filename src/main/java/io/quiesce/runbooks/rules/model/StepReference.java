package io.quiesce.runbooks.rules.model;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses the step's name from a service task. The rules and the engine share this class so that they agree. */
public final class StepReference {

    private static final Pattern BEAN = Pattern.compile("\\s*[$#]\\{\\s*(\\w+)\\s*}\\s*");

    private StepReference() {}

    /** Returns the step's name; empty if the task's delegate expression is missing, or is anything but a name. */
    public static Optional<String> bean(@Nullable String expression) {
        Matcher matcher = BEAN.matcher(expression == null ? "" : expression);
        return matcher.matches() ? Optional.of(matcher.group(1)) : Optional.empty();
    }
}
