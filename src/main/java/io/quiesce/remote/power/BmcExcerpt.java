package io.quiesce.remote.power;

/** Formats a BMC's output for a one-line message. */
final class BmcExcerpt {

    private static final int MAX_LENGTH = 200;

    private BmcExcerpt() {}

    static String shorten(String text) {
        String line = text.strip().replaceAll("[\\p{Cntrl}\\s]+", " ");
        return line.length() <= MAX_LENGTH ? line : line.substring(0, MAX_LENGTH) + "…";
    }
}
