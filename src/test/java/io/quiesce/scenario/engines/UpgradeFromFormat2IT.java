package io.quiesce.scenario.engines;

import io.quiesce.support.Part;
import org.junit.jupiter.api.Tag;

/** The runs of commit 5995c45a. */
@Tag(Part.UPGRADE)
class UpgradeFromFormat2IT extends OlderRuns {

    UpgradeFromFormat2IT() {
        super(LeftBehind.FORMAT_2);
    }
}
