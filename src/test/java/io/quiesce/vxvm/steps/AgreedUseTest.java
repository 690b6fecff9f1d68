package io.quiesce.vxvm.steps;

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
        assertThat(AgreedUse.uncoveredHolders(List.of(RMAN), List.of(RMAN))).isEmpty();
        assertThat(AgreedUse.uncoveredHolders(List.of(RMAN), List.of(RMAN, OTHER)))
                .containsExactly(OTHER);
    }

    @Test
    void ofOneVolumeIsNoneOfAnother() {
        DrainRow elsewhere = new DrainRow(RMAN.what(), "vx-3", "oradg/archvol", "process");

        assertThat(AgreedUse.uncoveredHolders(List.of(RMAN), List.of(elsewhere)))
                .containsExactly(elsewhere);
    }

    @Test
    void ofMoreThanWereNamedIsOneToTheirNumber() {
        assertThat(AgreedUse.uncoveredHolders(2, List.of(RMAN), List.of(RMAN, OTHER)))
                .isEmpty();
        assertThat(AgreedUse.uncoveredHolders(2, List.of(RMAN), List.of(RMAN, OTHER, OTHER)))
                .containsExactly(OTHER, OTHER);
        assertThat(AgreedUse.uncoveredHolders(2, List.of(RMAN), List.of(OTHER, OTHER)))
                .containsExactly(OTHER, OTHER);
        assertThat(AgreedUse.uncoveredHolders(1, List.of(RMAN), List.of(OTHER))).containsExactly(OTHER);
    }

    @Test
    void ofNobodyIsNone() {
        assertThat(AgreedUse.uncoveredHolders(List.of(), List.of(RMAN))).containsExactly(RMAN);
    }
}
