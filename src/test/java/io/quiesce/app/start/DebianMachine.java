package io.quiesce.app.start;

import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A Debian of its own, in which a test is root. It shares the kernel and the network with this machine, and neither files,
 * users nor processes. All of it is gone when the test ends.
 */
final class DebianMachine implements AutoCloseable {

    /** The root file system that {@code .ci/debian} builds. */
    private static final Path ROOT = Path.of("target/debian").toAbsolutePath();

    private static final Path PACKAGE = Path.of("target/quiesce.deb").toAbsolutePath();
    private static final String OVER = "--- over: ";

    private final Process shell;
    private final BufferedWriter in;
    private final BufferedReader out;

    /** The exit code of a script, and its standard output and error together. */
    record Said(int code, String text) {}

    /** Returns why the Debian cannot run on this machine, or empty if it can. */
    static Optional<String> missing() throws IOException, InterruptedException {
        if (!Files.exists(ROOT.resolve("usr/bin/lintian"))) {
            return Optional.of("a Debian is missing: run .ci/debian");
        }
        if (!Files.exists(PACKAGE)) {
            return Optional.of("the package is missing: it needs the profile deb");
        }
        Process mounts = new ProcessBuilder("unshare", "--mount", "mount", "-t", "tmpfs", "tmpfs", "/mnt").start();
        return mounts.waitFor() == 0 ? Optional.empty() : Optional.of("it needs root and mounts");
    }

    /** @param scratch an empty folder */
    DebianMachine(Path scratch) throws IOException {
        shell = new ProcessBuilder(
                        "unshare",
                        "--mount",
                        "--pid",
                        "--fork",
                        "--kill-child",
                        "sh",
                        "src/test/debian/enter",
                        ROOT.toString(),
                        scratch.toString(),
                        PACKAGE.toString())
                .redirectErrorStream(true)
                .start();
        in = shell.outputWriter();
        out = shell.inputReader();
    }

    /** Runs a script as root in root's home directory. Stops at the first line that fails. */
    Said run(String script) throws IOException {
        in.write("cat > /run/script <<'--- end'\n" + script.strip() + "\n--- end\n");
        in.write("sh -e /run/script < /dev/null 2>&1; printf '\\n" + OVER + "%s\\n' $?\n");
        in.flush();
        StringBuilder text = new StringBuilder();
        for (String line = out.readLine(); line != null; line = out.readLine()) {
            if (line.startsWith(OVER)) {
                return new Said(Integer.parseInt(line.substring(OVER.length())), text.toString());
            }
            text.append(line).append('\n');
        }
        throw new AssertionError("the shell has ended:\n" + text);
    }

    @Override
    public void close() throws InterruptedException {
        // its children end with it
        Stream.concat(shell.descendants(), Stream.of(shell.toHandle())).forEach(ProcessHandle::destroyForcibly);
        shell.waitFor(10, TimeUnit.SECONDS);
    }
}
