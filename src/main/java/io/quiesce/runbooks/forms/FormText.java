package io.quiesce.runbooks.forms;

import io.quiesce.core.basics.ContinuationLines;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Renders a form's Markdown or HTML, with expressions in double braces, as plain text. Markup is removed only from the
 * template, so an asterisk in a person's comment stays.
 */
final class FormText {

    private static final Pattern TAG = Pattern.compile("\\{\\{(.+?)}}", Pattern.DOTALL);
    private static final Pattern HTML = Pattern.compile("</?[a-zA-Z][^>]*>");
    private static final Pattern HEADING = Pattern.compile("(?m)^#{1,6} +");
    private static final Pattern LINK = Pattern.compile("\\[([^\\]]*)]\\([^)]*\\)");
    private static final Pattern MARKS = Pattern.compile("[*`]");

    private FormText() {}

    /** The paragraphs, without those that are empty. */
    static List<String> paragraphs(String template, Feel feel) {
        return filled(template, feel)
                .lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty())
                .toList();
    }

    /** A template that begins with {@code =} is one FEEL expression, as in Camunda Forms. */
    static String filled(String template, Feel feel) {
        return template.startsWith("=") ? feel.text(template.substring(1)) : withTagsFilled(template, feel);
    }

    private static String withTagsFilled(String template, Feel feel) {
        StringBuilder text = new StringBuilder();
        Matcher tag = TAG.matcher(template);
        int from = 0;
        while (tag.find(from)) {
            text.append(plain(template.substring(from, tag.start())));
            String expression = tag.group(1).strip();
            from = tag.end();
            if (expression.startsWith("#")) {
                ClosingTag closing = closingTag(template, from);
                text.append(block(expression, template.substring(from, closing.start()), feel));
                from = closing.end();
            } else if (!expression.startsWith("/")) {
                text.append(ContinuationLines.marked(feel.text(expression)));
            }
        }
        return text.append(plain(template.substring(from))).toString();
    }

    /** Renders an {@code #if} block if its condition holds, and any other block once for each item of its list. */
    private static String block(String head, String body, Feel feel) {
        String[] parts = head.split("\\s+", 2);
        String expression = parts.length < 2 ? "null" : parts[1];
        if (parts[0].equals("#if")) {
            return feel.isTrue(expression) ? withTagsFilled(body, feel) : "";
        }
        StringBuilder all = new StringBuilder();
        if (feel.value(expression) instanceof Iterable<?> items) {
            items.forEach(item -> all.append(withTagsFilled(body, feel.with("this", item))));
        }
        return all.toString();
    }

    private record ClosingTag(int start, int end) {}

    /** A block that is never closed ends with the template. */
    private static ClosingTag closingTag(String template, int from) {
        Matcher tag = TAG.matcher(template).region(from, template.length());
        int open = 1;
        while (tag.find()) {
            String expression = tag.group(1).strip();
            if (expression.startsWith("#")) {
                open++;
            } else if (expression.startsWith("/")) {
                open--;
            }
            if (open == 0) {
                return new ClosingTag(tag.start(), tag.end());
            }
        }
        return new ClosingTag(template.length(), template.length());
    }

    private static String plain(String markup) {
        String text = HTML.matcher(markup).replaceAll("");
        text = LINK.matcher(text).replaceAll("$1");
        return MARKS.matcher(HEADING.matcher(text).replaceAll("")).replaceAll("");
    }
}
