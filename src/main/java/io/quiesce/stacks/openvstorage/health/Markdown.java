package io.quiesce.stacks.openvstorage.health;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Writes GitHub Markdown, block by block. Text from hosts or people is escaped, so it can neither end a block nor
 * mention a user. Not thread-safe.
 */
final class Markdown {

    /** Limits tables and lists, because an issue tracker limits the length of a text. */
    private static final int MAX_ROWS = 40;

    private static final int MAX_CELL = 300;

    private final StringBuilder text = new StringBuilder();

    /** Adds a heading without escaping it. Pass untrusted parts through {@link #code} or {@link #plain}. */
    Markdown heading(int level, String content) {
        return paragraph("#".repeat(level) + " " + content);
    }

    /** Adds a paragraph without escaping it, like {@link #heading}. */
    Markdown paragraph(String content) {
        text.append(text.isEmpty() ? "" : "\n").append(content).append('\n');
        return this;
    }

    /** Adds a table and escapes its cells. Writes "None." if there are no rows, and counts rows beyond the limit. */
    Markdown table(List<String> head, List<List<String>> rows) {
        if (rows.isEmpty()) {
            return sayNone();
        }
        StringBuilder table = new StringBuilder("| " + String.join(" | ", head) + " |\n");
        table.append("|").append(" --- |".repeat(head.size()));
        for (List<String> row : rows.stream().limit(MAX_ROWS).toList()) {
            table.append(row.stream().map(Markdown::cell).collect(Collectors.joining(" | ", "\n| ", " |")));
        }
        paragraph(table.toString());
        return countOmitted(rows.size() - MAX_ROWS);
    }

    /** Adds a list without escaping its lines. The row limit of tables applies. */
    Markdown list(List<String> lines) {
        if (lines.isEmpty()) {
            return sayNone();
        }
        paragraph(lines.stream().limit(MAX_ROWS).map(line -> "- " + line).collect(Collectors.joining("\n")));
        return countOmitted(lines.size() - MAX_ROWS);
    }

    /** Adds a command or its output as a code block. The fence is longer than any run of backticks inside. */
    Markdown verbatim(String content) {
        String fence = "`".repeat(Math.max(3, longestRunOfBackticks(content) + 1));
        return paragraph(fence + "text\n" + printable(content).stripTrailing() + "\n" + fence);
    }

    Markdown sayNone() {
        return paragraph("None.");
    }

    private Markdown countOmitted(int rows) {
        return rows > 0 ? paragraph("… and " + rows + " more.") : this;
    }

    int length() {
        return text.length();
    }

    @Override
    public String toString() {
        return text.toString();
    }

    /** Keeps the beginning and the end of a long text, and says how many characters were left out. */
    static String abridge(String content, int maxCharacters) {
        if (content.length() <= maxCharacters) {
            return content;
        }
        int half = maxCharacters / 2;
        return content.substring(0, half)
                + "\n… " + (content.length() - 2 * half) + " characters left out …\n"
                + content.substring(content.length() - half);
    }

    private static String cell(String content) {
        String line = oneLine(content);
        if (line.isEmpty()) {
            return " ";
        }
        return code(line.length() <= MAX_CELL ? line : line.substring(0, MAX_CELL - 1) + "…")
                .replace("|", "\\|");
    }

    /** Wraps the text in a code span, in which GitHub ignores mentions, links and markup. */
    static String code(String content) {
        String ticks = "`".repeat(longestRunOfBackticks(content) + 1);
        String pad = content.startsWith("`") || content.endsWith("`") ? " " : "";
        return ticks + pad + oneLine(content) + pad + ticks;
    }

    /** Escapes prose so that GitHub sees no markup, mention or issue number in it. */
    static String plain(String content) {
        return oneLine(content)
                .replaceAll("([\\\\`*_{}\\[\\]<>|~])", "\\\\$1")
                .replace("@", "@\u200B")
                .replaceAll("#(?=\\d)", "#\u200B");
    }

    private static int longestRunOfBackticks(String content) {
        return Arrays.stream(content.split("[^`]+"))
                .mapToInt(String::length)
                .max()
                .orElse(0);
    }

    private static String oneLine(String content) {
        return printable(content).strip().replaceAll("\\s*\\R\\s*", " ");
    }

    private static String printable(String content) {
        return content.replaceAll("\u001B\\[[0-9;]*[A-Za-z]", "").replaceAll("[\\p{Cntrl}&&[^\\n\\t]]", "");
    }
}
