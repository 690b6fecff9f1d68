package io.quiesce.stacks.openvstorage.steps.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.stacks.openvstorage.volumes.VPoolAccess;
import io.quiesce.stacks.openvstorage.volumes.Volume;
import io.quiesce.stacks.openvstorage.volumes.VolumeReport;
import io.quiesce.stacks.openvstorage.volumes.VolumeState;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RestartVolumesTest {

    private static Volume volume(String id, VolumeState state, String why) {
        OptionalLong noSize = OptionalLong.empty();
        return new Volume("vp1", id, Optional.empty(), state, "", noSize, noSize, List.of(), Optional.ofNullable(why));
    }

    @Test
    void leavesStoppedWhatWasStoppedBefore() {
        Set<String> known = Set.of("vp1/a", "vp11/b", "m1/nginx");

        assertThat(RestartVolumes.idsStoppedBefore(known, List.of(new VPoolAccess("vp1", "/conf", "vp1M1"))))
                .containsExactly("a");
    }

    @Test
    void tellsOfEachVPoolWhatCameOfItsVolumes() {
        VolumeReport seen = new VolumeReport(
                Set.of("vp1", "vp2"),
                List.of(
                        volume("a", VolumeState.PRESENT, null),
                        volume("b", VolumeState.PRESENT, null),
                        volume("c", VolumeState.ERROR, "RuntimeError: got fault response restartVolume")),
                List.of());

        assertThat(RestartVolumes.resultNotes(seen))
                .containsExactly(
                        "vp1: volumes not restarted (RuntimeError: got fault response restartVolume): c",
                        "vp1: volumes restarted: a, b",
                        "vp2: no volume was stopped");
    }
}
