package io.quiesce.vxvm.steps;

import static io.quiesce.vxvm.steps.AgreedUse.uncoveredHolders;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.steps.DrainRow;
import java.util.List;
import org.junit.jupiter.api.Test;

class AgreedUseTest {

    private static final DrainRow RMAN =
            new DrainRow("pid 4242 (rman, user oracle)", "vx-3", "oradg/oravol", "process");
    private static final DrainRow OTHER =
            new DrainRow("pid 4243 (rman, user oracle)", "vx-3", "oradg/oravol", "process");

    @Test
    void holdsForWhatWasShownAndForNothingElse() {
        assertThat(uncoveredHolders(1, List.of(RMAN), List.of(RMAN))).isEmpty();
        assertThat(uncoveredHolders(1, List.of(RMAN), List.of(RMAN, OTHER))).containsExactly(OTHER);
    }

    @Test
    void doesNotCoverTheSameProgramOnAnotherVolume() {
        DrainRow elsewhere = new DrainRow(RMAN.what(), "vx-3", "oradg/archvol", "process");

        assertThat(uncoveredHolders(1, List.of(RMAN), List.of(elsewhere))).containsExactly(elsewhere);
    }

    /** A sample names at most 100 holders and only counts the rest. */
    @Test
    void coversUnnamedHoldersUpToTheirNumber() {
        assertThat(uncoveredHolders(2, List.of(RMAN), List.of(RMAN, OTHER))).isEmpty();
        assertThat(uncoveredHolders(2, List.of(RMAN), List.of(RMAN, OTHER, OTHER)))
                .containsExactly(OTHER, OTHER);
        assertThat(uncoveredHolders(2, List.of(RMAN), List.of(OTHER, OTHER))).containsExactly(OTHER, OTHER);
        assertThat(uncoveredHolders(1, List.of(RMAN), List.of(OTHER))).containsExactly(OTHER);
    }

    @Test
    void anEmptySampleCoversNobody() {
        assertThat(uncoveredHolders(0, List.of(), List.of(RMAN))).containsExactly(RMAN);
    }
}
