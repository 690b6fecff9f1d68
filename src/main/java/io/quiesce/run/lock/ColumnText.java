package io.quiesce.run.lock;

/** Fits a text that a host has reported into a column. */
final class ColumnText {

    private static final int MAX_LENGTH = 255;

    private ColumnText() {}

    static String cut(String text) {
        return text.substring(0, Math.min(text.length(), MAX_LENGTH));
    }
}
