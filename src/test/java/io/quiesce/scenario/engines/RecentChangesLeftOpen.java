package io.quiesce.scenario.engines;

import static io.quiesce.scenario.engines.Upgrade.HOSTS;
import static org.awaitility.Awaitility.await;

import io.quiesce.scenario.Run;
import org.junit.jupiter.api.Test;

/** The open changes and waiting runs of 1.3.0 or later, whose runbooks may still be the shipped ones. */
abstract class RecentChangesLeftOpen extends ChangesLeftOpen {

    RecentChangesLeftOpen(String archive) {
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
