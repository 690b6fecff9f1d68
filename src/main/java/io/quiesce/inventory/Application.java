package io.quiesce.inventory;

/**
 * A program that uses shared volumes and that no cluster monitor manages. A shell on the node runs its command lines
 * verbatim.
 *
 * @param name unique in the cluster
 * @param running a command line that exits with 0 if the application runs on the node, and with 1 if not
 */
public record Application(String name, String running, String halt, String start) {

    static final String EXPECTED_LINE = "a command line for a shell of the node, on one line";

    public Application {
        Names.require("application", name);
        requireLine(name, "running", running);
        requireLine(name, "halt", halt);
        requireLine(name, "start", start);
    }

    static boolean isLine(String text) {
        return !text.isBlank() && text.lines().count() == 1;
    }

    private static void requireLine(String name, String verb, String line) {
        if (!isLine(line)) {
            throw new IllegalArgumentException(
                    "%s of the application %s is '%s', expected %s".formatted(verb, name, line, EXPECTED_LINE));
        }
    }
}
