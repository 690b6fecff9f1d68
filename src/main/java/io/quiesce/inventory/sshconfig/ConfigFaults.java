package io.quiesce.inventory.sshconfig;

import java.nio.file.Path;
import java.util.function.BiConsumer;

/**
 * Reports the faults of a configuration, each with its file and line.
 *
 * @param receiver takes what was found and what was expected
 */
record ConfigFaults(BiConsumer<String, String> receiver) {

    /** Names the keyword alone: the arguments of a command may hold a password. */
    void keyword(ConfigLine line, String expected) {
        report(line.file(), line.number(), line.keyword(), expected);
    }

    void value(ConfigLine line, String expected) {
        report(line.file(), line.number(), line.keyword() + " " + String.join(" ", line.arguments()), expected);
    }

    void file(Path file, String expected) {
        receiver.accept("'" + file + "'", expected);
    }

    void report(Path file, int number, String what, String expected) {
        String printable = what.replaceAll("\\p{Cntrl}", "?").replaceFirst("(?<=^.{80}).+", "…");
        receiver.accept("'%s' in line %d of %s".formatted(printable, number, file), expected);
    }
}
