package io.quiesce.scenario.engines;

import io.quiesce.support.Part;
import org.junit.jupiter.api.Tag;

/** The runs of release 1.2.0. */
@Tag(Part.UPGRADE)
class UpgradeFromFormat5IT extends OlderRuns {

    UpgradeFromFormat5IT() {
        super(LeftBehind.FORMAT_5);
    }
}
