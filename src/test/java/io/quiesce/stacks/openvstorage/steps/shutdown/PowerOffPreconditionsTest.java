package io.quiesce.stacks.openvstorage.steps.shutdown;

import static io.quiesce.run.step.FailureAssert.assertThatFailure;
import static io.quiesce.stacks.openvstorage.steps.state.OpenVStorageFailureReason.FLUSH_NOT_BEGUN;
import static io.quiesce.stacks.openvstorage.steps.state.OpenVStorageFailureReason.FLUSH_UNFINISHED;
import static io.quiesce.stacks.openvstorage.steps.state.OpenVStorageFailureReason.GUESTS_MAY_RUN;
import static io.quiesce.stacks.openvstorage.steps.state.OpenVStorageFailureReason.SNAPSHOTS_LEFT;
import static io.quiesce.stacks.openvstorage.steps.state.OpenVStorageFailureReason.SNAPSHOT_IN_TRANSFER;
import static io.quiesce.stacks.openvstorage.steps.state.OpenVStorageFailureReason.VPOOL_NOT_LISTED;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.Output;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.record.transcript.Sample;
import io.quiesce.run.step.Absence;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.FailureAssert;
import io.quiesce.run.step.Participants;
import io.quiesce.stacks.openvstorage.node.Fixtures;
import io.quiesce.stacks.openvstorage.plan.NodeToPowerOff;
import io.quiesce.stacks.openvstorage.plan.PoolToFlush;
import io.quiesce.stacks.openvstorage.plan.ShutdownPlan;
import io.quiesce.stacks.openvstorage.steps.flush.FlushConsent;
import io.quiesce.stacks.openvstorage.steps.state.FlushProgress;
import io.quiesce.stacks.openvstorage.steps.state.SecondFlushState;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownRecord;
import io.quiesce.stacks.openvstorage.steps.vms.RunningGuests;
import io.quiesce.stacks.openvstorage.vms.DomainState;
import io.quiesce.stacks.openvstorage.vms.MachineListing;
import io.quiesce.stacks.openvstorage.vms.VirtualMachine;
import io.quiesce.stacks.openvstorage.volumes.Volume;
import io.quiesce.stacks.openvstorage.volumes.VolumeSample;
import io.quiesce.stacks.openvstorage.volumes.VolumeState;
import io.quiesce.steps.support.Sighting;
import java.time.Instant;
import java.util.Arrays;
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

class PowerOffPreconditionsTest {

    private static final ShutdownPlan PLAN = new ShutdownPlan(
            "ovs",
            "",
            List.of(),
            List.of(
                    new PoolToFlush("e1", "vp1", "/c", "vp1e1", List.of("a", "b")),
                    new PoolToFlush("m1", "vp2", "/c", "vp2m1", List.of("c"))),
            List.of(),
            entries("e1", "e2"),
            entries("m1", "m2", "m3"),
            entries("b1", "b2"),
            List.of(),
            Map.of(),
            List.of());

    private static List<NodeToPowerOff> entries(String... nodes) {
        return Stream.of(nodes)
                .map(node -> new NodeToPowerOff(node, "id-" + node))
                .toList();
    }

    private static ShutdownPlan withoutVolumes(
            String server, List<NodeToPowerOff> extras, List<NodeToPowerOff> masters) {
        return new ShutdownPlan(
                "ovs", server, List.of(), List.of(), List.of(), extras, masters, List.of(), List.of(), Map.of(),
                List.of());
    }

    private static final Target E1 = new Target("ovs", "e1");
    private static final Target M1 = new Target("ovs", "m1");
    private static final RunningGuests NO_GUESTS = new RunningGuests(Map.of(), Map.of(), false);
    private static final VolumeSample NO_SNAPSHOTS =
            new VolumeSample(List.of(), Map.of(), Map.of(), Set.of(), Map.of());

    private static final FlushConsent ONLY_A = new FlushConsent(Set.of("vp1/a"), Set.of("vp1/a"));

    private static PowerOffPreconditions debts(String... leftOut) {
        return new PowerOffPreconditions(PLAN, ShutdownRecord.EMPTY, Set.of(leftOut));
    }

