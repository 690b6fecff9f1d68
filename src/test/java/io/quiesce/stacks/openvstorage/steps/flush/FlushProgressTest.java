package io.quiesce.stacks.openvstorage.steps.flush;

import static io.quiesce.stacks.openvstorage.steps.flush.TwoNodes.E1;
import static io.quiesce.stacks.openvstorage.steps.flush.TwoNodes.M1;
import static io.quiesce.stacks.openvstorage.steps.flush.TwoNodes.PLAN;
import static io.quiesce.stacks.openvstorage.steps.flush.TwoNodes.SILENT;
import static io.quiesce.stacks.openvstorage.steps.flush.TwoNodes.sample;
import static io.quiesce.stacks.openvstorage.steps.flush.TwoNodes.volume;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.Reading;
import io.quiesce.stacks.openvstorage.steps.state.EarlyFlush;
import io.quiesce.stacks.openvstorage.steps.state.FlushProgress;
import io.quiesce.stacks.openvstorage.volumes.EdgeClient;
import io.quiesce.stacks.openvstorage.volumes.PoolFault;
import io.quiesce.stacks.openvstorage.volumes.VolumeDependencies;
import io.quiesce.stacks.openvstorage.volumes.VolumeReport;
import io.quiesce.stacks.openvstorage.volumes.VolumeState;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FlushProgressTest {

    private static FlushProgress after(FlushProgress before, String id, String owner, VolumeState state) {
        return before.updatedWith(PLAN, sample(volume(id, owner, state)), any -> true);
    }

    @ParameterizedTest
    @CsvSource({
        "BEGUN, FLUSHED, true",
        "FLUSHED, CLEANED, true",
        "PENDING, CLEANED, false",
        "FLUSHED, BEGUN, false",
        "FLUSHED, OWNER_DOWN, true",
        "PENDING, OWNER_DOWN, false"
    })
    void theOwnersLastWordCounts(VolumeState first, VolumeState second, boolean isFlushed) {
        FlushProgress progress = after(after(FlushProgress.NONE, "a", "e1", first), "a", "e1", second);

        assertThat(progress.flushedOn(Set.of("e1")).contains("vp1/a")).isEqualTo(isFlushed);
        assertThat(progress.allUnverified(PLAN, Set.of("e1"))).isEqualTo(isFlushed ? Map.of() : Map.of("vp1/a", "e1"));
    }

    @Test
    void aSnapshotProvesNothingAboutAVolumeInUse() {
        assertThat(FlushProgress.NONE
                        .updatedWith(PLAN, sample(volume("a", "e1", VolumeState.FLUSHED)), any -> false)
                        .inBackend())
                .isEmpty();
    }

    @Test
    void aTemplateBelongsToItsOwnerWhoeverReportsIt() {
        assertThat(after(FlushProgress.NONE, "t", "m1", VolumeState.TEMPLATE).flushedOn(Set.of("m1")))
                .containsExactly("vp1/t");
    }

    @Test
    void laterWritesCannotReachALostNode() {
        FlushProgress flushed = after(FlushProgress.NONE, "a", "e1", VolumeState.FLUSHED);

        assertThat(flushed.afterWrites(Set.of("m1")).inBackend()).isEmpty();
        assertThat(flushed.afterWrites(Set.of("e1")).inBackend()).containsExactly("vp1/a");
    }

    @Test
    void aVolumeIsUnverifiedUntilItFailsOver() {
        FlushProgress crashed =
                FlushProgress.NONE.withUnverified(Map.of("vp1/c", "e2")).withUnverified(Map.of("vp1/c", ""));
        FlushProgress moved = after(after(crashed, "b", "e1", VolumeState.BEGUN), "c", "e1", VolumeState.BEGUN)
                .withUnverified(Map.of());

        assertThat(crashed.allUnverified(PLAN, Set.of("m1"))).isEqualTo(Map.of("vp1/b", "m1", "vp1/c", "e2"));
        assertThat(moved.allUnverified(PLAN, Set.of("m1"))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"db web, 600, false", "db, 59, false", "db, 60, true", "db mail, 1, true"})
    void anEarlyFlushIsRepeatedWhenTheGuestsChange(String running, int seconds, boolean isOutdated) {
        assertThat(new EarlyFlush(1, Instant.EPOCH, Set.of("db", "web"), Set.of())
                        .isOutdated(Set.of(running.split(" ")), Instant.ofEpochSecond(seconds)))
                .isEqualTo(isOutdated);
    }

    @Test
    void onlyVolumesWithoutAGuestOrClientAreIdle() {
        List<VolumeDependencies.GuestDisk> disks = List.of(
                new VolumeDependencies.GuestDisk("db", "db.raw", Optional.of("vp1/a")),
                new VolumeDependencies.GuestDisk("odd", "odd.raw", Optional.empty()));
        Reading<VolumeReport> listing = new Reading.Read<>(new VolumeReport(
                Set.of("vp1"),
                Stream.of("a", "b", "c")
                        .map(id -> volume(id, "e1", VolumeState.PRESENT))
                        .toList(),
                List.of(),
                List.of(new EdgeClient("vp1", "192.0.2.9", "b")),
                Set.of(),
                Map.of(),
                Map.of(),
                new VolumeDependencies(disks, Map.of(), Set.of())));
        Reading<VolumeReport> broken = new Reading.Read<>(new VolumeReport(
                Set.of(), List.of(), List.of(new PoolFault("vp1", VolumeState.VOLUMEDRIVER_DOWN, "no answer"))));

        assertThat(EarlyFlush.findIdle(Map.of(E1, listing), Set.of("db"), false))
                .containsExactly("vp1/c");
        assertThat(EarlyFlush.findIdle(Map.of(E1, listing), Set.of("odd"), false))
                .isEmpty();
        assertThat(EarlyFlush.findIdle(Map.of(E1, listing, M1, SILENT), Set.of("db"), false))
                .isEmpty();
        assertThat(EarlyFlush.findIdle(Map.of(E1, listing, M1, broken), Set.of("db"), false))
                .isEmpty();
    }

    @Test
    void aVolumeWhoseClientsAreUnknownIsNotIdle() {
        assertThat(findIdle(Set.of("vp"), Map.of("vp2", "timeout"), false)).containsExactly("vp1/a");
        assertThat(findIdle(Set.of("vp1"), Map.of(), false)).isEmpty();
        assertThat(findIdle(Set.of(), Map.of("vp1", "timeout"), false)).isEmpty();
        assertThat(findIdle(Set.of(), Map.of(), true)).isEmpty();
    }

    private static Set<String> findIdle(Set<String> tooOld, Map<String, String> clientsUnread, boolean hasNfsClient) {
        VolumeReport report = new VolumeReport(
                Set.of("vp1"),
                List.of(volume("a", "e1", VolumeState.PRESENT)),
                List.of(),
                List.of(),
                tooOld,
                clientsUnread,
                Map.of(),
                VolumeDependencies.NONE);
        return EarlyFlush.findIdle(Map.of(E1, new Reading.Read<>(report)), Set.of(), hasNfsClient);
    }
}
