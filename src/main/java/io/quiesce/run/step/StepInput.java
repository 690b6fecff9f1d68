package io.quiesce.run.step;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * One input of a step, read from {@link Described.Input}, which explains the parts of the same name.
 *
 * @param pattern the regex that a literal value must match in full; empty allows anything
 * @param defaultValue the template's initial value, which may be an empty text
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

    static StepInput of(Described.Input input) {
        return new StepInput(
                input.name(),
                input.label(),
                input.text(),
                input.kind(),
                input.group(),
                input.required(),
                input.variable(),
                input.pattern().isEmpty() ? input.kind().pattern : input.pattern(),
                input.message().isEmpty() ? input.kind().message : input.message(),
                input.defaultValue(),
                List.of(input.choices()),
                input.ofCall());
    }

    StepInput givenByCall() {
        return new StepInput(
                name, label, text, kind, group, required, true, pattern, message, defaultValue, choices, true);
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
