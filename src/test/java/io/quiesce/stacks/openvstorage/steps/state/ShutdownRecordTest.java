package io.quiesce.stacks.openvstorage.steps.state;

import static io.quiesce.stacks.openvstorage.node.Fixtures.toStop;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class ShutdownRecordTest {

    private static final Instant NOW = Instant.parse("2026-01-01T03:00:00Z");

    @Test
    void keepsAMachineAsItWasFirstSeen() {
        ShutdownRecord record = ShutdownRecord.EMPTY
                .withMachines(List.of(toStop("n1", "db", "running", true)))
                .withMachines(List.of(toStop("n1", "db", "in shutdown", true), toStop("n2", "web", "running", false)));

        assertThat(record.machines())
                .containsExactly(toStop("n1", "db", "running", true), toStop("n2", "web", "running", false));
    }

    @Test
    void forgetsNoMachineWhenTheStepIsRepeatedAfterAllAreOff() {
        ShutdownRecord record = ShutdownRecord.EMPTY
                .withMachines(List.of(toStop("n1", "db", "running", true)))
                .withMachines(List.of());

        assertThat(record.machines()).hasSize(1);
    }

    @Test
    void keepsTheOrderInWhichNodesWentDownAndEachOnce() {
        ShutdownRecord record = ShutdownRecord.EMPTY
                .withStopped("e2", NOW)
                .withStopped("e1", NOW.plus(Duration.ofSeconds(1)))
                .withStopped("e2", NOW.plus(Duration.ofSeconds(2)));

        assertThat(record.stoppedNodes()).containsExactly("e2", "e1");
        assertThat(record.isStopped("e1")).isTrue();
        assertThat(record.isStopped("m1")).isFalse();
    }
}
