package io.quiesce.stacks.openvstorage.volumes;

import static io.quiesce.stacks.openvstorage.node.Fixtures.at;
import static io.quiesce.stacks.openvstorage.node.Fixtures.fault;
import static io.quiesce.stacks.openvstorage.node.Fixtures.read;
import static io.quiesce.stacks.openvstorage.node.Fixtures.seen;
import static io.quiesce.stacks.openvstorage.node.Fixtures.unreachable;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.stacks.openvstorage.node.Fixtures;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DtlTest {

    private final Map<Target, Reading<VolumeReport>> readings = new HashMap<>();

    private static Volume volume(String id, String owner, VolumeState state, String dtl) {
        return Fixtures.volume("vp1", id, owner, state, dtl);
    }

    private Dtl dtlIfN1Leaves() {
        return Dtl.of(Flush.sample(readings), at("n1"));
    }

    private static void isSafe(Dtl dtl) {
        assertThat(dtl).isEqualTo(new Dtl(List.of(), List.of(), List.of()));
    }

    private void ownedElsewhere(VolumeState state, String dtl) {
        readings.put(at("n1"), read(seen(volume("a", "vp1M2", VolumeState.NOT_LOCAL, ""))));
        readings.put(at("n2"), read(seen(volume("a", "vp1M2", state, dtl))));
    }

    @ParameterizedTest
    @CsvSource({
        "PRESENT, OK_SYNC, 0, 0",
        "PRESENT, OK_STANDALONE, 0, 0",
        "PRESENT, CATCHUP, 1, 0",
        "PRESENT, DEGRADED, 1, 0",
        "PRESENT, '', 1, 0",
        "PRESENT, SOMETHING_NEW, 1, 0",
        "HALTED, OK_SYNC, 0, 0",
        "TEMPLATE, '', 0, 0",
        "GONE, '', 0, 0",
        "HALTED, '', 1, 0",
        "ERROR, '', 1, 0",
        "OWNER_DOWN, '', 0, 1"
    })
    void judgesAVolumeOfAnotherNodeByItsStateAndItsLog(VolumeState state, String log, int behind, int silent) {
        ownedElsewhere(state, log);

        assertThat(dtlIfN1Leaves().behind()).hasSize(behind);
        assertThat(dtlIfN1Leaves().silent()).hasSize(silent);
        assertThat(dtlIfN1Leaves().notListed()).isEmpty();
    }

    @Test
    void theVolumesOfTheNodeThatLeavesGoWithIt() {
        readings.put(at("n1"), read(seen(volume("a", "vp1M1", VolumeState.PRESENT, "DEGRADED"))));
        readings.put(at("n2"), read(seen(volume("a", "vp1M1", VolumeState.NOT_LOCAL, ""))));

        isSafe(dtlIfN1Leaves());
    }

    @Test
    void aVolumeWhoseOwnerDoesNotSpeakIsNotSafe() {
        readings.put(at("n1"), read(seen(volume("a", "vp1M3", VolumeState.NOT_LOCAL, ""))));

        assertThat(dtlIfN1Leaves().silent()).extracting(Volume::key).containsExactly("vp1/a");
    }

    /** Volumedriver 5 may answer with an error where a volume is halted, and then names no owner. */
    @Test
    void aVolumeWithoutAKnownOwnerIsNotSafe() {
        Volume halted = Fixtures.volume("vp1", "a", "", VolumeState.ERROR);
        readings.put(at("n1"), read(seen(halted)));
        readings.put(at("n2"), read(seen(halted)));

        assertThat(dtlIfN1Leaves().silent()).containsExactly(halted);
        assertThat(dtlIfN1Leaves().behind()).isEmpty();
        assertThat(dtlIfN1Leaves().notListed()).isEmpty();
    }

    @Test
    void onlyTheLeavingNodeMayFailToListItsVolumes() {
        readings.put(at("n1"), unreachable());
        isSafe(dtlIfN1Leaves());

        readings.put(at("n2"), unreachable());
        assertThat(dtlIfN1Leaves().notListed())
                .singleElement()
                .asString()
                .contains("the volumes of n2 could not be listed", "no route");
    }

    @Test
    void aPoolThatNobodyCouldListIsNotSafe() {
        readings.put(at("n2"), read(fault("vp1", VolumeState.VOLUMEDRIVER_DOWN)));
        assertThat(dtlIfN1Leaves().notListed()).containsExactly("no node could list the volumes of vp1");

        // n3 lists vp1, and finds no volume in it
        readings.put(at("n3"), read(seen()));
        isSafe(dtlIfN1Leaves());
    }

    @Test
    void theNextNodeWaitsForNewLaggardsAndForWhatCannotBeListed() {
        readings.put(
                at("n1"), read(seen(logged("good", "OK_SYNC"), logged("new", "CATCHUP"), logged("old", "DEGRADED"))));
        readings.put(at("n2"), unreachable());
        readings.put(at("n3"), read(fault("vp3", VolumeState.VOLUMEDRIVER_DOWN)));

        assertThat(Dtl.notInSync(Flush.sample(readings), Set.of("vp1/old"))).containsExactly("vp3", "n2", "vp1/new");
    }

    @Test
    void aLogIsLostIfTheVolumeHadOneAndNowStandsAlone() {
        readings.put(
                at("n1"),
                read(seen(
                        logged("a", "OK_SYNC"),
                        logged("b", "CATCHUP"),
                        logged("c", "DEGRADED"),
                        logged("d", "OK_STANDALONE"))));
        List<String> hadLog = Dtl.withLog(Flush.sample(readings));
        readings.put(
                at("n1"),
                read(seen(logged("a", "OK_STANDALONE"), logged("b", "OK_SYNC"), logged("d", "OK_STANDALONE"))));

        assertThat(hadLog).containsExactly("vp1/a", "vp1/b", "vp1/c");
        assertThat(Dtl.lost(Flush.sample(readings), hadLog)).containsExactly("vp1/a");
    }

    private static Volume logged(String id, String dtl) {
        return volume(id, "vp1M1", VolumeState.PRESENT, dtl);
    }
}
