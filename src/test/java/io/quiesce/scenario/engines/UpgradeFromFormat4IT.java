package io.quiesce.scenario.engines;

import io.quiesce.support.Part;
import org.junit.jupiter.api.Tag;

/** The runs of commit 50d40eef. */
@Tag(Part.UPGRADE)
class UpgradeFromFormat4IT extends OlderRuns {

    UpgradeFromFormat4IT() {
        super(LeftBehind.FORMAT_4);
    }
}
