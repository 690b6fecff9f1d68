package io.quiesce.scenario.engines;

import io.quiesce.support.Part;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The open changes and waiting runs of release 1.1.0. */
@Tag(Part.UPGRADE)
class OpenChangesOfFormat4IT extends ChangesLeftOpen {

    OpenChangesOfFormat4IT() {
        super(LeftBehind.FORMAT_4_OPEN);
    }

    @Test
    void aWaitingRestartIsEndedAndANewOneUndoesTheShutdown() {
        assertTheWaitingRestartIsEndedAndANewOneUndoesTheShutdown();
    }
}
