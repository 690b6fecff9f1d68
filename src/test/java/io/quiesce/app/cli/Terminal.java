package io.quiesce.app.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.Quiesce;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;

/** Bash on a pseudo-terminal of {@code script}, with {@code quiesce} on its path. A test types as a person does. */
public final class Terminal implements AutoCloseable {

    private static final String PROMPT = "$ ";

    private final Process script;
    private final Path capture;
    private int read;

    /** @param folder an empty folder, which becomes the working directory */
    public Terminal(Path folder, Map<String, String> environment) throws IOException {
        Path bin = Files.createDirectory(folder.resolve("bin"));
        Files.writeString(bin.resolve("quiesce"), "#!/bin/sh\nexec " + launcher() + " \"$@\"\n");
        Files.setPosixFilePermissions(bin.resolve("quiesce"), PosixFilePermissions.fromString("rwx------"));
        capture = folder.resolve("capture");
        // a build that runs in the background would pass on that Ctrl-C is ignored
        String shell = "stty cols %d rows 50; exec env --default-signal=INT PS1='%s' bash --norc --noediting"
                .formatted(Screen.COLUMNS, PROMPT);
        ProcessBuilder builder = new ProcessBuilder("script", "--quiet", "--flush", "--command", shell, "/dev/null");
        builder.environment().clear();
        builder.environment().putAll(environment);
        builder.environment()
                .putAll(Map.of(
                        "PATH", bin + ":" + System.getenv("PATH"),
                        "HOME", folder.toString(),
                        "HISTFILE", "/dev/null",
                        "TERM", "xterm",
                        "LC_ALL", "C.UTF-8"));
        script = builder.directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(capture.toFile())
                .start();
        expect(PROMPT);
    }

    /** Runs one command as the operator of a server, and returns what it has printed. */
    public static String printed(Path folder, int port, String command) throws IOException {
        Map<String, String> login = Map.of(
                "QUIESCE_SERVER", "http://127.0.0.1:" + port, "QUIESCE_USER", "operator", "QUIESCE_PASSWORD", "lab");
        try (Terminal terminal = new Terminal(folder, login)) {
            return terminal.type(command + "\n").awaitPrompt().text();
        }
    }

    private static String launcher() {
        String java = "'" + Path.of(System.getProperty("java.home"), "bin", "java") + "' -XX:TieredStopAtLevel=1";
        String classPath = String.join(
                ":",
                Stream.of(System.getProperty("java.class.path").split(":"))
                        .map(entry -> Path.of(entry).toAbsolutePath().toString())
                        .toList());
        return java + " -cp '" + classPath + "' " + Quiesce.class.getName();
    }

    public Terminal type(String keys) throws IOException {
        script.getOutputStream().write(keys.getBytes(UTF_8));
        script.getOutputStream().flush();
        return this;
    }

    /** Waits until this text follows what was expected last. */
    public Terminal expect(String text) {
        await().atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofMillis(50))
                .until(() -> output().indexOf(text, read) >= 0 || output().indexOf("\n" + PROMPT, read) >= 0);
        assertThat(output().substring(read)).as("%s", screen().text()).contains(text);
        read = output().indexOf(text, read) + text.length();
        return this;
    }

    /** Waits for the end of the command, and returns the screen at that moment. */
    public Screen awaitPrompt() {
        expect("\n" + PROMPT);
        return screen();
    }

    public int exitCode() throws IOException {
        type("echo \"exit\"=$?\n").expect("exit=");
        int from = read;
        awaitPrompt();
        return Integer.parseInt(output().substring(from).lines().findFirst().orElseThrow());
    }

    /** All output so far, with its escape sequences. */
    public String output() {
        try {
            return new String(Files.readAllBytes(capture), UTF_8);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private Screen screen() {
        return new Screen(output());
    }

    @Override
    public void close() {
        Stream.concat(script.descendants(), Stream.of(script.toHandle()))
                .toList()
                .forEach(ProcessHandle::destroyForcibly);
        script.onExit().join();
    }
}
