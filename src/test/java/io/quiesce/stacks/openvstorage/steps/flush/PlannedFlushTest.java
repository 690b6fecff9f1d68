package io.quiesce.stacks.openvstorage.steps.flush;

import static io.quiesce.run.step.FailureAssert.assertThatFailure;
import static io.quiesce.stacks.openvstorage.node.Fixtures.read;
import static io.quiesce.stacks.openvstorage.node.Fixtures.seen;
import static io.quiesce.stacks.openvstorage.steps.state.OpenVStorageFailureReason.SNAPSHOTS_LEFT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.quiesce.core.command.Target;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.RunsInMemory;
import io.quiesce.stacks.openvstorage.node.Fixtures;
import io.quiesce.stacks.openvstorage.plan.PoolToFlush;
import io.quiesce.stacks.openvstorage.plan.ShutdownPlan;
import io.quiesce.stacks.openvstorage.volumes.Flush;
import io.quiesce.stacks.openvstorage.volumes.Volume;
import io.quiesce.stacks.openvstorage.volumes.VolumeReport;
import io.quiesce.stacks.openvstorage.volumes.VolumeSample;
import io.quiesce.stacks.openvstorage.volumes.VolumeState;
import io.quiesce.steps.drain.DrainRow;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlannedFlushTest {

    private static final ShutdownPlan PLAN = plan(
            List.of(
                    new PoolToFlush("e1", "vp1", "/c", "vp1e1", List.of("a", "b")),
                    new PoolToFlush("e2", "vp1", "/c", "vp1e2", List.of("c", "d"))),
            Map.of());

    private static final Map<Target, String> SECOND_IS_SILENT = Map.of(new Target("ovs", "e2"), "no answer");

    private static ShutdownPlan plan(List<PoolToFlush> pools, Map<String, String> disks) {
        return plan("", pools, disks);
    }

    private static ShutdownPlan plan(
            String server, List<PoolToFlush> pools, Map<String, String> disks, ShutdownPlan.Unflushed... stuck) {
        return new ShutdownPlan(
                "ovs",
                server,
                List.of(),
                pools,
                List.of(stuck),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                disks,
                List.of());
    }

    private static Volume volume(String id, VolumeState state) {
        OptionalLong unknown = OptionalLong.empty();
        return new Volume("vp1", id, Optional.of("vp1e1"), state, "", unknown, unknown, List.of(), Optional.empty());
    }

    private static VolumeSample sample(Map<String, String> holders, Volume... volumes) {
        Map<String, Target> targets = new TreeMap<>();
        holders.forEach((volume, node) -> targets.put("vp1/" + volume, new Target("ovs", node)));
        return new VolumeSample(List.of(volumes), targets, Map.of(), Set.of(), SECOND_IS_SILENT);
    }

    @Test
    void onlyTheVolumesOfASilentNodeAreShownAsUnknown() {
        VolumeSample sample = sample(
                Map.of("a", "e1", "b", "e1"),
                volume("a", VolumeState.FLUSHED),
                volume("b", VolumeState.PENDING),
                volume("c", VolumeState.UNOWNED),
                volume("d", VolumeState.OWNER_DOWN));

        assertThat(PlannedFlush.rows(PLAN, sample, Set.of()))
                .extracting(DrainRow::what, DrainRow::node, DrainRow::state)
                .containsExactly(
                        tuple("vp1/b", "e1", "upload pending"),
                        tuple("vp1/c", "e2", "unknown: node not responding"),
                        tuple("vp1/d", "e2", "unknown: node not responding"));
        assertThat(FlushSentences.progressOfOthers(sample, Set.of()))
                .isEqualTo("The flush continues on the reachable nodes: 1 volume is not in the backend yet.");
    }

    @Test
    void aRowNamesTheDiskAndSaysHowMuchMayBeLeftOfIt() {
        ShutdownPlan plan = plan(List.of(), Map.of("vp1/a", "root.raw of web01"));
        Volume large = new Volume(
                "vp1",
                "a",
                Optional.of("vp1e1"),
                VolumeState.PENDING,
                "",
                OptionalLong.of(1L << 40),
                OptionalLong.of(700 << 20),
                List.of(),
                Optional.empty());

        assertThat(PlannedFlush.rows(
                        plan, sample(Map.of("a", "e1", "b", "e1"), large, volume("b", VolumeState.PENDING)), Set.of()))
                .containsExactly(
                        DrainRow.ofDisk(
                                "vp1/a", "e1", "upload pending", "root.raw of web01", OptionalLong.of(700 << 20)),
                        DrainRow.ofDisk("vp1/b", "e1", "upload pending", "", OptionalLong.empty()));
    }

    @Test
    void aVolumeThatAnotherNodeHasTakenOverIsKnown() {
        VolumeSample sample = sample(
                Map.of("a", "e1", "b", "e1", "c", "e1", "d", "e1"),
                volume("a", VolumeState.FLUSHED),
                volume("b", VolumeState.FLUSHED),
                volume("c", VolumeState.FLUSHED),
                volume("d", VolumeState.FLUSHED));

        assertThat(PlannedFlush.rows(PLAN, sample, Set.of())).isEmpty();
        assertThat(FlushSentences.progressOfOthers(sample, Set.of()))
                .isEqualTo("All volumes on the reachable nodes are flushed.");
    }

    @Test
    void whatPeopleLeftOutIsNotWaitedFor() {
        VolumeSample sample = sample(Map.of("a", "e1"), volume("a", VolumeState.FLUSHED));

        assertThat(PlannedFlush.rows(PLAN, sample, Set.of("e2"))).isEmpty();
        assertThat(PlannedFlush.rows(PLAN, sample, Set.of("vp1/c")))
                .extracting(DrainRow::what)
                .containsExactly("vp1/d");
    }

    @Test
    void leavingOutASilentNodeLeavesOutItsVolumes() {
        VolumeSample sample = sample(Map.of("a", "e1", "c", "e1"), volume("d", VolumeState.OWNER_DOWN));

        assertThat(PlannedFlush.leftOut(PLAN, sample, List.of("e2"))).containsExactly("e2", "vp1/d");
        assertThat(PlannedFlush.leftOut(PLAN, sample, List.of("vp1/a"))).containsExactly("vp1/a");
    }

    @ParameterizedTest
    @CsvSource({
        "a, OWNER_DOWN, true, false",
        "unplanned, HALTED, true, false",
        "unplanned, PENDING, true, false",
        "unplanned, UNREACHABLE, true, false",
        "unplanned, UNOWNED, false, false",
        "unplanned, UNOWNED, true, true",
        "unplanned, OWNER_DOWN, true, true"
    })
    void aSkipExcusesOnlyAVolumeThatAMissingNodeMayOwn(
            String id, VolumeState state, boolean isNodeMissing, boolean isExcused) {
        VolumeSample sample = new VolumeSample(List.of(volume(id, state)), Map.of(), Map.of(), Set.of(), Map.of());

        assertThat(PlannedFlush.excused(
                        PLAN, sample, Set.of("vp1/" + id), isNodeMissing ? Map.of("e3", true) : Map.of(), Set.of()))
                .hasSize(isExcused ? 1 : 0);
    }

    @ParameterizedTest
    @CsvSource({"true, vp1/other, 2", "false, vp1/c, 1", "false, vp1/other, 0"})
    void aSkipExcusesTheVolumesOfASilentNodeOnlyIfItIsOffOrTheyAreFlushed(boolean isOff, String flushed, int excused) {
        VolumeSample sample = sample(Map.of(), volume("c", VolumeState.OWNER_DOWN));

        assertThat(PlannedFlush.excused(PLAN, sample, Set.of("e2", "vp1/c"), Map.of("e2", isOff), Set.of(flushed)))
                .hasSize(excused);
    }

    @Test
    void aVolumeThatOneServerHasStoppedSinceThePlanStaysInItsFlush() {
        ShutdownPlan plan = plan("e1", PLAN.pools().subList(0, 1), Map.of());
        VolumeReport report = seen(
                volume("a", VolumeState.UNREACHABLE),
                volume("b", VolumeState.NOT_LOCAL),
                volume("c", VolumeState.UNREACHABLE));

        VolumeSample sample = PlannedFlush.askNodes(plan, RunsInMemory.bare(null), (node, pools) -> read(report));

        assertThat(sample.volumes()).extracting(Volume::id).containsExactly("a");
    }

    @Test
    void aVolumeThatWasStuckInThePlanStaysInTheFlushOfItsServer() {
        ShutdownPlan plan =
                plan("e1", PLAN.pools().subList(0, 1), Map.of(), new ShutdownPlan.Unflushed("vp1/h", "halted"));
        VolumeReport report =
                seen(volume("h", VolumeState.UNREACHABLE), Fixtures.volume("vp2", "a", "", VolumeState.UNREACHABLE));

        VolumeSample sample = PlannedFlush.askNodes(plan, RunsInMemory.bare(null), (node, pools) -> read(report));

        assertThat(sample.volumes()).extracting(Volume::key).containsExactly("vp1/h");
    }

    @Test
    void aNodeIsAskedAboutItsPlannedVolumesAndTheStuckOnes() {
        ShutdownPlan plan = plan("", PLAN.pools(), Map.of(), new ShutdownPlan.Unflushed("vp1/h", "halted"));

        assertThat(PlannedFlush.expectedOn(plan, Fixtures.at("e1"))).containsExactly("a", "b", "h");
    }

    @Test
    void aSkipExcusesAnUnplannedVolumeOnlyIfEachNodeThatMayOwnItIsOff() {
        VolumeSample sample = sample(Map.of(), volume("x", VolumeState.OWNER_DOWN));

        assertThat(PlannedFlush.excused(PLAN, sample, Set.of("vp1/x"), Map.of("e2", true), Set.of()))
                .containsExactly("vp1/x");
        assertThat(PlannedFlush.excused(PLAN, sample, Set.of("vp1/x"), Map.of("e2", true, "e3", false), Set.of()))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"vp1, 0", "vp2, 1"})
    void noSkipExcusesAVolumeWhoseVPoolALiveNodeCannotList(String unlisted, int excused) {
        VolumeSample sample = Flush.sample(Map.of(
                Fixtures.at("e1"),
                read(seen(volume("x", VolumeState.OWNER_DOWN))),
                Fixtures.at("e2"),
                read(Fixtures.fault(unlisted, VolumeState.VOLUMEDRIVER_DOWN))));

        assertThat(PlannedFlush.excused(PLAN, sample, Set.of("vp1/x"), Map.of("e3", true), Set.of()))
                .hasSize(excused);
    }

    @Test
    void aVPoolThatNoNodeCanListIsOneRow() {
        VolumeSample sample =
                Flush.sample(Map.of(Fixtures.at("e1"), read(Fixtures.fault("vp1", VolumeState.VOLUMEDRIVER_DOWN))));

        assertThat(PlannedFlush.rows(PLAN, sample, Set.of()))
                .extracting(DrainRow::what, DrainRow::node)
                .containsExactly(tuple("vp1", "e1"));
    }

    /** The owner may go down between the flush and the deletion. */
    @Test
    void anUndeletedSnapshotIsNotCalledAFailedFlush() {
        Volume left = volume("a", VolumeState.OWNER_DOWN);

        FlushAnswers answers = new FlushAnswers(PLAN, sample(Map.of("a", "e1"), left), Set.of(), Set.of());
        Failure failure = FlushSentences.undeleted("step", answers, List.of(left));

        assertThatFailure(failure).hasReason(SNAPSHOTS_LEFT).mentions("vp1/a", "e1");
        assertThat(failure.whatSkipMeans()).contains("snapshot").doesNotContain("flushed");
    }

    @Test
    void aSilentNodeFailsTheFlushUnlessItWasLeftOut() {
        assertThat(PlannedFlush.findSilenceFailure("step", sample(Map.of()), Set.of("e1")))
                .isPresent();
        assertThat(PlannedFlush.findSilenceFailure("step", sample(Map.of()), Set.of("e2")))
                .isEmpty();
    }

    @Test
    void aVolumeWithoutAnOwnerHoldsUpAWholeShutdownButNotOneServer() {
        assertThat(sampled(PLAN)).containsExactly("a", "lost");
        assertThat(sampled(plan("e1", PLAN.pools().subList(0, 1), Map.of()))).containsExactly("a");
    }

    @Test
    void aPlanWithoutVPoolsAsksNobody() {
        assertThat(sampled(plan(List.of(), Map.of()))).isEmpty();
    }

    private static Stream<String> sampled(ShutdownPlan plan) {
        VolumeReport report = seen(volume("a", VolumeState.PENDING), volume("lost", VolumeState.NOT_LOCAL));
        return PlannedFlush.askNodes(plan, RunsInMemory.bare(null), (node, pools) -> read(report)).volumes().stream()
                .map(Volume::id);
    }
}
