package io.quiesce.stacks.openvstorage.steps.flush;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.quiesce.core.command.Target;
import io.quiesce.record.results.ResultRow;
import io.quiesce.record.results.ResultTable;
import io.quiesce.stacks.openvstorage.plan.UnflushedWrites;
import io.quiesce.stacks.openvstorage.volumes.PoolFault;
import io.quiesce.stacks.openvstorage.volumes.Volume;
import io.quiesce.stacks.openvstorage.volumes.VolumeSample;
import io.quiesce.stacks.openvstorage.volumes.VolumeState;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class FlushTableTest {

    private static final Instant START = Instant.parse("2027-01-12T12:00:00Z");
    private static final Target NODE = new Target("ovs", "e1");
    private static final Map<String, String> DISKS = Map.of("vp/a", "copy of db.raw of clone of db");
    private static final Map<String, String> OWNERS = Map.of("vp/a", "e1", "vp/b", "e1");
    private static final VolumeSample SILENCE =
            new VolumeSample(List.of(), Map.of(), Map.of(), Set.of(), Map.of(NODE, "no answer"));

    private List<ResultRow> rows = List.of();
    private int polls;

    private static VolumeSample sample(VolumeState a, VolumeState b) {
        return new VolumeSample(
                List.of(volume("a", a), volume("b", b)),
                Map.of("vp/a", NODE, "vp/b", NODE),
                Map.of(),
                Set.of(),
                Map.of());
    }

    private static Volume volume(String id, VolumeState state) {
        OptionalLong unknown = OptionalLong.empty();
        return new Volume("vp", id, Optional.of("vpe1"), state, "", unknown, unknown, List.of(), Optional.empty());
    }

    private String poll(VolumeSample sample) {
        return poll(new FlushPoll("snap", sample, DISKS, OWNERS, FlushPoll.findUnlisted(OWNERS, sample), any -> true));
    }

    private String poll(FlushPoll poll) {
        ResultTable table = new FlushTable(FlushKind.FIRST, rows).updatedWith(poll, START.plusSeconds(++polls));
        rows = table.rows();
        return table.summary();
    }

    @Test
    void aVolumeKeepsTheTimeOfItsArrivalEvenIfItsNodeGoesSilent() {
        poll(sample(VolumeState.BEGUN, VolumeState.BEGUN));
        poll(sample(VolumeState.FLUSHED, VolumeState.PENDING));
        poll(sample(VolumeState.FLUSHED, VolumeState.PENDING));

        assertThat(poll(SILENCE)).isEqualTo("1 of 2 volumes flushed");
        assertThat(rows)
                .extracting(ResultRow::key, ResultRow::node, ResultRow::ok)
                .containsExactly(tuple("vp/b", "e1", false), tuple("vp/a", "e1", true));
        assertThat(rows.get(1).cells())
                .containsEntry("disk", "copy of db.raw")
                .containsEntry("guest", "clone of db")
                .containsEntry("snapshot", "snap")
                .containsEntry("seenAt", "2027-01-12T12:00:02Z");
    }

    @ParameterizedTest
    @EnumSource(names = {"BEGUN", "PENDING", "RETRY", "HALTED", "ERROR"})
    void theOwnersLaterReportEndsTheProof(VolumeState later) {
        poll(sample(VolumeState.FLUSHED, VolumeState.TEMPLATE));

        assertThat(poll(sample(later, VolumeState.TEMPLATE))).isEqualTo("0 of 1 volume flushed");
        assertThat(rows.get(0).cell("seenAt")).isEmpty();
    }

    @Test
    void aSnapshotDoesNotProveTheFlushOfAVolumeInUse() {
        VolumeSample arrived = sample(VolumeState.FLUSHED, VolumeState.FLUSHED);

        assertThat(poll(new FlushPoll("snap", arrived, DISKS, OWNERS, Set.of(), "vp/a"::equals)))
                .isEqualTo("1 of 2 volumes flushed");
    }

    @Test
    void afterARestartOnlyTheNodeThatHeldTheDataProvesIt() {
        List<UnflushedWrites> left = UnflushedWrites.byNode(Map.of("vp/a", "e2"), DISKS);

        assertThat(poll(FlushPoll.ofRestart("snap", left, sample(VolumeState.FLUSHED, VolumeState.FLUSHED))))
                .isEqualTo("0 of 1 volume flushed");
    }

    @Test
    void afterARestartTheDataOfEachNodeNeedsItsOwnProof() {
        List<UnflushedWrites> left = UnflushedWrites.byNode(Map.of("vp/a", "e1", "vp/b", "e2"), DISKS);

        poll(FlushPoll.ofRestart("snap", left, sample(VolumeState.FLUSHED, VolumeState.FLUSHED)));

        assertThat(rows)
                .extracting(ResultRow::key, ResultRow::ok)
                .containsExactlyInAnyOrder(tuple("vp/a", true), tuple("vp/b", false));
    }

    @Test
    void onlyTheVolumesOfASilentNodeOrOfItsFaultyVPoolAreUnlisted() {
        Map<String, String> owners = Map.of("vp/a", "e1", "vp2/b", "e1", "vp3/c", "e1", "vp/d", "e2", "vp/e", "e3");
        List<PoolFault> faults = List.of(
                new PoolFault("vp", VolumeState.VOLUMEDRIVER_DOWN, ""),
                new PoolFault("vp3", VolumeState.VOLUMEDRIVER_DOWN, ""));
        VolumeSample sample = new VolumeSample(
                List.of(), Map.of(), Map.of(NODE, faults), Set.of(), Map.of(new Target("ovs", "e3"), "no answer"));

        assertThat(FlushPoll.findUnlisted(owners, sample)).containsExactlyInAnyOrder("vp/a", "vp3/c", "vp/e");
    }

    @Test
    void saysWhichVolumesWereForcedOrSkipped() {
        poll(sample(VolumeState.PENDING, VolumeState.HALTED));
        // the step may run again after a crash
        List<ResultRow> marked = new FlushTable(FlushKind.FIRST, rows)
                .withDecisions(Set.of("vp/a"), Set.of("e1"))
                .rows();

        assertThat(new FlushTable(FlushKind.FIRST, marked)
                        .withDecisions(Set.of("vp/a"), Set.of("e1"))
                        .rows())
                .extracting(row -> row.cell("status"))
                .containsExactly("Not flushed: upload pending (forced)", "Not flushed: halted (skipped)");
    }
}
