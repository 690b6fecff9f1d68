package io.quiesce.power;

/** Formats a controller's output for a one-line message. */
final class ControllerExcerpt {

    private static final int LONGEST = 200;

    private ControllerExcerpt() {}

    static String of(String text) {
        String line = text.strip().replaceAll("[\\p{Cntrl}\\s]+", " ");
        return line.length() <= LONGEST ? line : line.substring(0, LONGEST) + "…";
    }
}
