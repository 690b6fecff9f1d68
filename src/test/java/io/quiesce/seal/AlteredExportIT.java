package io.quiesce.seal;

import org.junit.jupiter.api.Tag;

/** All alterations go through the script too. */
@Tag("matrix")
class AlteredExportIT extends AlteredExportTest {

    @Override
    int throughScript() {
        return Integer.MAX_VALUE;
    }
}
