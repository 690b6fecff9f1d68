package io.quiesce.scenario.openvstorage;

import static io.quiesce.openvstorage.steps.state.OpenVStorageFailureReason.FLUSH_UNFINISHED;
import static io.quiesce.openvstorage.steps.state.OpenVStorageFailureReason.SNAPSHOT_IN_TRANSFER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.scenario.Run;
import io.quiesce.scenario.ScenarioIT;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two people give up the flush of some volumes. No node goes off at the expense of another volume. */
@Tag("matrix")
class ForceLimitsIT extends ScenarioIT {

    private Run askedToConfirm() {
        hosts.fault("ovs-e1", "frozen-flush", Map.of());
        Run run = startAndApprove();
        run.decide("operator", "Task_DecideLongFlush", "proceed");
        run.awaitTask("Task_ConfirmForce");
        return run;
    }

    @Test
    void aSnapshotThatBeginsElsewhereBeforeTheConfirmationIsAskedAbout() {
        Run run = askedToConfirm();

        hosts.fault("ovs-m2", "previous-snapshot-pending", Map.of("seconds", 20_000));
        hosts.fault("ovs-m2", "frozen-flush", Map.of());
        run.decide("approver", "Task_ConfirmForce", "confirm");

        run.assertThatFailure().hasReason(SNAPSHOT_IN_TRANSFER);
        assertThat(hosts.off()).isEmpty();
    }

    @Test
    void anUnflushedVolumeThatTheConsentLacksLeadsBackToTheFlush() {
        Run run = askedToConfirm();
        // as after an answer before the first sample, which the lab is too quick for
        jdbc.sql("update decision set objects = '[]' where root_id = ? and choice = 'proceed'")
                .param(run.id())
                .update();
        run.decide("approver", "Task_ConfirmForce", "confirm");

        run.resolveFailure(FLUSH_UNFINISHED, "retry");
        assertThat(hosts.off()).isEmpty();
        run.decide("operator", "Task_DecideLongFlush", "proceed");
        run.decide("approver", "Task_ConfirmForce", "confirm");

        await().atMost(Duration.ofMinutes(2)).until(() -> hosts.off().contains("ovs-e1"));
    }
}
