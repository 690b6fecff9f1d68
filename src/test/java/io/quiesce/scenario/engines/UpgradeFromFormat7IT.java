package io.quiesce.scenario.engines;

import io.quiesce.support.Part;
import org.junit.jupiter.api.Tag;

/** The runs of release 1.4.0. */
@Tag(Part.UPGRADE)
class UpgradeFromFormat7IT extends RunsInFlight {

    UpgradeFromFormat7IT() {
        super(LeftBehind.FORMAT_7);
    }
}