    /** The samples of the flush found so many volumes left. No VM runs. */
    private static BeforePowerOff flushed(boolean forced, long... left) {
        return new BeforePowerOff(
                samples(left),
                forced ? ONLY_A : FlushConsent.NONE,
                Set.of(),
                Optional.of(NO_SNAPSHOTS),
                NO_GUESTS,
                Map.of());
    }

    private static List<Sample> samples(long... left) {
        return Arrays.stream(left)
                .mapToObj(one -> new Sample(Instant.EPOCH, one, 3, "volumes", "[]", ""))
                .toList();
    }

    private static FailureAssert assertThatOwed(PowerOffPreconditions outstandingItems, BeforePowerOff seen) {
        return assertThatFailure(outstandingItems.findFirstUnmet(seen).orElseThrow());
    }

    private static Optional<String> owed(PowerOffPreconditions outstandingItems, BeforePowerOff seen) {
        return outstandingItems.findFirstUnmet(seen).map(Failure::code);
    }

    // Volumes

    @Test
    void aRunThatFlushedAllOwesNoVolume() {
        assertThat(owed(debts(), flushed(false, 3, 1, 0))).isEmpty();
    }

    @Test
    void aRunWithoutAFlushOwesEveryVolumeOfItsPlan() {
        assertThatOwed(debts(), flushed(false)).hasReason(FLUSH_NOT_BEGUN).mentions("3 volumes", "vp1/a, vp1/b, vp2/c");
    }

    @Test
    void unflushedVolumesAreOwedUnlessTwoPeopleGoOn() {
        assertThatOwed(debts(), flushed(false, 3, 1))
                .hasReason(FLUSH_UNFINISHED)
                .mentions("1 volume");
        assertThat(owed(debts(), flushed(true, 3, 1))).isEmpty();
    }

    @Test
    void givingUpOneVolumeCoversNoOtherThatIsUnflushed() {
        FlushConsent ofAnother = new FlushConsent(Set.of("vp1/a"), Set.of("vp2/c"));

        assertThat(owed(debts(), flushed(true, 3, 2))).isPresent();
        assertThat(owed(
                        debts(),
                        new BeforePowerOff(
                                samples(3, 1), ofAnother, Set.of(), Optional.of(NO_SNAPSHOTS), NO_GUESTS, Map.of())))
                .isPresent();
    }

    @Test
    void givingUpOneVolumeDoesNotCoverTheArrivingSnapshotOfAnother() {
        FlushConsent ofAnother = new FlushConsent(Set.of("vp2/c"), Set.of("vp2/c"));
        BeforePowerOff seen = new BeforePowerOff(
                samples(1),
                ofAnother,
                Set.of(),
                withVolume(VolumeState.PENDING, false).volumes(),
                NO_GUESTS,
                Map.of());

        assertThat(debts().mayClearByWaiting(seen)).isTrue();
        assertThat(debts().findFirstUnmet(seen).orElseThrow().objects())
                .as("what one person's skip would exempt")
                .isEmpty();
    }

    @Test
    void whatPeopleLeftOutIsNotOwed() {
        assertThat(owed(debts("vp1/a", "vp1/b", "m1"), flushed(false))).isEmpty();
        assertThat(owed(debts("vp1", "vp2"), flushed(false))).isEmpty();
        assertThatOwed(debts("e1"), flushed(false)).hasReason(FLUSH_NOT_BEGUN).mentions("1 volume", "vp2/c");
    }

    private static BeforePowerOff withVolume(VolumeState state, boolean forced, String... snapshots) {
        OptionalLong noSize = OptionalLong.empty();
        Volume volume = new Volume(
                "vp1", "a", Optional.empty(), state, "", noSize, noSize, List.of(snapshots), Optional.empty());
        VolumeSample left = new VolumeSample(List.of(volume), Map.of(), Map.of(), Set.of(), Map.of());
        return new BeforePowerOff(
                samples(0), forced ? ONLY_A : FlushConsent.NONE, Set.of(), Optional.of(left), NO_GUESTS, Map.of());
    }

