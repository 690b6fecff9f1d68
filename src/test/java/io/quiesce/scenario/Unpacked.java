package io.quiesce.scenario;

import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The Debian packages that {@code .ci/programs} unpacks. */
public final class Unpacked {

    public static final Path ROOT = Path.of("target/programs").toAbsolutePath();

    private Unpacked() {}

    /** Returns the path of a program, or skips the test if it is missing. */
    public static Path program(String path) {
        Path program = ROOT.resolve(path);
        assumeThat(Files.isExecutable(program))
                .as("%s is missing: run .ci/programs", program)
                .isTrue();
        return program;
    }

    /** The folders of the shared libraries, for {@code LD_LIBRARY_PATH}. */
    public static String libraries() {
        try (Stream<Path> files =
                Files.find(ROOT, 4, (file, any) -> file.toString().matches(".*/lib.*\\.so\\.\\d+"))) {
            return files.map(file -> file.getParent().toString()).distinct().collect(Collectors.joining(":"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
