package io.quiesce.app.cli;

import java.util.regex.Pattern;

/**
 * A piece of output with its colour. Control characters are replaced, so text from a host or a file cannot move the
 * cursor or hide a line.
 */
public record Text(String value, Style style) {

    /** Control characters other than line feed and tab, and the marks that reverse the direction of writing. */
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\u202A-\\u202E\\u2066-\\u2069&&[^\\n\\t]]");

    /** How a terminal shows a text. */
    public enum Style {
        PLAIN("0"),
        BOLD("1"),
        FAINT("2"),
        BAD("31"),
        GOOD("32"),
        WARNING("33");

        private final String code;

        Style(String code) {
            this.code = code;
        }
    }

    public Text {
        value = CONTROL.matcher(value.replace("\r\n", "\n")).replaceAll("?");
    }

    /** Returns a {@code Text} as it is, and anything else as plain text. */
    static Text of(Object value) {
        return value instanceof Text text ? text : new Text(value.toString(), Style.PLAIN);
    }

    public static Text bold(String value) {
        return new Text(value, Style.BOLD);
    }

    public static Text faint(String value) {
        return new Text(value, Style.FAINT);
    }

    public static Text good(String value) {
        return new Text(value, Style.GOOD);
    }

    public static Text warning(String value) {
        return new Text(value, Style.WARNING);
    }

    public static Text bad(String value) {
        return new Text(value, Style.BAD);
    }

    Text onOneLine() {
        return new Text(value.strip().replaceAll("\\s*[\\n\\t]\\s*", " "), style);
    }

    int width() {
        return value.codePointCount(0, value.length());
    }

    String coloured() {
        return style == Style.PLAIN || value.isEmpty() ? value : "\033[" + style.code + "m" + value + "\033[0m";
    }
}
