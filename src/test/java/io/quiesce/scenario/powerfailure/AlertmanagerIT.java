package io.quiesce.scenario.powerfailure;

import static io.quiesce.record.transcript.TestRows.texts;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.FreePort;
import io.quiesce.Part;
import io.quiesce.Runs;
import io.quiesce.scenario.Desk;
import io.quiesce.scenario.Run;
import io.quiesce.scenario.openvstorage.PowerScenarioIT;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.security.crypto.bcrypt.BCrypt;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.context.TestPropertySource;

/** Sends the alerts of a power failure to the real Alertmanager, which demands a login. */
@DirtiesContext
@TestPropertySource(
        properties = {
            "spring.datasource.url=jdbc:h2:mem:alertmanager;DB_CLOSE_DELAY=-1",
            "quiesce.lab-directory=${labDirectory:target/lab-it}-alertmanager",
            "quiesce.notices.groups.operator.webhook-form=alertmanager"
        })
@Tag(Part.PROGRAMS)
class AlertmanagerIT extends PowerScenarioIT {

    private static final int PORT = FreePort.find();
    private static final Desk ALERTMANAGER = new Desk(PORT, "quiesce");

    private static Process server;

    @BeforeAll
    static void startAlertmanager(@TempDir Path folder) throws IOException, InterruptedException {
        Path program = Unpacked.program("usr/bin/prometheus-alertmanager");
        assumeThat(withTemplates("true").start().waitFor())
                .as("this user can mount in a namespace of its own")
                .isZero();
        Files.writeString(folder.resolve("config.yml"), "route: {receiver: nobody}\nreceivers: [{name: nobody}]\n");
        String password = BCrypt.hashpw("lab", BCrypt.gensalt(4));
        Files.writeString(folder.resolve("web.yml"), "basic_auth_users: {quiesce: '%s'}\n".formatted(password));
        server = withTemplates(
                        program.toString(),
                        "--config.file=config.yml",
                        "--web.config.file=web.yml",
                        "--storage.path=data",
                        "--web.listen-address=127.0.0.1:" + PORT,
                        "--cluster.listen-address=")
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(Unpacked.ROOT.resolve("alertmanager.log").toFile())
                .start();
        await().atMost(Runs.PATIENCE)
                .ignoreExceptions()
                .until(() -> ALERTMANAGER.get("/api/v2/alerts").ok());
        assertThat(new Desk(PORT, "").get("/api/v2/alerts").status()).isEqualTo(401);
    }

    /** Debian's build reads its templates from {@code /usr/share}, so it gets a private view of that folder. */
    private static ProcessBuilder withTemplates(String... command) {
        String overlay = "mount -t overlay -o ro,lowerdir=\"$0\":/usr/share overlay /usr/share && exec \"$@\"";
        ProcessBuilder process =
                new ProcessBuilder("unshare", "--mount", "sh", "-c", overlay, Unpacked.ROOT + "/usr/share");
        process.command().addAll(List.of(command));
        return process;
    }

    @AfterAll
    static void stopAlertmanager() {
        if (server != null) {
            server.destroyForcibly().onExit().join();
        }
    }

    @DynamicPropertySource
    static void webhook(DynamicPropertyRegistry properties) {
        properties.add("quiesce.notices.groups.operator.webhook", () -> "http://quiesce:lab@127.0.0.1:%d/api/v2/alerts"
                .formatted(PORT));
    }

    @Test
    void oneAlertFiresAndStaysUntilThePowerIsBack() {
        Run run = reportPowerFailure(() -> {});
        awaitAlarm("needs an answer");
        await().atMost(PATIENCE).until(() -> firing("QuiesceQuestion").size() == 1);
        assertThat(firing("QuiesceAlarm")).singleElement().satisfies(alert -> assertThat(
                        alert.at("/labels/severity").asText())
                .isEqualTo("critical"));

        ups().delete(REPORT);

        endWithoutPeople(run);
        awaitResolved("QuiesceAlarm");
        awaitResolved("QuiesceQuestion");
        assertThat(notes(run)).noneMatch(note -> note.contains("quiesce:lab") || note.contains("Could not tell"));
    }

    @Test
    void aPlanApprovedInAdvanceAsksNobodyAndTheEndOfTheRunResolvesTheAlert() {
        approveInAdvance();
        Run run = reportPowerFailure(() -> {});
        await().atMost(PATIENCE).until(() -> !decisions(run).isEmpty());
        awaitAlarm("Quiesce makes a plan");

        run.abort("operator", "the generator runs");

        run.end();
        awaitResolved("QuiesceAlarm");
        assertThat(texts(
                        jdbc,
                        "select m.kind from notice n join matter m on m.no = n.matter_no where n.root_id = ?",
                        run.id()))
                .contains("ALARM")
                .doesNotContain("QUESTION");
    }

    @Test
    void theAlertOfAShutdownThatCannotBeginIsResolvedToo() {
        assertThat(ups().post("/power-failure?cluster=vx-lab", null).status()).isEqualTo(409);
        awaitAlarm("cannot begin");

        ups().delete("/power-failure?cluster=vx-lab");

        awaitResolved("QuiesceAlarm");
    }

    private static void awaitAlarm(String summary) {
        await().atMost(PATIENCE).until(() -> firing("QuiesceAlarm").stream()
                .anyMatch(alert -> alert.at("/annotations/summary").asText().contains(summary)));
    }

    private static void awaitResolved(String name) {
        await().atMost(Runs.PATIENCE)
                .untilAsserted(() -> assertThat(firing(name)).isEmpty());
    }

    private static List<JsonNode> firing(String name) {
        return ALERTMANAGER
                .get("/api/v2/alerts?filter=alertname%3D" + name)
                .body()
                .valueStream()
                .toList();
    }
}
