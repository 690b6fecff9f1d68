package io.quiesce.core.basics;

import java.util.regex.Pattern;

/** Marks the continuation lines of untrusted text, so that they cannot be mistaken for Quiesce's own output. Pure. */
public final class ContinuationLines {

    private static final Pattern BREAK = Pattern.compile("\\R");

    private ContinuationLines() {}

    /** Indents and marks each line but the first. */
    public static String marked(String text) {
        return BREAK.matcher(text).replaceAll("\n  | ");
    }
}
