package io.quiesce.inventory;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * A program that uses shared volumes and that no cluster monitor manages. A shell on the node runs its command lines,
 * in which the cluster's facts are filled in already.
 *
 * @param name unique in the cluster
 * @param running a command line that exits with 0 if the application runs on the node, and with 1 if not
 * @param nodes the names of the nodes where it may run; absent if that is every node
 * @param timeout how long a halt or a start may take before a person is asked; absent for the step's default
 */
public record Application(
        String name,
        String running,
        String halt,
        String start,
        Optional<Set<String>> nodes,
        Optional<Duration> timeout) {

    public static final String EXPECTED_LINE = "a single-line shell command";

    public Application {
        Names.require("application", name);
        requireLine(name, "running", running);
        requireLine(name, "halt", halt);
        requireLine(name, "start", start);
        nodes = nodes.map(Set::copyOf);
    }

    public boolean mayRunOn(String node) {
        return nodes.map(names -> names.contains(node)).orElse(true);
    }

    public static boolean isLine(String text) {
        return !text.isBlank() && text.lines().count() == 1;
    }

    private static void requireLine(String name, String verb, String line) {
        if (!isLine(line)) {
            throw new IllegalArgumentException(
                    "%s of the application %s is '%s', expected %s".formatted(verb, name, line, EXPECTED_LINE));
        }
    }
}
