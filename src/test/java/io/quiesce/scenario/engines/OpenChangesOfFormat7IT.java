package io.quiesce.scenario.engines;

import io.quiesce.support.Part;
import org.junit.jupiter.api.Tag;

/** The open changes and waiting runs of release 1.4.0, which must fare like those of 1.3.0. */
@Tag(Part.UPGRADE)
class OpenChangesOfFormat7IT extends OpenChangesOfFormat6IT {

    OpenChangesOfFormat7IT() {
        super(LeftBehind.FORMAT_7_OPEN);
    }
}
