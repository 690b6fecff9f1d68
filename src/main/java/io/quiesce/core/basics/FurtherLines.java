package io.quiesce.core.basics;

import java.util.regex.Pattern;

/** Keeps a text of several lines from passing its later lines off as Quiesce's own. Pure. */
public final class FurtherLines {

    private static final Pattern BREAK = Pattern.compile("\\R");

    private FurtherLines() {}

    /** Indents and marks each line but the first. */
    public static String marked(String text) {
        return BREAK.matcher(text).replaceAll("\n  | ");
    }
}
