package io.quiesce.web.control;

import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.runbooks.forms.FormField;
import io.quiesce.runbooks.forms.FormOption;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A field of a start form. Pure.
 *
 * @param limits the form's {@code validate} entries, such as {@code maxLength}; the browser checks them, as in Tasklist
 */
public record StartField(FormField field, Map<String, String> limits) {

    public StartField {
        limits = Map.copyOf(limits);
    }

    public @Nullable String limit(String name) {
        return limits.get(name);
    }

    /** Returns the prefilled value as text. */
    public String text() {
        return Objects.toString(field.initial(), "");
    }

    StartField showing(String text) {
        return new StartField(
                new FormField(
                        field.key(),
                        field.type(),
                        field.label(),
                        field.description(),
                        field.required(),
                        field.options(),
                        text),
                limits);
    }

    /**
     * Converts what a browser sent to the value that Tasklist would send.
     *
     * @throws RequestRefused if the value is missing, or is not one that the field takes
     */
    @Nullable
    Object value(String sent) {
        // browsers send line breaks as CRLF
        String text = sent.replace("\r\n", "\n");
        if (field.required() && text.isBlank()) {
            throw RequestRefused.wrong("'%s' is empty, expected a value.".formatted(field.label()));
        }
        return switch (field.type()) {
            case "checkbox" -> ticked(text);
            case "number" -> text.isEmpty() ? null : number(text);
            case "select", "radio" -> text.isEmpty() ? null : chosen(text);
            default -> text;
        };
    }

    private boolean ticked(String text) {
        if (!List.of("", "true", "false").contains(text)) {
            throw RequestRefused.unexpected(field.label(), text, "true or false");
        }
        return text.equals("true");
    }

    private Number number(String text) {
        if (text.matches("-?\\d{1,9}")) {
            return Integer.valueOf(text);
        }
        if (text.matches("-?\\d{1,18}")) {
            return Long.valueOf(text);
        }
        try {
            return new BigDecimal(text).doubleValue();
        } catch (NumberFormatException e) {
            throw RequestRefused.unexpected(field.label(), text, "a number");
        }
    }

    private String chosen(String text) {
        List<String> values = field.options().stream().map(FormOption::value).toList();
        if (!values.contains(text)) {
            throw RequestRefused.unexpected(field.label(), text, "one of " + String.join(", ", values));
        }
        return text;
    }
}
