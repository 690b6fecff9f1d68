package io.quiesce.scenario.engines;

import static io.quiesce.scenario.engines.Upgrade.HOSTS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.scenario.Desk;
import io.quiesce.scenario.Run;
import io.quiesce.support.Part;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The open changes and waiting runs of release 1.4.0. */
@Tag(Part.UPGRADE)
class OpenChangesOfFormat7IT extends ChangesLeftOpen {

    OpenChangesOfFormat7IT() {
        super(LeftBehind.FORMAT_7_OPEN);
    }

    @Test
    void anEditWithAMissingArrowIsRefusedAndOneWithAStrayStepOnlyWarns() {
        Desk operator = new Desk(upgrade.port(), "operator");

        assertThat(new String(operator.file("/"), StandardCharsets.UTF_8))
                .contains("of ceph-shutdown breaks the rules", "of hosts-reboot-host has elements that never run");
        assertThat(operator.start("ceph-shutdown", Map.of("cluster", "ceph-lab", "reason", "work"))
                        .message())
                .contains("No arrow leads from the start to", "subfolder 'shipped'");
        assertThat(operator.start(
                                "hosts-reboot-host",
                                Map.of("cluster", "hosts-lab", "node", "db-1", "reason", "work", "planOnly", true))
                        .ok())
                .isTrue();
    }

    @Test
    void aWaitingRestartKeepsItsApprovalUnlessItsRunbookIsNew() {
        Run restart = upgrade.earlierRun(HOSTS, "hosts-restart");

        await().atMost(Run.PATIENCE)
                .until(() -> restart.ended() || restart.tasks().contains("Task_ApprovePlan"));
        if (!restart.ended()) {
            assertOnlyItsRunbookIsNew(restart);
            restart.approve();
        }

        assertUndoesTheShutdown(restart);
    }

    @Test
    void aVcsNodeRejoinsAndTakesBackTheGroupThatWasSwitched() {
        assertVcsNodeRejoinsAndTakesBackItsGroup();
    }
}
