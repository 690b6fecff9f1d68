package io.quiesce.scenario.engines;

import static io.quiesce.scenario.engines.Upgrade.HOSTS;

import io.quiesce.scenario.Run;
import io.quiesce.support.Part;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The open changes and waiting runs of release 1.2.0. */
@Tag(Part.UPGRADE)
class OpenChangesOfFormat5IT extends ChangesLeftOpen {

    OpenChangesOfFormat5IT() {
        super(LeftBehind.FORMAT_5_OPEN);
    }

    @Test
    void aWaitingRestartAsksAgainOnlyBecauseItsRunbookIsNew() {
        Run restart = upgrade.earlierRun(HOSTS, "hosts-restart");
        restart.awaitTask("Task_ApprovePlan");
        assertOnlyItsRunbookIsNew(restart);

        restart.approve();

        assertUndoesTheShutdown(restart);
    }

    @Test
    void aVcsNodeRejoinsAndTakesBackTheGroupThatWasSwitched() {
        assertVcsNodeRejoinsAndTakesBackItsGroup();
    }
}
