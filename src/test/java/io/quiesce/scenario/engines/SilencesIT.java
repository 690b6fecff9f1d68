package io.quiesce.scenario.engines;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.scenario.Desk;
import io.quiesce.scenario.LabHosts;
import io.quiesce.scenario.RealAlertmanager;
import io.quiesce.scenario.Run;
import io.quiesce.support.Part;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real engine silences hosts of the lab in the real Alertmanager. */
@Tag(Part.PROGRAMS)
class SilencesIT {

    private static final Duration LASTS = Duration.ofSeconds(10);
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Map<String, Object> START = Map.of("cluster", "hosts-lab", "reason", "patch night");

    private final RealAlertmanager alertmanager = new RealAlertmanager();

    @TempDir
    private Path directory;

    @AfterEach
    void stopAlertmanager() {
        alertmanager.close();
    }

    @Test
    void aSilenceFollowsTheWorkAndLapsesWithAKilledEngine() throws Exception {
        alertmanager.start(directory);
        fire("NodeDown db-1:9100", "NodeDown db-2:9100", "NodeDown db-10:9100", "QuiesceAlarm db-1");
        try (Forked lab = Forked.lab(directory, 0.1)) {
            LabHosts hosts = new LabHosts(lab.awaitPort(), "hosts-lab");
            hosts.fault("db-1", "does-not-boot", Map.of());
            String reboot;
            try (Forked engine = engine()) {
                Run run = Run.start(engine.awaitPort(), "hosts-reboot-host", Run.with(START, "node", "db-1"));
                run.awaitTask("Task_ApprovePlan");
                assertThat(silenced()).isEmpty();
                run.approve();
                reboot = run.id();

                await().atMost(PATIENCE).until(() -> !hosts.effects("node off").isEmpty());
                assertThat(silenced()).containsExactly("NodeDown db-1:9100");
                awaitSilenced(LASTS.plusSeconds(2), "NodeDown db-1:9100");
                assertThat(alertmanager.api().get("/api/v2/silences").body()).hasSize(1);

                engine.kill();
                awaitSilenced(Duration.ZERO);
            }
            try (Forked engine = engine()) {
                int port = engine.awaitPort();
                awaitSilenced(Duration.ZERO, "NodeDown db-1:9100");
                hosts.fix("db-1", "does-not-boot");
                hosts.power("db-1", "off");
                hosts.power("db-1", "on");
                assertThat(new Run(port, reboot, "hosts-lab").end()).isEqualTo("End_HostIsBack");
                awaitSilenced(Duration.ZERO);

                assertThat(approved(port, "hosts-shutdown").end()).isEqualTo("End_HostsAreOff");
                awaitSilenced(LASTS.plusSeconds(2), "NodeDown db-1:9100", "NodeDown db-2:9100");
                assertThat(approved(port, "hosts-restart").end()).isEqualTo("End_HostsAreBack");
                awaitSilenced(Duration.ZERO);

                alertmanager.close();
                Run unsilenced = approved(port, "hosts-shutdown");
                assertThat(unsilenced.end()).isEqualTo("End_HostsAreOff");
                assertThat(new String(
                                new Desk(port, "auditor").file("/runs/" + unsilenced.id() + "/record.html"),
                                StandardCharsets.UTF_8))
                        .contains("The silences in Alertmanager could not be updated")
                        .doesNotContain("quiesce:lab");
            }
        }
    }

    private Forked engine() {
        return Forked.engine(
                directory, "--quiesce.silences.url=" + alertmanager.url(), "--quiesce.silences.lasts=" + LASTS);
    }

    private static Run approved(int port, String runbook) {
        Run run = Run.start(port, runbook, START);
        run.approve();
        return run;
    }

    /** @param alerts each reads like "NodeDown db-1": its name, and its instance */
    private void fire(String... alerts) {
        String end = Instant.now().plus(Duration.ofHours(1)).toString();
        Desk.Answer answer = alertmanager
                .api()
                .post(
                        "/api/v2/alerts",
                        Stream.of(alerts)
                                .map(alert -> alert.split(" "))
                                .map(words -> Map.of(
                                        "labels", Map.of("alertname", words[0], "instance", words[1]), "endsAt", end))
                                .toList());
        assertThat(answer.ok()).as(answer.message()).isTrue();
    }

    private void awaitSilenced(Duration throughout, String... alerts) {
        await().atMost(PATIENCE)
                .during(throughout)
                .pollInterval(Duration.ofMillis(500))
                .untilAsserted(() -> assertThat(silenced()).containsExactlyInAnyOrder(alerts));
    }

    private List<String> silenced() {
        return alertmanager
                .api()
                .get("/api/v2/alerts?active=false")
                .body()
                .valueStream()
                .map(alert -> alert.at("/labels/alertname").asText() + " "
                        + alert.at("/labels/instance").asText())
                .toList();
    }
}
