package io.quiesce.stacks.openvstorage.volumes;

import static io.quiesce.stacks.openvstorage.node.Fixtures.at;
import static io.quiesce.stacks.openvstorage.node.Fixtures.fault;
import static io.quiesce.stacks.openvstorage.node.Fixtures.node;
import static io.quiesce.stacks.openvstorage.node.Fixtures.read;
import static io.quiesce.stacks.openvstorage.node.Fixtures.seen;
import static io.quiesce.stacks.openvstorage.node.Fixtures.unreachable;
import static io.quiesce.stacks.openvstorage.node.Fixtures.volume;
import static io.quiesce.stacks.openvstorage.volumes.Flush.sample;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.Target;
import io.quiesce.inventory.VPool;
import io.quiesce.stacks.openvstorage.node.NodeFacts;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class FlushTest {

    private static boolean isAtRest(VolumeSample sample, String... excused) {
        return sample.notRead().isEmpty()
                && sample.silentPools().isEmpty()
                && sample.unflushedVolumes(Set.of(excused)).isEmpty();
    }

    private static VolumeSample twoNodes(Volume byOne, Volume byTwo) {
        return sample(Map.of(at("n1"), read(seen(byOne)), at("n2"), read(seen(byTwo))));
    }

    @Test
    void asksOnlyNodesThatServeAVPoolUnderTheirOwnName() {
        VPool vp1 = new VPool("vp1", "/mnt/vp1", "/conf/vp1.json");
        VPool vp2 = new VPool("vp2", "/mnt/vp2", "/conf/vp2.json");
        Map<Target, NodeFacts> nodes = Map.of(
                at("n1"),
                        node("M1")
                                .services("ovs-volumedriver_vp1", "ovs-volumedriver_vp2")
                                .build(),
                at("n2"), node("M2").services("ovs-volumedriver_vp2").build(),
                at("b1"), node("B1").services("alba-asdmanager").build());

        assertThat(Flush.accessesByNode(nodes, List.of(vp1, vp2)))
                .isEqualTo(Map.of(
                        at("n1"),
                        List.of(
                                new VPoolAccess("vp1", "/conf/vp1.json", "vp1M1", "/mnt/vp1"),
                                new VPoolAccess("vp2", "/conf/vp2.json", "vp2M1", "/mnt/vp2")),
                        at("n2"),
                        List.of(new VPoolAccess("vp2", "/conf/vp2.json", "vp2M2", "/mnt/vp2"))));
    }

    @Test
    void theOwnersWordCounts() {
        VolumeSample sample = twoNodes(
                volume("vp1", "a", "vp1M1", VolumeState.FLUSHED), volume("vp1", "a", "vp1M1", VolumeState.NOT_LOCAL));

        assertThat(sample.volumes()).extracting(Volume::state).containsExactly(VolumeState.FLUSHED);
        assertThat(sample.holders()).containsEntry("vp1/a", at("n1"));
        assertThat(isAtRest(sample)).isTrue();
    }

    @Test
    void theOwnersWordCountsEvenIfAnotherNodeCannotReachIt() {
        for (VolumeState other : List.of(VolumeState.OWNER_DOWN, VolumeState.ERROR, VolumeState.UNREACHABLE)) {
            assertThat(isAtRest(
                            twoNodes(volume("vp1", "a", "vp1M1", VolumeState.FLUSHED), volume("vp1", "a", "", other))))
                    .isTrue();
        }
    }

    /** Happens when the volume moves to the other node between the two answers. */
    @Test
    void whereTwoClaimToOwnItTheOneWithMoreLeftToDoCounts() {
        VolumeSample sample = twoNodes(
                volume("vp1", "a", "vp1M1", VolumeState.FLUSHED), volume("vp1", "a", "vp1M2", VolumeState.PENDING));

        assertThat(isAtRest(sample)).isFalse();
        assertThat(sample.holders()).containsEntry("vp1/a", at("n2"));
    }

    @Test
    void aVolumeThatNobodyOwnsIsNeverAtRest() {
        VolumeSample sample = twoNodes(
                volume("vp1", "a", "vp1M3", VolumeState.NOT_LOCAL), volume("vp1", "a", "vp1M3", VolumeState.NOT_LOCAL));

        assertThat(sample.volumes()).extracting(Volume::state).containsExactly(VolumeState.UNOWNED);
        assertThat(isAtRest(sample)).isFalse();
        assertThat(sample.stuck(Set.of())).hasSize(1);
    }

    @Test
    void theVolumeStateOwnerDownWinsOverNotLocal() {
        VolumeSample sample = twoNodes(
                volume("vp1", "a", "", VolumeState.OWNER_DOWN), volume("vp1", "a", "vp1M3", VolumeState.NOT_LOCAL));

        assertThat(sample.volumes()).extracting(Volume::state).containsExactly(VolumeState.OWNER_DOWN);
    }

    @ParameterizedTest
    @EnumSource(VolumeState.class)
    void onlyFlushedCleanedGoneAndTemplatesAreAtRest(VolumeState state) {
        boolean rests = Set.of(VolumeState.FLUSHED, VolumeState.CLEANED, VolumeState.GONE, VolumeState.TEMPLATE)
                .contains(state);

        assertThat(isAtRest(sample(Map.of(at("n1"), read(seen(volume("vp1", "a", "vp1M1", state)))))))
                .isEqualTo(rests);
        assertThat(state.atRest() ^ state.outstanding() ^ state.stuck()).isTrue();
    }

    @Test
    void aPersonMayExcuseAVolume() {
        VolumeSample sample = twoNodes(
                volume("vp1", "a", "vp1M1", VolumeState.HALTED), volume("vp1", "b", "vp1M2", VolumeState.FLUSHED));

        assertThat(isAtRest(sample)).isFalse();
        assertThat(isAtRest(sample, "vp1/a")).isTrue();
        assertThat(sample.volumes()).extracting(Volume::state).containsExactly(VolumeState.HALTED, VolumeState.FLUSHED);
    }

    @Test
    void aNodeThatDoesNotAnswerKeepsTheDrainOpen() {
        VolumeSample sample = sample(Map.of(
                at("n1"), read(seen(volume("vp1", "a", "vp1M1", VolumeState.FLUSHED))), at("n2"), unreachable()));

        assertThat(isAtRest(sample)).isFalse();
        assertThat(sample.notRead()).containsKey(at("n2"));
    }

    @Test
    void aVPoolThatNobodyCouldListKeepsTheDrainOpen() {
        VolumeSample one = sample(Map.of(at("n1"), read(fault("vp1", VolumeState.VOLUMEDRIVER_DOWN))));
        VolumeSample both =
                sample(Map.of(at("n1"), read(fault("vp1", VolumeState.VOLUMEDRIVER_DOWN)), at("n2"), read(seen())));

        assertThat(one.silentPools()).containsExactly("vp1");
        assertThat(isAtRest(one)).isFalse();
        assertThat(both.silentPools()).isEmpty();
        assertThat(isAtRest(both)).isTrue();
    }

    @Test
    void noVolumesAtAllIsDrained() {
        assertThat(isAtRest(sample(Map.of(at("n1"), read(seen()))))).isTrue();
    }

    @Test
    void assignsVolumesToOwnersAndNamesTheRest() {
        Volume mine = volume("vp1", "a", "vp1M1", VolumeState.PRESENT);
        Volume theirs = volume("vp2", "b", "vp2M2", VolumeState.PRESENT);
        Volume halted = volume("vp1", "h", "vp1M1", VolumeState.HALTED);
        Volume template = volume("vp1", "t", "vp1M1", VolumeState.TEMPLATE);
        Volume lost = volume("vp1", "l", "vp1M9", VolumeState.NOT_LOCAL);
        Volume dead = volume("vp1", "d", "", VolumeState.OWNER_DOWN);
        VolumeSample listing = sample(Map.of(
                at("n1"), read(seen(mine, halted, template, lost, dead)),
                at("n2"), read(seen(theirs, volume("vp1", "a", "vp1M1", VolumeState.NOT_LOCAL)))));

        assertThat(Flush.flushableByOwner(listing))
                .isEqualTo(Map.of(at("n1"), List.of(mine), at("n2"), List.of(theirs)));
        assertThat(listing.stuck(Set.of())).containsExactly(dead, halted, lost.with(VolumeState.UNOWNED));
    }

    @Test
    void aLaterClaimToBeFlushedDoesNotHideAPendingSnapshot() {
        Volume pending = volume("vp1", "a", "vp1M1", VolumeState.PENDING);
        VolumeSample sample = twoNodes(pending, volume("vp1", "a", "vp1M2", VolumeState.FLUSHED));

        assertThat(Flush.flushableByOwner(sample)).isEqualTo(Map.of(at("n1"), List.of(pending)));
    }

    @Test
    void aReportWithoutAnOwnerWinsOverNotLocalButNamesNoNodeToFlush() {
        Volume ownerless = volume("vp1", "a", "", VolumeState.PRESENT);
        VolumeSample sample = twoNodes(ownerless, volume("vp1", "a", "vp1M3", VolumeState.NOT_LOCAL));

        assertThat(sample.volumes()).containsExactly(ownerless);
        assertThat(Flush.flushableByOwner(sample)).isEmpty();
    }

    @Test
    void aMissingSnapshotNeedsNoPersonButOneThatIsLeftDoes() {
        assertThat(VolumeState.of("missing").outstanding()).isTrue();
        assertThat(VolumeState.of("left").stuck()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"UNREACHABLE, true, true", "UNOWNED, true, false", "OWNER_DOWN, false, false"})
    void anUnownedVolumeCountsAsStoppedOnlyIfAllNodesAnswer(VolumeState state, boolean ifAllAnswer, boolean otherwise) {
        Volume volume = volume("vp1", "a", "", state);
        VolumeSample complete = sample(Map.of(at("n1"), read(seen(volume))));
        VolumeSample silent = sample(Map.of(at("n1"), unreachable()));
        VolumeSample faulty = sample(Map.of(at("n1"), read(fault("vp1", VolumeState.VOLUMEDRIVER_DOWN))));

        assertThat(complete.isStopped(volume)).isEqualTo(ifAllAnswer);
        assertThat(silent.isStopped(volume)).isEqualTo(otherwise);
        assertThat(faulty.isStopped(volume)).isEqualTo(otherwise);
    }
}
