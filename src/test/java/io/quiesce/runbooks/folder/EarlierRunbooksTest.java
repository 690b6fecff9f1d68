package io.quiesce.runbooks.folder;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.runbooks.DryRun;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A user's edited copy of a runbook of the previous release still works with the current phases and forms. The test
 * resources hold the diagrams of that release, without their layout.
 */
class EarlierRunbooksTest {

    static Stream<String> runbooks() {
        return Shipped.RUNBOOKS.stream()
                .map(Runbook::id)
                .filter(id -> !id.matches("(ceph|hosts|site)-.*|.*-(status|reboot|reboot-node)"));
    }

    @ParameterizedTest
    @MethodSource("runbooks")
    @ValueSource(strings = {"ceph-shutdown", "ceph-restart", "ceph-stop-host", "ceph-start-host"})
    void passEveryRuleWithThePhasesOfToday(String runbook) {
        assertThat(Shipped.broken(Shipped.earlier(runbook))).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("runbooks")
    void passEveryRuleAsTheyWere(String runbook) {
        assertThat(Shipped.broken(Shipped.released(runbook))).isEmpty();
    }

    @Test
    void aShutdownThatAsksForTheOutcomeEndsWhereItsFlushWasAbandoned() {
        try (DryRun run = new DryRun(Shipped.earlier("open-vstorage-shutdown"))) {
            run.sets("sampleVirtualMachines", "drained", true)
                    .fail("beginFlush")
                    .start(
                            "open-vstorage-shutdown",
                            Map.of("cluster", "lab", "drainLimit", "PT30M", "masterCount", 3, "powerOffBackend", true))
                    .answer("Task_ApprovePlan", "approve")
                    .answer("Task_ResolveFailure", "abandon");

            assertThat(run.end()).isEqualTo("End_ShutdownWasAbandoned");
            assertThat(run.steps()).noneMatch(step -> step.startsWith("powerOffNodes"));
            assertThat(run.reached("Gateway_VolumesFlushed")).isNotNull();
        }
    }

    /** Somebody may have copied a phase too. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "approve-leave",
                "approve-plan",
                "approve-restart",
                "confirm-force",
                "decide-long-drain",
                "decide-long-flush",
                "decide-long-recovery",
                "decide-long-vm-drain",
                "decide-put-back",
                "decide-rabbitmq",
                "resolve-failure",
                "resolve-or-abandon",
                "resolve-services",
                "review-differences",
                "switch-on-by-hand"
            })
    void findEachFormThatPhasesHaveShown(String form) {
        assertThat(Path.of("forms", form + ".form")).isRegularFile();
    }
}
