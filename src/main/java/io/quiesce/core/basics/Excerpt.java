package io.quiesce.core.basics;

/** Truncates a text for display. Pure. */
public final class Excerpt {

    private Excerpt() {}

    /** @param maxLength the maximum number of characters, including the ellipsis */
    public static String truncate(String text, int maxLength) {
        return text.length() <= maxLength ? text : text.substring(0, maxLength - 1) + "…";
    }
}
