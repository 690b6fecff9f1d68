package io.quiesce.core.basics;

/** Truncates a text for display. Pure. */
public final class Excerpt {

    private Excerpt() {}

    /** @param longest the maximum number of characters, including the ellipsis */
    public static String of(String text, int longest) {
        return text.length() <= longest ? text : text.substring(0, longest - 1) + "…";
    }
}
