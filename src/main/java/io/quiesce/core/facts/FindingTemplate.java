package io.quiesce.core.facts;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The sentence of a finding, with placeholders for its values. A value is a text, a number or a collection of texts.
 *
 * <ul>
 *   <li><code>{nodes}</code> gives {@code a, b, c}
 *   <li><code>{nodes&amp;}</code> gives {@code a, b and c}
 *   <li><code>{nodes: or }</code> joins with the text after the colon
 *   <li><code>{nodes?none}</code> gives {@code none} for an empty value
 *   <li><code>{nodes|one node|# nodes}</code> picks the first form for one item or the number 1; # is the count
 *   <li><code>[ on {nodes}]</code> is left out if a value in it is empty
 * </ul>
 *
 * @param names the names of the values, in the order in which callers pass them
 */
public record FindingTemplate(String sentence, List<String> names) {

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\w+)(?:([&:?|])([^}]*))?}");
    private static final Pattern OPTIONAL_PART = Pattern.compile("\\[([^]]*)]");

    public FindingTemplate {
        names = List.copyOf(names);
        for (MatchResult placeholder : PLACEHOLDER.matcher(sentence).results().toList()) {
            if (!names.contains(placeholder.group(1))) {
                throw new IllegalArgumentException(
                        "'%s' has %s, but its values are %s".formatted(sentence, placeholder.group(), names));
            }
        }
    }

    /** Returns each value under its name, as a list. An empty text gives an empty list. */
    Map<String, List<String>> named(Object... values) {
        requireAll(values);
        Map<String, List<String>> named = new LinkedHashMap<>();
        for (int i = 0; i < values.length; i++) {
            named.put(names.get(i), items(values[i]));
        }
        return named;
    }

    /** Returns the sentence. Braces and brackets in values have no special meaning. */
    String fill(Object... values) {
        requireAll(values);
        String kept =
                OPTIONAL_PART.matcher(sentence).replaceAll(part -> hasEmptyValue(part.group(1), values) ? "" : "$1");
        return PLACEHOLDER
                .matcher(kept)
                .replaceAll(placeholder -> Matcher.quoteReplacement(format(placeholder, valueOf(placeholder, values))));
    }

    private void requireAll(Object[] values) {
        if (values.length != names.size()) {
            throw new IllegalArgumentException("'%s' needs %s, but got %s".formatted(sentence, names, List.of(values)));
        }
    }

    private boolean hasEmptyValue(String part, Object[] values) {
        return PLACEHOLDER
                .matcher(part)
                .results()
                .anyMatch(placeholder -> items(valueOf(placeholder, values)).isEmpty());
    }

    private Object valueOf(MatchResult placeholder, Object[] values) {
        return values[names.indexOf(placeholder.group(1))];
    }

    private static String format(MatchResult placeholder, Object value) {
        List<String> items = items(value);
        String argument = placeholder.group(3);
        return switch (placeholder.group(2) == null ? "" : placeholder.group(2)) {
            case "&" -> Naming.all(items);
            case ":" -> String.join(argument, items);
            case "?" -> items.isEmpty() ? argument : String.join(", ", items);
            case "|" -> form(argument, value instanceof Number number ? number.longValue() : items.size());
            default -> String.join(", ", items);
        };
    }

    private static String form(String forms, long count) {
        int bar = forms.indexOf('|');
        return Naming.verb(count, forms.substring(0, bar), forms.substring(bar + 1))
                .replace("#", String.valueOf(count));
    }

    private static List<String> items(Object value) {
        if (value instanceof Collection<?> many) {
            return many.stream().map(String::valueOf).toList();
        }
        String text = String.valueOf(value);
        return text.isEmpty() ? List.of() : List.of(text);
    }
}
