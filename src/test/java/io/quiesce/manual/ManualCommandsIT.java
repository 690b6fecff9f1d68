package io.quiesce.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.scenario.Run;
import io.quiesce.scenario.ScenarioIT;
import io.quiesce.support.Part;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/** Types each {@code quiesce} command of the five chapters for daily use, and checks the output that they show. */
@Tag(Part.LAB)
@DirtiesContext
class ManualCommandsIT extends ScenarioIT {

    @TempDir
    private static Path lab;

    @TempDir
    private Path folder;

    private Reader reader;

    /** What other scenarios leave in effect would appear in the plans and results. */
    @DynamicPropertySource
    static void aLabOfItsOwn(DynamicPropertyRegistry properties) {
        properties.add("spring.datasource.url", () -> "jdbc:h2:mem:manual;DB_CLOSE_DELAY=-1");
        properties.add("quiesce.lab-directory", lab::toString);
        properties.add("quiesce.status.after-runs", () -> true);
        properties.add("quiesce.start.answer-within", () -> "1m");
    }

    @AfterEach
    void noCommandWasLeftOut() {
        assertThat(reader.commandsLeft()).isEmpty();
    }

    @Test
    void runs() throws IOException {
        reader = new Reader("runs.md", folder, port);

        reader.types("run hosts-reboot-host", fault("hosts-lab", "db-1", "service-will-not-stop"));
        reader.types("status db-east");
        reader.types("runs");
        reader.types("logs");
        reader.types("status db-east --refresh");
        reader.types("plan hosts-shutdown");

        reader.types("run ceph-stop-host");
        reader.types("status ceph-east", 1);
        reader.types("run ceph-start-host");

        Run mistake = start("hosts-shutdown", Map.of("cluster", "hosts-lab", "reason", "by mistake"));
        reader.turnsTo(mistake.id());
        reader.types("abort");
        assertThat(mistake.end()).containsIgnoringCase("aborted");
    }

    @Test
    void patching() throws IOException {
        reader = new Reader("patching.md", folder, port);

        Runnable repair = fault("hosts-lab", "db-2", "patch-fails");
        reader.types("run hosts-rolling-reboot", 130);
        reader.types("follow");
        reader.types("logs");

        Run series = start(
                "hosts-rolling-reboot",
                Map.of("cluster", "hosts-lab", "reason", "x", "patch", true, "onlyNodes", "db-2"));
        series.approve();
        new Run(port, series.id(), "hosts-lab/db-2").awaitTask("Task_ResolveFailure");
        reader.turnsTo(series.id());
        reader.types("answer");
        series.end();

        repair.run();
        reader.types("run hosts-rolling-reboot");
        reader.typesAndApproves("run hosts-rolling-restart");
    }

    @Test
    void openVStorage() throws IOException {
        reader = new Reader("stacks/open-vstorage.md", folder, port);

        reader.types("plan open-vstorage-shutdown");
        reader.types("plan open-vstorage-stop-server");
        reader.types("run open-vstorage-shutdown", fault("ovs-lab", "ovs-e1", "frozen-flush"));
        reader.types("run open-vstorage-restart");
        reader.typesAndApproves("run open-vstorage-stop-server");
        reader.typesAndApproves("run open-vstorage-restart");
        reader.typesAndApproves("run open-vstorage-reboot-node");
        reader.types("run open-vstorage-health-check");
    }

    @Test
    void veritas() throws IOException {
        reader = new Reader("stacks/veritas.md", folder, port);

        reader.types("plan vxvm-clean-leave");
        reader.types("run vxvm-clean-leave", fault("vx-lab", "vx-2", "process-holder"));
        reader.typesAndApproves("run vxvm-stop-node");
        reader.types("run vxvm-rejoin");
        reader.typesAndApproves("run vxvm-reboot-node");
        reader.types("run vxvm-assess-recovery");
        reader.types("run vxvm-shutdown");
        reader.typesAndApproves("run vxvm-restart");
    }

    @Test
    void powerFailure() throws IOException {
        reader = new Reader("power-failure.md", folder, port);

        reader.types("run site-shutdown");
        reader.types("runs");
        reader.types("run site-restart");
    }

    /** Injects a fault, and returns its repair. */
    private Runnable fault(String cluster, String node, String fault) {
        hosts.of(cluster).fault(node, fault, Map.of());
        return () -> hosts.of(cluster).fix(node, fault);
    }
}
