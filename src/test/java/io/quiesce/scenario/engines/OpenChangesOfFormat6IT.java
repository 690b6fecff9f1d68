package io.quiesce.scenario.engines;

import io.quiesce.support.Part;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The open changes and waiting runs of release 1.3.0. */
@Tag(Part.UPGRADE)
class OpenChangesOfFormat6IT extends ChangesLeftOpen {

    OpenChangesOfFormat6IT() {
        super(LeftBehind.FORMAT_6_OPEN);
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