    @Test
    void anArrivingSnapshotIsAwaitedUnlessTwoPeopleGoOn() {
        assertThatOwed(debts(), withVolume(VolumeState.PENDING, false))
                .hasReason(SNAPSHOT_IN_TRANSFER)
                .mentions("vp1/a");
        assertThat(debts().mayClearByWaiting(withVolume(VolumeState.PENDING, false)))
                .isTrue();
        assertThat(owed(debts(), withVolume(VolumeState.PENDING, true))).isEmpty();
        assertThat(owed(debts("vp1/a"), withVolume(VolumeState.PENDING, false))).isEmpty();
    }

    @Test
    void skippingTheFailureOfASilentNodeLeavesTheNodesOn() {
        VolumeSample silent = new VolumeSample(
                List.of(), Map.of(), Map.of(), Set.of(), Map.of(new Target("ovs", "e1"), "no answer within 120 s"));

        assertThat(debts().findFirstUnmet(new BeforePowerOff(
                        samples(0), FlushConsent.NONE, Set.of(), Optional.of(silent), NO_GUESTS, Map.of())))
                .hasValueSatisfying(
                        failure -> assertThat(failure.whatSkipMeans()).isEqualTo(PowerOffSentences.ALL_STAY_ON));
    }

    @Test
    void aSnapshotOfThisRunIsOwed() {
        assertThatOwed(debts(), withVolume(VolumeState.PRESENT, false, "quiesce-1"))
                .hasReason(SNAPSHOTS_LEFT)
                .mentions("vp1/a");
        assertThat(debts().mayClearByWaiting(withVolume(VolumeState.PENDING, false, "quiesce-1")))
                .as("whether time alone mends it")
                .isFalse();
    }

    private static BeforePowerOff later(VolumeSample volumes) {
        return new BeforePowerOff(
                samples(3), FlushConsent.NONE, Set.of("e1"), Optional.of(volumes), NO_GUESTS, Map.of());
    }

    /** The framework goes on making snapshots until its masters are off. */
    @Test
    void beforeEachLaterNodeASnapshotThatIsOnItsWayIsWaitedForToo() {
        VolumeSample busy = withVolume(VolumeState.PENDING, false).volumes().orElseThrow();

        assertThatOwed(debts(), later(busy)).hasReason(SNAPSHOT_IN_TRANSFER).mentions("vp1/a");
        assertThat(owed(debts(), later(NO_SNAPSHOTS))).as("the flush was seen").isEmpty();
    }

    private static PowerOffPreconditions withoutMasters(String... off) {
        ShutdownRecord record = ShutdownRecord.EMPTY;
        for (String master : off) {
            record = record.withStopped(master, Instant.EPOCH);
        }
        return new PowerOffPreconditions(PLAN, record, Set.of());
    }

    @Test
    void aSilentVPoolStopsANodeOnlyWhileAllMastersAreOn() {
        VolumeSample silent = new VolumeSample(List.of(), Map.of(), Map.of(), Set.of("vp2"), Map.of());

        assertThatOwed(withoutMasters(), later(silent))
                .hasReason(VPOOL_NOT_LISTED)
                .mentions("vp2");
        assertThat(owed(withoutMasters("m1"), later(silent))).isEmpty();
    }

    @Test
    void volumesAreAskedAboutAsLongAsMostMastersAreOn() {
        assertThat(withoutMasters().canVolumesBeAsked()).isTrue();
        assertThat(withoutMasters("m1").canVolumesBeAsked()).isTrue();
        assertThat(withoutMasters("m1", "m2").canVolumesBeAsked()).isFalse();
    }

    @Test
    void halfOfTheMastersCannotTellAboutVolumes() {
        ShutdownPlan ofTwo = withoutVolumes("", entries(), entries("m1", "m2"));
        ShutdownRecord record = ShutdownRecord.EMPTY.withStopped("m1", Instant.EPOCH);

        assertThat(new PowerOffPreconditions(ofTwo, record, Set.of()).canVolumesBeAsked())
                .isFalse();
    }

    private static PowerOffPreconditions ofEmptyExtra() {
        return new PowerOffPreconditions(
                withoutVolumes("e1", entries("e1"), entries()), ShutdownRecord.EMPTY, Set.of());
    }

