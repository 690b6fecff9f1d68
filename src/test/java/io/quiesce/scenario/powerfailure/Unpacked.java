package io.quiesce.scenario.powerfailure;

import static org.assertj.core.api.Assumptions.assumeThat;

import java.nio.file.Files;
import java.nio.file.Path;

/** The Debian packages that {@code .ci/power} unpacks. */
final class Unpacked {

    static final Path ROOT = Path.of("target/power").toAbsolutePath();

    private Unpacked() {}

    /** Returns the path of a program, or skips the test if it is missing. */
    static Path program(String path) {
        Path program = ROOT.resolve(path);
        assumeThat(Files.isExecutable(program))
                .as("%s is missing: run .ci/power", program)
                .isTrue();
        return program;
    }
}
