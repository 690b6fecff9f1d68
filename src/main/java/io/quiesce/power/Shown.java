package io.quiesce.power;

/** Formats a controller's output for a one-line message. */
final class Shown {

    private Shown() {}

    /** Joins the text into one line and cuts it after {@code longest} characters. */
    static String of(String text, int longest) {
        String line = text.strip().replaceAll("[\\p{Cntrl}\\s]+", " ");
        return line.length() <= longest ? line : line.substring(0, longest) + "…";
    }
}
