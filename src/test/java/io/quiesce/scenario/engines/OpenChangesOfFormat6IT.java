package io.quiesce.scenario.engines;

import static io.quiesce.scenario.engines.Upgrade.HOSTS;
import static org.awaitility.Awaitility.await;

import io.quiesce.scenario.Run;
import io.quiesce.support.Part;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The open changes and waiting runs of release 1.3.0. */
@Tag(Part.UPGRADE)
class OpenChangesOfFormat6IT extends ChangesLeftOpen {

    OpenChangesOfFormat6IT() {
        this(LeftBehind.FORMAT_6_OPEN);
    }

    OpenChangesOfFormat6IT(String archive) {
        super(archive);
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
