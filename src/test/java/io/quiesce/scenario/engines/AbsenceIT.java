package io.quiesce.scenario.engines;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.automation.notifications.WebhookReceiver;
import io.quiesce.scenario.Desk;
import io.quiesce.scenario.LabHosts;
import io.quiesce.scenario.OwnProcesses;
import io.quiesce.scenario.Run;
import io.quiesce.steps.support.StepFailureReason;
import io.quiesce.support.Part;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Real engines on real files, after a long stop and after a restore. */
@Tag(Part.CRASH)
class AbsenceIT {

    private static final String HOSTS = "hosts-lab";
    private static final String FAILURE = "Task_ResolveFailure";

    @TempDir
    Path directory;

    @RegisterExtension
    final OwnProcesses processes = new OwnProcesses();

    private final WebhookReceiver webhook = new WebhookReceiver();

    private Forked engine() {
        return processes.own(
                Forked.engine(directory, "--quiesce.notices.groups.administrator.webhook=" + webhook.address("/hook")));
    }

    private LabHosts lab() {
        return new LabHosts(processes.own(Forked.lab(directory, 0.05)).awaitPort(), HOSTS);
    }

    @Test
    void aRunningPatchIsCollectedAndTheRebootWaitsForAPerson() {
        LabHosts hosts = lab();
        hosts.fault("db-2", "long-patch", Map.of("packages", 40));
        Forked first = engine();
        int port = first.awaitPort();
        Run begun = Run.start(
                port,
                "hosts-reboot-host",
                Map.of("cluster", HOSTS, "node", "db-2", "patch", true, "reason", "patches"));
        begun.approve();
        await().atMost(Run.PATIENCE).until(() -> changes(port, begun).contains("Unpacking package-1 "));
        first.kill();
        Forked.jdbc(directory)
                .sql("update last_work set worked_at = dateadd(day, -3, worked_at)")
                .update();

        int newPort = engine().awaitPort();

        Run run = new Run(newPort, begun.id(), HOSTS + "/db-2");
        assertThat(run.shown(FAILURE, "failure").asText()).contains("away for 72 h");
        assertThat(changes(newPort, run)).contains("Unpacking package-40 ");
        assertThat(hosts.journal("db-2")).noneMatch(line -> line.contains("shutdown -r"));
        run.resolveFailure(StepFailureReason.DOWNTIME, "retry");
        assertThat(run.end()).isEqualTo("End_HostIsBack");
        assertThat(hosts.journal("db-2")).anyMatch(line -> line.contains("shutdown -r"));
    }

    private static String changes(int port, Run run) {
        return new Desk(port, "operator")
                .get("/api/v1/runs/%s/changes".formatted(run.id()))
                .body()
                .toString();
    }

    @Test
    void aRestoreThatBringsAnAbortedRunBackIsReportedAndTheRunAsksAgain() throws IOException {
        LabHosts hosts = lab();
        Path file = directory.resolve(LeftBehind.DATABASE);
        String start = Instant.now().plus(Duration.ofHours(1)).toString();
        String id;
        try (Forked engine = engine()) {
            Run run = Run.start(
                    engine.awaitPort(),
                    "hosts-shutdown",
                    Map.of("cluster", HOSTS, "reason", "move", "notBefore", start));
            run.approve();
            id = run.id();
        }
        Path backup = Files.copy(file, directory.resolve("backup"));
        try (Forked engine = engine()) {
            int port = engine.awaitPort();
            Run run = new Run(port, id, HOSTS);
            assertThat(run.tasks()).as("after a short restart").isEmpty();
            run.abort("operator", "no longer wanted");
            run.end();
            new Desk(port, "auditor").post("/audit/verify", null);
        }

        Files.copy(backup, file, StandardCopyOption.REPLACE_EXISTING);

        Run run = new Run(engine().awaitPort(), id, HOSTS);
        assertThat(run.shown("Task_ApprovePlan", "planView").toString()).contains("The database was restored");
        await().atMost(Run.PATIENCE)
                .untilAsserted(() -> assertThat(webhook.at("/hook").toString())
                        .contains("Runs that were aborted, tokens that were revoked"));
        assertThat(hosts.off()).isEmpty();
    }

    @Test
    void theRunsInOldDataOfAnEarlierReleaseAsk() throws IOException {
        try (Upgrade upgrade = new Upgrade(
                directory,
                LeftBehind.FORMAT_7,
                database -> database.sql("delete from engine").update())) {
            LabHosts hosts = upgrade.hosts(Upgrade.CEPH);
            hosts.fix("ce-c1", "image-held");

            Run run = upgrade.earlierRun(Upgrade.CEPH);

            assertThat(run.shown(FAILURE, "failure").asText()).contains("Quiesce was away for");
            assertThat(hosts.objectsOf("flag set")).isEmpty();
        }
    }
}
