package io.quiesce.lab;

import io.quiesce.lab.state.LabException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Finds the Python that runs the lab's programs. */
public final class LabPython {

    /**
     * A Linux distribution's optimised build starts much faster than one of pyenv, and most commands start it. On macOS,
     * that path may only offer an installation.
     */
    private static final List<String> CANDIDATES =
            "Linux".equals(System.getProperty("os.name")) ? List.of("/usr/bin/python3", "python3") : List.of("python3");

    /** Debian's python3-minimal lacks the imported modules. */
    private static final String ASK =
            "import json, sys, xml.etree; print(sys.executable if sys.version_info >= (3, 9) else '')";

    private LabPython() {}

    /**
     * Returns the real interpreter. A wrapper in PATH may not work in a node's environment.
     *
     * @throws LabException if there is no Python 3.9 or later
     */
    public static Path find() {
        return firstUsable(CANDIDATES);
    }

    static Path firstUsable(List<String> candidates) {
        for (String candidate : candidates) {
            Optional<Path> found = interpreterBehind(candidate);
            if (found.isPresent()) {
                return found.get();
            }
        }
        throw new LabException("the lab's programs need Python 3.9 or later, but each of " + candidates
                + " is missing, older or broken; install it (Debian: apt install python3), or set quiesce.inventory"
                + " to use real clusters");
    }

    private static Optional<Path> interpreterBehind(String program) {
        try {
            Process asking = new ProcessBuilder(program, "-SEs", "-c", ASK)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            String answer = new String(asking.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
            return asking.waitFor() == 0 && !answer.isEmpty()
                    ? Optional.of(Path.of(answer).toAbsolutePath())
                    : Optional.empty();
        } catch (IOException missing) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LabException("interrupted while waiting for " + program);
        }
    }
}
