package io.quiesce.scenario.engines;

import io.quiesce.support.Part;
import org.junit.jupiter.api.Tag;

/** The runs of commit 78f94f8c. */
@Tag(Part.UPGRADE)
class UpgradeFromFormat3IT extends OlderRuns {

    UpgradeFromFormat3IT() {
        super(LeftBehind.FORMAT_3);
    }
}
