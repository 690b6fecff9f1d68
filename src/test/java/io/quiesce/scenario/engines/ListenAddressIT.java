package io.quiesce.scenario.engines;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.quiesce.automation.notifications.WebhookReceiver;
import io.quiesce.scenario.Desk;
import io.quiesce.scenario.OwnProcesses;
import io.quiesce.support.Part;
import java.net.ConnectException;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A server with an inventory, as it starts without {@code server.address}. */
@Tag(Part.LAB)
class ListenAddressIT {

    private static final String UNREACHABLE = "Reports from other machines cannot arrive";
    private static final String EXPIRING = "The token 'ups' of powersupply expires at";

    @TempDir
    Path directory;

    @RegisterExtension
    final OwnProcesses processes = new OwnProcesses();

    private final WebhookReceiver webhook = new WebhookReceiver();

    private Forked start(String setting) {
        return Forked.start(
                directory,
                "engine",
                List.of("--server.port=0", "--quiesce.inventory=lab/inventory.yml", "--quiesce.lab=true", setting));
    }

    private static String warnings(int port) {
        return new Desk(port, "powersupply")
                .get("/power-failure?cluster=hosts-lab")
                .body()
                .at("/0/warnings")
                .toString();
    }

    @Test
    void itListensOnLoopbackAndSaysWhatKeepsAReportFromArriving() {
        processes.own(Forked.lab(directory, 0.05)).awaitPort();
        try (Forked engine = start("--quiesce.notices.groups.operator.webhook=" + webhook.address("/hook"))) {
            int port = engine.awaitPort();
            assertThat(engine.output()).contains("It listens on 127.0.0.1, so only this machine can reach it.");
            assertThatThrownBy(() -> new Socket("127.0.0.2", port).close()).isInstanceOf(ConnectException.class);

            LocalDate today = LocalDate.now();
            new Desk(port, "powersupply")
                    .post(
                            "/api/v1/tokens",
                            Map.of("name", "ups", "until", today.plusDays(5).toString()));
            new Desk(port, "operator")
                    .post("/in-advance?reason=battery&cluster=hosts-lab&until=" + today.plusDays(30), null);
            new Desk(port, "approver").post("/in-advance/1/approve", null);

            assertThat(warnings(port)).contains(UNREACHABLE, EXPIRING);
            await().atMost(Duration.ofMinutes(2))
                    .untilAsserted(
                            () -> assertThat(webhook.at("/hook").toString()).contains(UNREACHABLE, EXPIRING));
        }
        try (Forked engine = start("--server.address=127.0.0.1")) {
            assertThat(warnings(engine.awaitPort())).contains(EXPIRING).doesNotContain(UNREACHABLE);
        }
    }
}
