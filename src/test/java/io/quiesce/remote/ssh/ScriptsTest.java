package io.quiesce.remote.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.core.command.Command;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the launch script in a real shell when something on the node goes wrong. */
class ScriptsTest {

    /** Outlasts the expected waits. A script that wrongly waits for this job reports that it has ended. */
    private static final String LONG = "command -p sleep 3";

    /** Fills the buffer of a pipe. */
    private static final String FILL = "dd if=/dev/zero bs=65536 count=1 2>&-; ";

    @TempDir
    private Path home;

    private Path programs;

    @BeforeEach
    void programs() throws IOException {
        programs = Files.createDirectory(home.resolve("bin"));
    }

    @Test
    void launchReturnsIfItsTimerFiresBeforeTheShellWaits() throws Exception {
        Process node = start(FILL + launch(LONG, Duration.ofMillis(10)));

        assertThat(node.waitFor(500, TimeUnit.MILLISECONDS))
                .as("cannot speak yet")
                .isFalse();
        assertThat(output(node)).endsWith("quiesce started\nquiesce running\n");
    }

    @Test
    void launchReturnsAtOnceIfItsSleepIsKilled() throws Exception {
        program("sleep", "kill $$");

        assertThat(output(start(launch(LONG, Duration.ofMinutes(1))))).isEqualTo("quiesce started\nquiesce running\n");
        // the job has only just begun, and would create files while JUnit removes the home directory
        await().atMost(Duration.ofMinutes(1)).until(() -> Files.exists(home.resolve(".quiesce/one/rc")));
    }

    @Test
    void anActThatCouldNotBeginIsLostAndNotRunning() throws Exception {
        program("setsid", "exit 127");

        assertThat(output(start(launch("true", Duration.ofMinutes(1))))).isEqualTo("quiesce started\nquiesce lost\n");
    }

    @Test
    void aFullDiskKeepsNoExitCodeRatherThanAnEmptyOne() throws Exception {
        String output = output(start(launch("ln -s /dev/full .quiesce/one/rc", Duration.ofMinutes(1))));

        assertThat(output).isEqualTo("quiesce started\nquiesce lost\n");
        assertThat(Files.isSymbolicLink(home.resolve(".quiesce/one/rc"))).isFalse();
    }

    @Test
    void inputThatFindsNoRoomIsRefusedInTheWordsOfTheHost() throws Exception {
        program("cat", "command -p cat > /dev/full");
        Command command = Command.change("one", "true", Duration.ofMinutes(2)).withInput("four");
        Process node = start(Scripts.launch(command, Duration.ofMinutes(1), 1000, false, List.of()));
        try (OutputStream input = node.getOutputStream()) {
            input.write("four".getBytes(StandardCharsets.UTF_8));
        }

        assertThat(output(node))
                .isEqualTo(
                        "quiesce refused the input did not arrive whole: cat: write error: No space left on device\n");
        assertThat(home.resolve(".quiesce")).isEmptyDirectory();
    }

    /** Imitates a ps that supports none of the script's options. */
    @Test
    void aFailingPsNeverReportsAnActAsGone() throws Exception {
        output(start(launch(LONG, Duration.ofMillis(10))));
        program("ps", "echo 'ps: invalid option -- a' >&2; exit 1");

        Process stop = start(Scripts.stop("one", true, false));
        assertThat(output(stop)).isEmpty();
        assertThat(stop.waitFor()).isEqualTo(1);
        assertThat(start(Scripts.stop("on", false, false)).waitFor()).isEqualTo(1);
        assertThat(output(start(launch("true", Duration.ofMillis(10)))))
                .isEqualTo("quiesce attached\nquiesce running\n");
    }

    @Test
    void theOutputOfADaemonIsDiscardedOnceItsFileIsDeleted() throws Exception {
        String daemon = "(echo chatter; until [ -e end ]; do sleep 0.1; done) &";
        assertThat(output(start(launch(daemon, Duration.ofMinutes(1))))).contains("quiesce exited 0");
        // a second name keeps the file in view after its deletion
        Path out = Files.createLink(home.resolve("out"), home.resolve(".quiesce/one/out"));
        try {
            await().atMost(Duration.ofMinutes(1)).until(() -> Files.size(out) > 0);

            output(start(Scripts.remove(List.of("one"), false)));

            await().atMost(Duration.ofMinutes(1)).until(() -> Files.size(out) == 0);
        } finally {
            Files.createFile(home.resolve("end"));
            assertThat(start("flock out true").waitFor())
                    .as("the end of all that had the file open")
                    .isZero();
        }
    }

    private static String launch(String line, Duration patience) {
        return Scripts.launch(Command.change("one", line, Duration.ofMinutes(2)), patience, 1000, false, List.of());
    }

    private void program(String name, String script) throws IOException {
        Path program = Files.writeString(programs.resolve(name), "#!/bin/sh\n" + script + "\n");
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
    }

    private Process start(String script) throws IOException {
        ProcessBuilder shell = new ProcessBuilder("sh", "-c", script).directory(home.toFile());
        shell.environment().merge("PATH", programs.toString(), (path, first) -> first + ":" + path);
        return shell.start();
    }

    private static String output(Process node) throws IOException {
        return new String(node.getInputStream().readAllBytes()).replace("\0", "");
    }
}
