package io.quiesce.scenario.powerfailure;

import static io.quiesce.record.transcript.TestRows.texts;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.scenario.RealAlertmanager;
import io.quiesce.scenario.Run;
import io.quiesce.scenario.openvstorage.PowerScenarioIT;
import io.quiesce.support.Part;
import io.quiesce.support.Runs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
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

    private static final RealAlertmanager ALERTMANAGER = new RealAlertmanager();

    @BeforeAll
    static void startAlertmanager(@TempDir Path folder) throws IOException, InterruptedException {
        ALERTMANAGER.start(folder);
    }

    @AfterAll
    static void stopAlertmanager() {
        ALERTMANAGER.close();
    }

    @DynamicPropertySource
    static void webhook(DynamicPropertyRegistry properties) {
        properties.add("quiesce.notices.groups.operator.webhook", () -> ALERTMANAGER.url() + "/api/v2/alerts");
    }

    @Test
    void oneAlertFiresAndStaysUntilThePowerIsBack() {
        Run run = reportPowerFailure(() -> {});
        awaitAlarm("needs an answer");
        await().atMost(PATIENCE).until(() -> firing("QuiesceQuestion").size() == 1);
        assertThat(firing("QuiesceAlarm"))
                .singleElement()
                .satisfies(alert ->
                        assertThat(alert.at("/labels/severity").asText()).isEqualTo("critical"));

        ups().delete(REPORT);

        endWithoutPeople(run);
        awaitResolved("QuiesceAlarm");
        awaitResolved("QuiesceQuestion");
        assertThat(notes(run)).noneMatch(note -> note.contains("quiesce:lab") || note.contains("Could not notify"));
    }

    @Test
    void aPlanApprovedInAdvanceAsksNobodyAndTheEndOfTheRunResolvesTheAlert() {
        approveInAdvance();
        Run run = reportPowerFailure(() -> {});
        await().atMost(PATIENCE).until(() -> !decisions(run).isEmpty());
        awaitAlarm("planning the shutdown");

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
        await().atMost(PATIENCE)
                .until(() -> firing("QuiesceAlarm").stream()
                        .anyMatch(alert ->
                                alert.at("/annotations/summary").asText().contains(summary)));
    }

    private static void awaitResolved(String name) {
        await().atMost(Runs.PATIENCE)
                .untilAsserted(() -> assertThat(firing(name)).isEmpty());
    }

    private static List<JsonNode> firing(String name) {
        return ALERTMANAGER
                .api()
                .get("/api/v2/alerts?filter=alertname%3D" + name)
                .body()
                .valueStream()
                .toList();
    }
}
