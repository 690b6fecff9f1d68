package io.quiesce.scenario.engines;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.app.cli.Terminal;
import io.quiesce.support.Part;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The server is killed during a rolling reboot, and the person at the terminal has nothing to do. */
@Tag(Part.CRASH)
class FollowAcrossRestartIT {

    @TempDir
    Path directory;

    @Test
    void runFollowsToTheEnd() throws IOException {
        try (Forked lab = Forked.lab(directory, 0.05)) {
            lab.awaitPort();
            try (Forked first = engine(0);
                    Terminal terminal = terminal(first.awaitPort())) {
                terminal.type("quiesce run hosts-rolling-reboot hosts-lab --reason restart\n")
                        .expect("Your answer");
                terminal.type("approve\n").expect("db-1 started");

                first.kill();
                terminal.expect("Trying again");

                try (Forked second = engine(first.portSoFar())) {
                    String screen = terminal.awaitPrompt().text();

                    assertThat(screen).containsSubsequence("The server is back.", "db-2 done");
                    assertThat(terminal.exitCode())
                            .as("%s%n%s", screen, second.output())
                            .isZero();
                }
            }
        }
    }

    private Forked engine(int port) {
        return Forked.start(
                directory,
                "engine",
                List.of(
                        "--inventory=lab/inventory.yml",
                        "--quiesce.lab=true",
                        "--server.address=127.0.0.1",
                        "--server.port=" + port));
    }

    private Terminal terminal(int port) throws IOException {
        return new Terminal(
                Files.createDirectory(directory.resolve("home")),
                Map.of(
                        "QUIESCE_SERVER",
                        "http://127.0.0.1:" + port,
                        "QUIESCE_USER",
                        "operator",
                        "QUIESCE_PASSWORD",
                        "lab"));
    }
}
