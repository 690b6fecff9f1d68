package io.quiesce.stacks.openvstorage.steps.shutdown;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.facts.OutstandingItem;
import io.quiesce.core.facts.OutstandingKind;
import io.quiesce.record.transcript.Sample;
import io.quiesce.stacks.openvstorage.plan.NodeToPowerOff;
import io.quiesce.stacks.openvstorage.plan.PoolToFlush;
import io.quiesce.stacks.openvstorage.plan.ShutdownPlan;
import io.quiesce.stacks.openvstorage.plan.ShutdownPlan.Unflushed;
import io.quiesce.stacks.openvstorage.plan.UnflushedWrites;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownRecord;
import io.quiesce.steps.drain.DrainRow;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;

class OutstandingAtEndTest {

    private static final ShutdownPlan PLAN = new ShutdownPlan(
            "ovs",
            "",
            List.of(),
            List.of(
                    new PoolToFlush("e1", "vp1", "/c", "vp1e1", List.of("a", "b")),
                    new PoolToFlush("m1", "vp2", "/c", "vp2m1", List.of("c"))),
            List.of(new Unflushed("vp2/halted", "halted")),
            List.of(new NodeToPowerOff("e1", "1")),
            List.of(new NodeToPowerOff("m1", "2")),
            List.of(),
            List.of(),
            Map.of("vp2/c", "c.raw of web01"),
            List.of());

    private static final ShutdownRecord OFF =
            ShutdownRecord.EMPTY.withStopped("e1", Instant.EPOCH).withStopped("m1", Instant.EPOCH);

    private static List<String> words(List<OutstandingItem> outstandingItems) {
        return outstandingItems.stream().map(OutstandingItem::phrase).toList();
    }

    private static OutstandingAtEnd after(ShutdownRecord record, String... notFlushed) {
        return new OutstandingAtEnd(PLAN, record, Set.of(notFlushed), Set.of());
    }

    private static Optional<Sample> left(long volumes) {
        return Optional.of(new Sample(Instant.EPOCH, volumes, 200, "volumes", "[]", ""));
    }

    private static DrainRow row(String volume, String left) {
        return new DrainRow(volume, "m1", "on its way to the backend", left);
    }

    @Test
    void aFlushedEnvironmentThatIsOffOwesNothing() {
        assertThat(after(OFF).all(true, left(0), List.of())).isEmpty();
    }

    @Test
    void namesTheNodeThatHoldsEachUnflushedVolume() {
        DrainRow frozen = DrainRow.ofDisk("vp2/c", "m1", "on its way", "c.raw of web01", OptionalLong.of(2048));

        assertThat(after(OFF, "e1", "vp2/halted").unflushedByNode(left(1), List.of(frozen)))
                .containsExactly(
                        new UnflushedWrites("", List.of("vp2/halted"), List.of("vp2/halted"), 0),
                        new UnflushedWrites("e1", List.of("vp1/a", "vp1/b"), List.of("vp1/a", "vp1/b"), 0),
                        new UnflushedWrites("m1", List.of("vp2/c"), List.of("c.raw of web01"), 2048));
        assertThat(after(OFF).unflushedByNode(left(0), List.of())).isEmpty();
    }

    @Test
    void aVolumeLeftInTheLastSampleCountsAsUnflushed() {
        List<OutstandingItem> outstandingItems = after(OFF).all(true, left(1), List.of(row("vp2/c", "700 MiB")));

        assertThat(words(outstandingItems)).containsExactly("1 volume was not flushed");
        assertThat(outstandingItems.get(0).things()).containsExactly("c.raw of web01 (vp2/c), 700 MiB");
    }

    /** A sample stores only its first rows. */
    @Test
    void ofManyVolumesSomeAreNamedAndAllAreCounted() {
        assertThat(words(after(OFF).all(true, left(150), List.of(row("vp1/a", ""), row("vp1/b", "")))))
                .containsExactly("150 volumes were not flushed");
    }

    @Test
    void withoutAFlushNoVolumeIsFlushed() {
        assertThat(words(after(OFF).all(true, Optional.empty(), List.of())))
                .containsExactly("4 volumes were not flushed");
    }

    @Test
    void volumesThatWereLeftOutOfTheFlushAreNotFlushed() {
        assertThat(words(after(OFF, "e1").all(true, left(0), List.of())))
                .containsExactly("2 volumes were not flushed", "2 volumes may hold snapshots of this run");
        assertThat(words(after(OFF, "vp2").all(true, left(0), List.of()))).containsExactly("1 volume was not flushed");
        assertThat(words(after(OFF, "vp1/a").all(true, left(0), List.of())))
                .containsExactly("1 volume was not flushed");
        assertThat(words(after(OFF, "vp2/halted").all(true, left(0), List.of())))
                .containsExactly("1 volume was not flushed");
    }

    @Test
    void aRunThatSwitchedNothingOffOwesNoFlush() {
        assertThat(after(ShutdownRecord.EMPTY).all(false, left(3), List.of(row("vp1/a", ""))))
                .isEmpty();
    }

    @Test
    void nodesThatThePlanSwitchesOffAndThatAreNotDownStayOn() {
        ShutdownRecord begun = ShutdownRecord.EMPTY.withCluster(Map.of("e1", "extra"), Map.of(), List.of());

        assertThat(words(after(begun).all(false, left(0), List.of()))).containsExactly("2 nodes were not powered off");
        assertThat(words(after(begun.withStopped("m1", Instant.EPOCH)).all(true, left(0), List.of())))
                .containsExactly("1 node was not powered off");
        assertThat(after(ShutdownRecord.EMPTY).all(false, left(0), List.of())).isEmpty();
    }

    @Test
    void snapshotsMayBeThereUntilTheirDeletionWasSeen() {
        assertThat(words(after(ShutdownRecord.EMPTY.withFlushed(true)).all(false, left(0), List.of())))
                .containsExactly("4 volumes may hold snapshots of this run");
        assertThat(words(new OutstandingAtEnd(PLAN, OFF, Set.of(), Set.of("vp1/a")).all(true, left(0), List.of())))
                .containsExactly("1 volume may hold a snapshot of this run");
        assertThat(new OutstandingAtEnd(PLAN, OFF, Set.of("e1"), Set.of()).all(false, left(0), List.of()))
                .map(OutstandingItem::kind)
                .containsExactly(OutstandingKind.SNAPSHOTS);
    }
}
