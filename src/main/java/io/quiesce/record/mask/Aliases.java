package io.quiesce.record.mask;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/** Numbers the values of each kind on first use, ignoring case. */
final class Aliases {

    private static final Pattern NEVER_MASKED = Pattern.compile("127\\..*|0\\.0\\.0\\.0|255\\..*|::|::1");

    private final Map<String, Map<String, Integer>> numbers = new HashMap<>();

    /** @param format the alias, with a place for its number; each format counts on its own */
    String numbered(String format, String value) {
        return String.format(Locale.ROOT, format, number(format, value));
    }

    String inForm(MaskedForm form, String value) {
        return NEVER_MASKED.matcher(value).matches() ? value : form.alias.apply(number(form.name(), value));
    }

    private int number(String kind, String value) {
        Map<String, Integer> ofKind = numbers.computeIfAbsent(kind, first -> new HashMap<>());
        int next = ofKind.size() + 1;
        return ofKind.computeIfAbsent(value.toLowerCase(Locale.ROOT), first -> next);
    }
}