    @Test
    void volumesAreAskedAboutIfThePlanHasNoMaster() {
        assertThat(ofEmptyExtra().canVolumesBeAsked()).isTrue();
    }

    @Test
    void anUnflushedVolumeThatCameAfterThePlanIsOwed() {
        assertThat(owed(ofEmptyExtra(), flushed(false))).isEmpty();
        assertThatOwed(ofEmptyExtra(), flushed(false, 1)).hasReason(FLUSH_UNFINISHED);
    }

    @Test
    void writesSinceTheFlushAreOwed() {
        ShutdownRecord written = ShutdownRecord.EMPTY.withSecondFlush(SecondFlushState.DUE);

        assertThatOwed(new PowerOffPreconditions(PLAN, written, Set.of()), flushed(false, 0))
                .hasReason(FLUSH_UNFINISHED);
    }

    @Test
    void neitherAnIdleVolumeNorALeftOutVPoolIsAwaited() {
        assertThat(owed(debts(), withVolume(VolumeState.PRESENT, false))).isEmpty();
        assertThat(debts().mayClearByWaiting(withVolume(VolumeState.PRESENT, false)))
                .isFalse();
        assertThat(owed(debts("vp1"), withVolume(VolumeState.PENDING, false))).isEmpty();
    }

    // Virtual machines

    private static BeforePowerOff withMachines(Map<Target, List<VirtualMachine>> running, Map<Target, String> unknown) {
        Map<Target, Reading.NotRead<MachineListing>> failed = new TreeMap<>();
        CommandResult refused = new CommandResult.Exited(1, Output.EMPTY, Output.EMPTY);
        unknown.forEach((node, why) -> failed.put(node, new Reading.NotRead<>(why, refused)));
        RunningGuests guests = new RunningGuests(running, failed, false);
        return new BeforePowerOff(samples(0), FlushConsent.NONE, Set.of(), Optional.of(NO_SNAPSHOTS), guests, Map.of());
    }

    @Test
    void aMachineThatRunsIsOwedUnlessItsNodeWasLeftOut() {
        VirtualMachine web = new VirtualMachine(
                "web", Optional.of("1-2-3"), DomainState.RUNNING, false, false, false, Optional.of(List.of()), false);
        BeforePowerOff seen = withMachines(Map.of(E1, List.of(web)), Map.of());

        assertThat(debts().findFirstUnmet(seen))
                .hasValueSatisfying(failure -> assertThat(failure.objects()).containsExactly("e1"));
        assertThat(debts("e1").findFirstUnmet(seen)).isEmpty();
    }

    @Test
    void aNodeWhoseLibvirtDoesNotAnswerIsNotFreeOfMachines() {
        BeforePowerOff seen = withMachines(Map.of(), Map.of(E1, "libvirt did not answer: no answer in 30 s"));

        assertThatOwed(debts(), seen).hasReason(GUESTS_MAY_RUN).isOn("e1").mentions("no answer in 30 s");
        assertThat(debts("e1").findFirstUnmet(seen)).isEmpty();
    }

    // Quorum

    @Test
    void noSkipExcusesRunningGuestsOnASingleServer() {
        ShutdownPlan ofM1 = withoutVolumes("m1", entries(), entries("m1"));
        RunningGuests guests = new RunningGuests(
                Map.of(new Target("ovs", "m1"), List.of(Fixtures.machine("db01", DomainState.RUNNING))),
                Map.of(),
                false);

        assertThat(new PowerOffPreconditions(ofM1, ShutdownRecord.EMPTY, Set.of("m1"))
                        .findFirstUnmet(new BeforePowerOff(
                                List.of(), FlushConsent.NONE, Set.of(), Optional.of(NO_SNAPSHOTS), guests, Map.of())))
                .hasValueSatisfying(failure ->
                        assertThatFailure(failure).hasReason(GUESTS_MAY_RUN).isOn("m1"));
    }

    // Order

    private static List<String> before(PowerOffPreconditions outstandingItems, String... going) {
        return outstandingItems.nodesBefore(Set.of(going)).stream()
                .map(Target::node)
                .toList();
    }

