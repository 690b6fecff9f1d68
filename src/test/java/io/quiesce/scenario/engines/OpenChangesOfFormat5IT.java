package io.quiesce.scenario.engines;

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
    void aWaitingRestartIsEndedAndANewOneUndoesTheShutdown() {
        assertTheWaitingRestartIsEndedAndANewOneUndoesTheShutdown();
    }

    @Test
    void aVcsNodeRejoinsAndTakesBackTheGroupThatWasSwitched() {
        assertVcsNodeRejoinsAndTakesBackItsGroup();
    }
}
