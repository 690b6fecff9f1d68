package io.quiesce.scenario.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.app.cli.Exit;
import io.quiesce.app.cli.Screen;
import io.quiesce.app.cli.Session;
import io.quiesce.app.cli.Terminal;
import io.quiesce.scenario.Desk;
import io.quiesce.scenario.ScenarioIT;
import io.quiesce.support.Part;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The command line works the lab's server. */
@Timeout(300)
@Tag(Part.PROGRAMS)
class CommandLineIT extends ScenarioIT {

    @Override
    public String cluster() {
        return "hosts-lab";
    }

    private String address() {
        return "http://localhost:" + port;
    }

    private List<String> powerEvents() {
        return hosts.effects().stream()
                .filter(effect -> effect.effect().startsWith("node "))
                .map(effect -> effect.node() + ": " + effect.effect())
                .toList();
    }

    /** Writes the picture for {@code docs/pictures}. */
    @Test
    void aRollingRebootFromATerminalAlone(@TempDir Path folder) throws IOException {
        try (Terminal terminal = new Terminal(folder, Map.of("QUIESCE_SERVER", address()))) {
            terminal.type("quiesce run hosts-rolling-reboot hosts-lab --reason 'patch day' --set patch=true"
                            + " --user operator\n")
                    .expect("Password of operator: ");
            terminal.type("lab\n").expect("Your answer");
            assertThat(powerEvents()).isEmpty();

            Screen screen = terminal.type("approve\n").awaitPrompt();

            Files.writeString(Path.of("target/terminal.svg"), screen.svg());
            assertThat(terminal.exitCode()).as(screen.text()).isZero();
            assertThat(screen.text()).containsSubsequence("Plan hash", "approve", "db-1 done", "db-2 done", "Done: ");
            assertThat(terminal.output()).as("the progress line").contains("1 of 2");
        }
        assertThat(powerEvents()).containsExactly("db-1: node off", "db-1: node on", "db-2: node off", "db-2: node on");
        assertThat(leases()).isZero();
    }

    @Test
    void aScriptWithATokenPlansStartsAnswersAndAborts() {
        Map<String, String> login = Map.of("QUIESCE_SERVER", address(), "QUIESCE_TOKEN", newToken());

        assertThat(call(login, "status hosts-lab --refresh", Exit.OK).out()).contains("hosts-rolling-reboot", "patch");
        assertThat(call(login, "plan hosts-shutdown hosts-lab --reason drill", Exit.OK)
                        .out())
                .contains("db-1", "Plan hash");

        JsonNode first = call(login, "run hosts-shutdown hosts-lab --reason drill --no-wait --json", Exit.FAULT)
                .json();
        String run = first.at("/detail/run/id").asText();
        assertThat(call(login, "plan --run " + run, Exit.OK).out())
                .contains(first.at("/questions/0/planHash").asText("no hash"));
        assertThat(call(login, "runs --state running", Exit.OK).out()).contains(run, "Waiting for an answer");
        call(login, "run hosts-shutdown hosts-lab --reason twice --no-wait", Exit.FAULT);
        call(login, "answer " + run + " approve --plan " + "0".repeat(64), Exit.FAULT);
        call(login, "answer " + run + " reject --comment later", Exit.OK);
        assertThat(call(login, "follow " + run, Exit.FAULT).out()).contains("Rejected: ");

        String second = call(login, "run hosts-shutdown hosts-lab --reason drill --no-wait --json", Exit.FAULT)
                .json()
                .at("/detail/run/id")
                .asText();
        call(login, "abort " + second + " --reason mistake", Exit.OK);
        assertThat(call(login, "follow " + second, Exit.FAULT).out()).containsIgnoringCase("aborted");
        assertThat(powerEvents()).isEmpty();
        assertThat(leases()).isZero();
    }

    private String newToken() {
        Map<String, String> request = Map.of(
                "name", UUID.randomUUID().toString(),
                "until", LocalDate.now().plusDays(30).toString());
        Desk.Answer made = new Desk(port, "operator").post("/api/v1/tokens", request);
        assertThat(made.ok()).as(made.message()).isTrue();
        return made.body().path("secret").asText();
    }

    private static Session call(Map<String, String> environment, String line, int exitCode) {
        Session session = Session.of(environment, "", false, line.split(" "));
        assertThat(session.exitCode())
                .as("%s%n%s%s", line, session.out(), session.err())
                .isEqualTo(exitCode);
        return session;
    }
}
