package io.quiesce.app.cli.client;

import static io.quiesce.core.api.RunStatus.done;
import static io.quiesce.core.api.RunStatus.running;
import static io.quiesce.core.api.RunStatus.waiting;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.quiesce.app.cli.Terminal;
import io.quiesce.support.Part;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What only a real terminal shows. Each test starts a JVM. */
@Tag(Part.PROGRAMS)
class OnATerminalIT {

    private ScriptedServer server;
    private Terminal terminal;

    @BeforeEach
    void aRunWaitsForItsApproval(@TempDir Path folder) throws IOException {
        server = new ScriptedServer(HttpServer.create(ScriptedServer.LOOPBACK, 0));
        server.on("GET /clusters/racks/runbooks", Bodies.RUNBOOKS);
        server.on("POST /runs", Bodies.entry(running));
        server.on("GET /runs/r1", Bodies.run(waiting));
        server.on("GET /runs/r1/questions", List.of(Bodies.approval("h1", true)));
        server.on("GET /runs/r1/plan", Bodies.plan("h1", false));
        terminal = new Terminal(
                folder, Map.of("QUIESCE_SERVER", "http://127.0.0.1:" + server.port(), "QUIESCE_TOKEN", "qsc_1"));
    }

    @AfterEach
    void close() {
        terminal.close();
        server.close();
    }

    @Test
    void ctrlCLeavesTheRunGoingAndSaysHowToGoOn() throws IOException {
        terminal.type("quiesce run hosts-reboot racks --user ada\n").expect("Password of ada: ");
        terminal.type("hunter2\n").expect("Your answer");

        String screen = terminal.type("\003").awaitPrompt().text();

        assertThat(screen)
                .contains("The run continues.", "quiesce follow r1 --user ada", "quiesce abort r1")
                .doesNotContain("hunter2");
        assertThat(terminal.exitCode()).isEqualTo(130);
        assertThat(server.requests)
                .filteredOn(request -> request.method().equals("POST"))
                .hasSize(1);
    }

    @Test
    void aPromptEndsWhenSomebodyElseAnswers() throws IOException {
        terminal.type("quiesce follow r1\n").expect("Your answer");

        server.on("GET /runs/r1", Bodies.run(done));
        server.on("GET /runs/r1/questions", List.of());

        assertThat(terminal.awaitPrompt().text()).contains("Nothing was sent.", "Done: It is done.");
        assertThat(terminal.exitCode()).isZero();
    }

    @Test
    void aPipeApprovesNothing() throws IOException {
        terminal.type("yes approve | quiesce follow r1 --no-wait\n").awaitPrompt();

        assertThat(terminal.output()).contains("Plan hash: h1").doesNotContain("Your answer", "\033");
        assertThat(terminal.exitCode()).isEqualTo(1);
    }
}
