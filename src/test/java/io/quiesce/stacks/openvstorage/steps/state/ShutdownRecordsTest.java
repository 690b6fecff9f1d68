package io.quiesce.stacks.openvstorage.steps.state;

import static io.quiesce.stacks.openvstorage.node.Fixtures.toStop;
import static io.quiesce.stacks.openvstorage.steps.state.ShutdownRecords.lastShutdown;
import static io.quiesce.stacks.openvstorage.steps.state.ShutdownRecords.runsNeededByRestart;
import static io.quiesce.stacks.openvstorage.steps.state.ShutdownRecords.stoppedSince;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.stacks.openvstorage.steps.state.ShutdownRecords.DatedShutdownRecord;
import io.quiesce.stacks.openvstorage.vms.MachineToStop;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ShutdownRecordsTest {

    private static final List<String> BOTH = List.of("e1", "e2");
    private static final Instant NOON = Instant.parse("2026-12-18T12:00:00Z");

    /** A run that has stopped VMs, and nodes. */
    private static DatedShutdownRecord run(
            String name, Duration before, List<String> stopped, MachineToStop... machines) {
        ShutdownRecord record = ShutdownRecord.EMPTY.withMachines(List.of(machines));
        for (String node : stopped) {
            record = record.withStopped(node, NOON);
        }
        return new DatedShutdownRecord(name, NOON.minus(before), record);
    }

    /** A run that got as far as powering off the whole environment. */
    private static DatedShutdownRecord shutdown(
            String name, Duration before, List<String> stopped, MachineToStop... machines) {
        DatedShutdownRecord dated = run(name, before, stopped, machines);
        return new DatedShutdownRecord(
                name,
                dated.at(),
                dated.record().withCluster(Map.of("e1", "extra", "e2", "extra", "b1", "backend"), Map.of(), List.of()));
    }

    private static MachineToStop machine(String node, String name) {
        return toStop(node, name, "running", true);
    }

    private static List<String> machines(DatedShutdownRecord... all) {
        return names(lastShutdown(List.of(all), Instant.EPOCH));
    }

    @Test
    void theLastShutdownIsTheLastThatGotToThePower() {
        assertThat(lastShutdown(
                                List.of(
                                        run("rejected", Duration.ZERO, List.of()),
                                        shutdown("last", Duration.ofHours(1), BOTH),
                                        shutdown("before", Duration.ofHours(2), BOTH)),
                                Instant.EPOCH)
                        .map(DatedShutdownRecord::run))
                .contains("last");
        assertThat(lastShutdown(List.of(run("rejected", Duration.ZERO, List.of())), Instant.EPOCH))
                .isEmpty();
    }

    /** The next shutdown finds these VMs off and does not record them. The restart must still start them. */
    @Test
    void includesMachinesStoppedByBrokenOffShutdowns() {
        DatedShutdownRecord last = shutdown("last", Duration.ZERO, BOTH, machine("e2", "moved"));
        DatedShutdownRecord inTheFlush = run(
                "in the flush",
                Duration.ofHours(3),
                List.of(),
                machine("e1", "web01"),
                machine("e1", "moved"),
                machine("gone", "old01"));
        DatedShutdownRecord atThePower =
                shutdown("at the power", Duration.ofHours(2), List.of("e1"), machine("e2", "files01"));

        assertThat(machines(last, atThePower, inTheFlush)).containsExactly("e1/web01", "e2/files01", "e2/moved");
    }

    /** The next shutdown finds the node off, so its record alone would leave the node off. */
    @Test
    void aNodeThatAShutdownHadTakenDownThatWasBrokenOffComesBackToo() {
        DatedShutdownRecord first = shutdown("at the power", Duration.ofHours(2), List.of("e2"));
        DatedShutdownRecord last = new DatedShutdownRecord(
                "last",
                NOON,
                run("last", Duration.ZERO, List.of("e1"))
                        .record()
                        .withCluster(Map.of("e1", "extra"), Map.of(), List.of("e1/nginx", "e2/node")));

        ShutdownRecord record =
                lastShutdown(List.of(last, first), Instant.EPOCH).orElseThrow().record();

        assertThat(record.roles()).containsOnlyKeys("e1", "e2");
        assertThat(record.stoppedNodes()).containsExactly("e2", "e1");
        assertThat(record.known()).as("what did not work before").containsExactly("e1/nginx");
    }

    @Test
    void ignoresMachinesStoppedByOldOrUnrelatedRuns() {
        DatedShutdownRecord last = shutdown("last", Duration.ZERO, BOTH);
        DatedShutdownRecord longAgo = run("long ago", Duration.ofHours(25), List.of(), machine("e1", "web01"));
        DatedShutdownRecord oneServer = run("one server", Duration.ofHours(1), List.of("e1"), machine("e1", "web02"));
        DatedShutdownRecord whole = shutdown("whole", Duration.ofHours(2), BOTH, machine("e1", "web03"));
        DatedShutdownRecord before = run("before", Duration.ofHours(3), List.of(), machine("e1", "web04"));

        assertThat(machines(last, longAgo)).isEmpty();
        assertThat(machines(last, oneServer, whole, before)).isEmpty();
    }

    /** A run that is removed must not change what the next restart finds. */
    @Test
    void theNextRestartReadsTheLastShutdownAndThoseOfTheDayBefore() {
        DatedShutdownRecord rejected = run("rejected", Duration.ZERO, List.of());
        DatedShutdownRecord last = shutdown("last", Duration.ofHours(1), BOTH);
        DatedShutdownRecord brokenOff = run("broken off", Duration.ofHours(3), List.of(), machine("e1", "web01"));
        DatedShutdownRecord longAgo = shutdown("long ago", Duration.ofHours(26), BOTH);

        assertThat(runsNeededByRestart(List.of(rejected, last, brokenOff, longAgo)))
                .containsExactlyInAnyOrder("last", "broken off");
        assertThat(runsNeededByRestart(List.of(rejected))).isEmpty();
    }

    @Test
    void serversStoppedAloneComeBackWithTheirMachines() {
        DatedShutdownRecord rejected = run("rejected", Duration.ZERO, List.of());
        DatedShutdownRecord second = run("second", Duration.ofHours(1), List.of("e2"), machine("e2", "web02"));
        DatedShutdownRecord first = run("first", Duration.ofHours(3), List.of("e1"), machine("e1", "web01"));
        DatedShutdownRecord whole = shutdown("whole", Duration.ofHours(9), BOTH, machine("e1", "old01"));
        List<DatedShutdownRecord> all = List.of(rejected, second, first, whole);

        DatedShutdownRecord both = stoppedSince(all, Instant.EPOCH).orElseThrow();

        assertThat(both.run()).isEqualTo("second");
        assertThat(both.record().stoppedNodes()).containsExactly("e1", "e2");
        assertThat(both.record().machines()).extracting(MachineToStop::name).containsExactly("web01", "web02");
        assertThat(stoppedSince(all, NOON.minus(Duration.ofHours(2)))
                        .map(dated -> dated.record().machines()))
                .contains(List.of(machine("e2", "web02")));
        assertThat(stoppedSince(all, NOON)).isEmpty();
        assertThat(runsNeededByRestart(all)).containsExactlyInAnyOrder("first", "second", "whole");
    }

    @Test
    void aWholeShutdownReplacesEarlierStops() {
        DatedShutdownRecord whole = shutdown("whole", Duration.ZERO, BOTH);
        DatedShutdownRecord server = run("server", Duration.ofHours(3), List.of("e1"));

        assertThat(stoppedSince(List.of(whole, server), Instant.EPOCH)).isEmpty();
    }

    private static List<String> names(Optional<DatedShutdownRecord> dated) {
        return dated.stream()
                .flatMap(one -> one.record().machines().stream())
                .map(machine -> machine.node() + "/" + machine.name())
                .toList();
    }

    /** The run stopped the VMs, but never powered off the environment. They must not stay off for good. */
    @Test
    void theMachinesOfAShutdownThatWasBrokenOffInTheFlushComeBack() {
        DatedShutdownRecord aborted =
                run("aborted", Duration.ZERO, List.of(), machine("e1", "web01"), machine("e2", "wiki01"));
        DatedShutdownRecord whole = shutdown("whole", Duration.ofHours(9), BOTH, machine("e1", "old01"));

        Optional<DatedShutdownRecord> alone = stoppedSince(List.of(aborted), Instant.EPOCH);
        Optional<DatedShutdownRecord> after = stoppedSince(List.of(aborted, whole), NOON.minus(Duration.ofHours(8)));

        assertThat(alone.map(DatedShutdownRecord::run)).contains("aborted");
        assertThat(names(alone)).containsExactly("e1/web01", "e2/wiki01");
        assertThat(names(after)).as("nothing of an older shutdown").isEqualTo(names(alone));
        assertThat(stoppedSince(List.of(aborted), NOON))
                .as("a restart brought them back")
                .isEmpty();
        assertThat(runsNeededByRestart(List.of(aborted))).containsExactly("aborted");
    }

    /** A person started a VM again between the two attempts. */
    @Test
    void aSecondShutdownThatWasBrokenOffHidesNothingOfTheFirst() {
        DatedShutdownRecord first = shutdown(
                "at the power", Duration.ofHours(2), List.of("e1"), machine("e1", "web01"), machine("e1", "db01"));
        DatedShutdownRecord second = run("in the flush", Duration.ZERO, List.of(), machine("e2", "web01"));

        Optional<DatedShutdownRecord> both = stoppedSince(List.of(second, first), Instant.EPOCH);

        assertThat(both.map(DatedShutdownRecord::run)).contains("at the power");
        assertThat(names(both)).as("each once, where it ran last").containsExactly("e1/db01", "e2/web01");
        assertThat(both.orElseThrow().record().roles()).containsKeys("e1", "e2");
    }

    @Test
    void aLaterServerStopHidesNothingOfAnUnfinishedShutdown() {
        DatedShutdownRecord first =
                shutdown("at the power", Duration.ofHours(2), List.of("e1"), machine("e1", "web01"));
        DatedShutdownRecord server = run("server", Duration.ZERO, List.of("e2"), machine("e2", "web02"));

        Optional<DatedShutdownRecord> both = stoppedSince(List.of(server, first), Instant.EPOCH);

        assertThat(both.map(DatedShutdownRecord::run)).contains("at the power");
        assertThat(names(both)).containsExactly("e1/web01", "e2/web02");
        assertThat(both.orElseThrow().record().stoppedNodes()).containsExactly("e1", "e2");
    }

    @Test
    void machinesOfABrokenOffRunComeBackWithAStoppedServer() {
        DatedShutdownRecord aborted = run("aborted", Duration.ZERO, List.of(), machine("e1", "web01"));
        DatedShutdownRecord server = run("server", Duration.ofHours(1), List.of("e2"), machine("e2", "web02"));
        DatedShutdownRecord longAgo = run("long ago", Duration.ofHours(30), List.of(), machine("e1", "old01"));

        Optional<DatedShutdownRecord> both = stoppedSince(List.of(aborted, server, longAgo), Instant.EPOCH);

        assertThat(both.map(DatedShutdownRecord::run)).contains("server");
        assertThat(names(both)).containsExactly("e1/web01", "e2/web02");
    }

    /** The VM was moved between the two stops. Starting it on both nodes would ruin its disk. */
    @Test
    void aMachineThatTwoStoppedServersHadRunIsStartedOnTheLastAlone() {
        DatedShutdownRecord second = run("second", Duration.ZERO, List.of("e2"), machine("e2", "web01"));
        DatedShutdownRecord first = run("first", Duration.ofHours(1), List.of("e1"), machine("e1", "web01"));

        assertThat(names(stoppedSince(List.of(second, first), Instant.EPOCH))).containsExactly("e2/web01");
    }

    /** A VM that a person stopped after the restart must stay off. */
    @Test
    void whatARestartBroughtBackIsNotStartedAgainAfterTheNextShutdown() {
        DatedShutdownRecord last = shutdown("last", Duration.ZERO, BOTH, machine("e1", "web01"));
        DatedShutdownRecord aborted =
                run("aborted", Duration.ofHours(3), List.of(), machine("e1", "web01"), machine("e1", "test01"));

        assertThat(names(lastShutdown(List.of(last, aborted), NOON.minus(Duration.ofHours(2)))))
                .containsExactly("e1/web01");
        assertThat(names(lastShutdown(List.of(last, aborted), NOON.plusSeconds(1))))
                .as("the restart that followed the last shutdown says nothing of what was before")
                .containsExactly("e1/test01", "e1/web01");
    }
}
