package io.quiesce.scenario.engines;

import io.quiesce.support.Part;
import org.junit.jupiter.api.Tag;

/** The runs of release 1.3.0. */
@Tag(Part.UPGRADE)
class UpgradeFromFormat6IT extends OlderRuns {

    UpgradeFromFormat6IT() {
        super(LeftBehind.FORMAT_6);
    }
}