    @Test
    void extrasGoFirstAndMastersOneAfterTheOther() {
        assertThat(before(debts(), "e1", "e2")).isEmpty();
        assertThat(before(debts(), "e2")).isEmpty();
        assertThat(before(debts(), "m1")).containsExactly("e1", "e2");
        assertThat(before(debts(), "m3")).containsExactly("e1", "e2", "m1", "m2");
        assertThat(before(debts(), "b1", "b2")).containsExactly("e1", "e2", "m1", "m2", "m3");
    }

    @Test
    void nodesThatADiagramTakesTogetherOvertakeNoOther() {
        assertThat(before(debts(), "e1", "m1")).containsExactly("e2");
        assertThat(before(debts(), "m1", "m3")).containsExactly("e1", "e2", "m2");
        assertThat(before(debts(), "m3", "b1")).containsExactly("e1", "e2", "m1", "m2", "m3");
    }

    @Test
    void aNodeThatWasLeftOutHoldsNobodyUp() {
        assertThat(before(debts("e1", "m1"), "m2")).containsExactly("e2");
    }

    @Test
    void aNodeThatGoesBeforeAndIsUpIsOwed() {
        CommandResult answers = new CommandResult.Exited(0, Output.EMPTY, Output.EMPTY);
        CommandResult silent = new CommandResult.NotStarted(CommandResult.Reason.UNREACHABLE, "");

        assertThat(debts().findFirstUnmet(earlier(answers)))
                .hasValueSatisfying(failure -> assertThat(failure.objects()).containsExactly("m1"));
        assertThat(withoutMasters("m1").findFirstUnmet(earlier(answers)))
                .as("it is up again")
                .isPresent();
        assertThat(debts().findFirstUnmet(earlier(silent))).isEmpty();
    }

    /** The node's jump host may have gone off after it. Unless the node was seen down, its state is unknown. */
    @Test
    void anEarlierNodeWithoutARouteIsOwedUnlessSeenDown() {
        BeforePowerOff noWay =
                earlier(new CommandResult.NotStarted(CommandResult.Reason.NO_WAY, "the jump host is off"));

        assertThat(debts().findFirstUnmet(noWay))
                .hasValueSatisfying(failure -> assertThat(failure.objects()).containsExactly("m1"));
        assertThat(withoutMasters("m1").findFirstUnmet(noWay)).isEmpty();
    }

    private static BeforePowerOff earlier(CommandResult probe) {
        Map<Target, Sighting> earlier = Map.of(M1, new Sighting(probe, Optional.empty()));
        return new BeforePowerOff(samples(0), FlushConsent.NONE, Set.of("e1"), Optional.empty(), NO_GUESTS, earlier);
    }

    @Test
    void aSkipExcusesOnlyNodesAndTheirVolumesDoNotCountAsFlushedLater() {
        Participants run = new Participants(
                reason -> reason == Absence.SKIPPED_AT_FLUSH ? List.of("e1", "vp2", "vp2/c") : List.of());
        FlushProgress all = new FlushProgress(PLAN.owners(), PLAN.owners().keySet(), Map.of(), Optional.empty());

        PowerOffPreconditions rules = PowerOffPreconditions.of(PLAN, ShutdownRecord.EMPTY.withProgress(all), run);

        assertThat(rules.leftOut()).containsExactly("e1");
        assertThat(rules.flushedOn("e1")).isEmpty();
        assertThat(rules.flushedOn("m1")).containsExactly("vp2/c");
    }

    @ParameterizedTest
    @CsvSource({"vp1/a, m1, true", "vp1/a, e1, false", "vp2/c, m1, false"})
    void noticesAVolumeOfACrashedNodeThatFailsOverAfterTheFlush(String volume, String holder, boolean isLate) {
        VolumeSample now =
                new VolumeSample(List.of(), Map.of(volume, new Target("ovs", holder)), Map.of(), Set.of(), Map.of());

        assertThat(debts("e1").hasLateFailover(now, Set.of("e1"))).isEqualTo(isLate);
    }
}
