package io.quiesce.work;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * One input of a step, as an editor gives it.
 *
 * @param name the input parameter or process variable
 * @param group the heading under which the Modeler's panel shows the input
 * @param variable true for a variable that the run or an earlier step sets, which has no template field; false for a
 *     parameter of the task
 * @param pattern the regex that a literal value must match in full; empty allows anything
 * @param message the error message for a value that does not match
 * @param defaultValue the template's initial value, or empty
 * @param choices the allowed values of a choice; empty for other kinds
 * @param ofCall whether the call of the step's phase supplies the input if the task does not
 */
public record StepInput(
        String name,
        String label,
        String text,
        InputKind kind,
        String group,
        boolean required,
        boolean variable,
        String pattern,
        String message,
        String defaultValue,
        List<String> choices,
        boolean ofCall) {

    private static final Pattern EXPRESSION = Pattern.compile("[$#]\\{.*}", Pattern.DOTALL);

    public StepInput {
        choices = List.copyOf(choices);
        if ((kind == InputKind.CHOICE) == choices.isEmpty()) {
            throw new IllegalArgumentException(
                    "the input '%s' is a %s and has %d choices".formatted(name, kind, choices.size()));
        }
        if (!defaultValue.isEmpty()) {
            refusal(kind, defaultValue, pattern, message, choices).ifPresent(why -> {
                throw new IllegalArgumentException("the default of the input '%s': %s".formatted(name, why));
            });
        }
    }

    /** Creates an input that a call activity cannot supply. */
    public StepInput(
            String name,
            String label,
            String text,
            InputKind kind,
            String group,
            boolean required,
            boolean variable,
            String pattern,
            String message,
            String defaultValue,
            List<String> choices) {
        this(name, label, text, kind, group, required, variable, pattern, message, defaultValue, choices, false);
    }

    static StepInput of(Described.Input input) {
        return new StepInput(
                input.name(),
                input.label(),
                input.text(),
                input.kind(),
                input.group(),
                input.required(),
                input.variable(),
                input.pattern().isEmpty() ? input.kind().pattern() : input.pattern(),
                input.message().isEmpty() ? input.kind().message() : input.message(),
                input.defaultValue(),
                List.of(input.choices()),
                input.ofCall());
    }

    /** Whether the value may be an expression, which the engine evaluates when it reaches the task. */
    public boolean mayBeExpression() {
        return kind.mayBeExpression();
    }

    /** Returns why a diagram's value is invalid, in a sentence that names value and input; empty if it is valid. */
    public Optional<String> refusal(String value) {
        if (value.isBlank()) {
            return required ? Optional.of("'%s' must not be empty".formatted(name)) : Optional.empty();
        }
        return refusal(kind, value, pattern, "'%s' %s".formatted(name, message), choices);
    }

    private static Optional<String> refusal(
            InputKind kind, String value, String pattern, String message, List<String> choices) {
        if (kind.mayBeExpression() && EXPRESSION.matcher(value).matches()) {
            return Optional.empty();
        }
        if (kind == InputKind.CHOICE) {
            return choices.contains(value)
                    ? Optional.empty()
                    : Optional.of("%s: '%s' (%s)".formatted(message, value, String.join(", ", choices)));
        }
        boolean fits = pattern.isEmpty()
                || Pattern.compile(pattern, Pattern.DOTALL).matcher(value).matches();
        return fits ? Optional.empty() : Optional.of("%s: '%s'".formatted(message, value));
    }
}
