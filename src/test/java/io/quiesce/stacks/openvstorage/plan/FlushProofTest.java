package io.quiesce.stacks.openvstorage.plan;

import static io.quiesce.stacks.openvstorage.node.Fixtures.at;
import static io.quiesce.stacks.openvstorage.node.Fixtures.fault;
import static io.quiesce.stacks.openvstorage.node.Fixtures.read;
import static io.quiesce.stacks.openvstorage.node.Fixtures.seen;
import static io.quiesce.stacks.openvstorage.node.Fixtures.unreachable;
import static io.quiesce.stacks.openvstorage.node.Fixtures.volume;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.Reading;
import io.quiesce.stacks.openvstorage.volumes.Flush;
import io.quiesce.stacks.openvstorage.volumes.VolumeReport;
import io.quiesce.stacks.openvstorage.volumes.VolumeSample;
import io.quiesce.stacks.openvstorage.volumes.VolumeState;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FlushProofTest {

    private static final UnflushedWrites ON_M1 = new UnflushedWrites("m1", List.of("vp1/a"), List.of("a.raw"), 1024);

    @ParameterizedTest
    @CsvSource({
        "m1, FLUSHED, true, false",
        "m1, GONE, true, false",
        "m1, PENDING, false, true",
        "m1, HALTED, false, false",
        "m1, NOT_LOCAL, false, false",
        "m2, FLUSHED, false, false"
    })
    void onlyASnapshotOnTheSameNodeIsProof(String node, VolumeState state, boolean arrived, boolean uploading) {
        VolumeSample sample = Flush.sample(Map.of(at(node), read(seen(volume("vp1", "a", node, state)))));

        assertThat(FlushProof.doubt(ON_M1, sample).isEmpty()).isEqualTo(arrived);
        assertThat(FlushProof.isUploading(ON_M1, sample)).isEqualTo(uploading);
    }

    @ParameterizedTest
    @CsvSource({"vp1, true", "vp2, false"})
    void onlyAListingOfItsOwnVPoolShowsThatAVolumeWasDeleted(String listed, boolean isDeleted) {
        VolumeSample sample =
                Flush.sample(Map.of(at("m1"), read(seen(volume(listed, "b", "m1", VolumeState.FLUSHED)))));

        assertThat(FlushProof.doubt(ON_M1, sample).isEmpty()).isEqualTo(isDeleted);
    }

    @Test
    void aSilentNodeProvesNothing() {
        assertThat(FlushProof.doubt(ON_M1, Flush.sample(Map.of(at("m1"), unreachable()))))
                .isPresent();
        assertThat(FlushProof.doubt(ON_M1, Flush.sample(Map.of()))).isPresent();
    }

    @Test
    void anIncompleteListingDoesNotShowThatAVolumeWasDeleted() {
        Reading<VolumeReport> other = read(seen(volume("vp1", "b", "m2", VolumeState.PENDING)));
        VolumeSample silent = Flush.sample(Map.of(at("m1"), unreachable(), at("m2"), other));
        VolumeSample faulty =
                Flush.sample(Map.of(at("m1"), read(fault("vp1", VolumeState.VOLUMEDRIVER_DOWN)), at("m2"), other));

        assertThat(FlushProof.doubt(ON_M1, silent)).isPresent();
        assertThat(FlushProof.doubt(ON_M1, faulty)).isPresent();
        assertThat(FlushProof.isUploading(ON_M1, silent)).isFalse();
    }

    @Test
    void anyOwnerGivesTheProofIfTheEarlierOneIsUnknown() {
        UnflushedWrites anywhere = new UnflushedWrites("", List.of("vp1/a"), List.of("a.raw"), 0);
        VolumeSample sample = Flush.sample(Map.of(at("m2"), read(seen(volume("vp1", "a", "m2", VolumeState.FLUSHED)))));

        assertThat(FlushProof.doubt(anywhere, sample)).isEmpty();
    }

    @Test
    void theDoubtNamesAVolumeThatIsStuck() {
        VolumeSample sample = Flush.sample(Map.of(at("m1"), read(seen(volume("vp1", "a", "m1", VolumeState.HALTED)))));

        assertThat(FlushProof.doubt(ON_M1, sample).orElseThrow()).contains("vp1/a", "halted");
    }
}
