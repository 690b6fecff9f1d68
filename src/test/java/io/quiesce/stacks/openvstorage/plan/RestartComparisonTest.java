package io.quiesce.stacks.openvstorage.plan;

import static io.quiesce.stacks.openvstorage.node.Fixtures.at;
import static io.quiesce.stacks.openvstorage.node.Fixtures.machine;
import static io.quiesce.stacks.openvstorage.node.Fixtures.node;
import static io.quiesce.stacks.openvstorage.node.Fixtures.read;
import static io.quiesce.stacks.openvstorage.node.Fixtures.unreachable;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.CommandResult.TimedOut;
import io.quiesce.core.command.Output;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.stacks.openvstorage.node.Fixtures.NodeBuilder;
import io.quiesce.stacks.openvstorage.node.NodeFacts;
import io.quiesce.stacks.openvstorage.node.OpenVStorage;
import io.quiesce.stacks.openvstorage.plan.RestartComparison.Difference;
import io.quiesce.stacks.openvstorage.vms.DomainState;
import io.quiesce.stacks.openvstorage.vms.GuestCopies;
import io.quiesce.stacks.openvstorage.vms.MachineListing;
import io.quiesce.stacks.openvstorage.vms.MachineToStart;
import io.quiesce.stacks.openvstorage.vms.VirtualMachine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class RestartComparisonTest {

    /** A master, an extra with two VMs of which one runs, and a backend node, all as before until told otherwise. */
    private final Map<String, NodeBuilder> now = new HashMap<>(Map.of(
            "m1", node("id-m1").services("ovs-workers", "ovs-arakoon-ovsdb"),
            "e1", node("id-e1").role(OpenVStorage.EXTRA).services("ovs-workers"),
            "b1", node("id-b1").role(OpenVStorage.BACKEND).services("alba-asdmanager")));

    private final Map<Target, Reading<NodeFacts>> readings = new HashMap<>();
    private final Map<Target, Reading<MachineListing>> machines = new HashMap<>(Map.of(
            at("m1"), read(new MachineListing(true, List.of(), new Reading.Read<>(Set.of()))),
            at("e1"), listed(machine("web01", DomainState.RUNNING), machine("test01", DomainState.SHUT_OFF))));

    private final Map<String, String> roles = new HashMap<>(Map.of("m1", "master", "e1", "extra", "b1", "backend"));
    private final Map<String, List<String>> services = new HashMap<>(Map.of(
            "m1", List.of("ovs-workers", "ovs-arakoon-ovsdb"),
            "e1", List.of("ovs-workers"),
            "b1", List.of("alba-asdmanager")));
    private final List<MachineToStart> ran = new ArrayList<>(List.of(new MachineToStart("e1", "web01")));
    private final Set<String> leftAlone = new HashSet<>();
    private final Set<String> known = new HashSet<>();

    private static Reading<MachineListing> listed(VirtualMachine... all) {
        return read(new MachineListing(true, List.of(all), new Reading.Read<>(Set.of())));
    }

    private List<Difference> differences() {
        Map<Target, Reading<NodeFacts>> all = new HashMap<>();
        now.forEach((name, node) -> all.put(at(name), read(node.build())));
        all.putAll(readings);
        return RestartComparison.findDifferences(
                new StateBeforeShutdown("ovs", roles, services, ran, leftAlone, known),
                all,
                machines,
                new GuestCopies(machines, List.of(), List.of()));
    }

    private void differs(String where, String subject, String before, String is) {
        assertThat(differences()).containsExactly(new Difference(where, subject, before, is, false, guestIn(subject)));
    }

    /** Asserts a single difference that is reported but needs no action. */
    private void differsWithoutLoss(String where, String subject, String before, String is) {
        assertThat(differences()).containsExactly(new Difference(where, subject, before, is, true, guestIn(subject)));
    }

    private static String guestIn(String subject) {
        return subject.startsWith("virtual machine ") ? subject.split(" ", 3)[2] : "";
    }

    // ---- nothing

    @Test
    void nothingDiffersWhenAllIsAsItWas() {
        assertThat(differences()).isEmpty();
    }

    @Test
    void aServiceThatWasAndStaysStoppedIsNoDifference() {
        now.get("e1").service("ovs-openstack-events-consumer", "stop/waiting");

        assertThat(differences()).isEmpty();
    }

    // ---- services

    @Test
    void aServiceThatRanAndDoesNotDiffersInTheHostsWords() {
        now.get("m1").service("ovs-workers", "stop/waiting");

        differs("m1", "ovs-workers", "running", "stop/waiting");
    }

    @Test
    void aServiceThatStillWaitsForItsGateDoesNotRun() {
        now.get("m1").service("ovs-workers", "start/pre-start");

        differs("m1", "ovs-workers", "running", "start/pre-start");
    }

    @Test
    void aServiceThatDidNotRunAndDoesIsNoLoss() {
        now.get("e1").services("ovs-volumedriver_vp3");

        differsWithoutLoss("e1", "ovs-volumedriver_vp3", "not running", "running");
    }

    @Test
    void aServiceThatIsNotInstalledAnyMoreDiffers() {
        now.get("b1").services.clear();

        differs("b1", "alba-asdmanager", "running", "not installed");
    }

    @Test
    void aServiceWithAKnownProblemThatIsStillDownIsTheSame() {
        now.get("m1").service("ovs-workers", "stop/waiting");
        known.add("m1/ovs-workers");

        assertThat(differences()).isEmpty();
    }

    @Test
    void aKnownProblemOfOneNodeExcusesNoOther() {
        now.get("m1").service("ovs-workers", "stop/waiting");
        known.add("e1/ovs-workers");

        differs("m1", "ovs-workers", "running", "stop/waiting");
    }

    @Test
    void aServiceWithAKnownProblemThatRunsNowIsNoLoss() {
        now.get("e1").services("ovs-support-agent");
        known.add("e1/ovs-support-agent");

        differsWithoutLoss("e1", "ovs-support-agent", "not running", "running");
    }

    // ---- nodes

    @Test
    void aNodeThatNoLongerAnswersIsOneDifference() {
        readings.put(at("e1"), unreachable());

        differs("e1", "node", "up", "not answering: nothing was sent: no route");
    }

    @Test
    void aNodeThatCouldNotBeReadIsNotKnown() {
        readings.put(
                at("m1"),
                new Reading.NotRead<>(
                        "no answer within 120 s", new TimedOut(Duration.ofMinutes(2), Output.EMPTY, Output.EMPTY, 0)));

        differs("m1", "node", "up", "not known: no answer within 120 s");
    }

    @Test
    void aNodeThatWasNotLookedAtIsNotKnown() {
        now.remove("b1");

        differs("b1", "node", "up", "unknown: not checked");
    }

    @Test
    void aNodeThatWasSilentBeforeMayStaySilent() {
        readings.put(at("e1"), unreachable());
        known.add("e1/node");

        assertThat(differences()).isEmpty();
    }

    @Test
    void aNodeThatWasNotUpAndIsNotIsTheSame() {
        services.remove("e1");
        ran.clear();
        leftAlone.add("e1");
        readings.put(at("e1"), unreachable());
        machines.remove(at("e1"));

        assertThat(differences()).isEmpty();
    }

    @Test
    void aNodeThatCameUpIsToldWithoutItsServices() {
        services.remove("e1");
        leftAlone.add("e1");
        now.get("e1").services("ovs-volumedriver_vp3");

        differsWithoutLoss("e1", "node", "not up", "up");
    }

    @Test
    void aNodeThatNobodyRecordedIsNoLoss() {
        services.remove("b1");

        differsWithoutLoss("b1", "node", "not in the record", "up");
    }

    @Test
    void aNodeThatNobodyRecordedAndThatIsSilentIsNotKnown() {
        services.remove("b1");
        readings.put(at("b1"), unreachable());

        differs("b1", "node", "not in the record", "not answering: nothing was sent: no route");
    }

    // ---- roles

    @Test
    void anotherRoleDiffers() {
        now.get("e1").role(OpenVStorage.MASTER);

        differs("e1", "role", "extra", "master");
    }

    @Test
    void aRoleThatCouldNotBeReadIsNotKnown() {
        now.get("e1").role = Optional.empty();

        differs("e1", "role", "extra", "not known: ovs.json");
    }

    @Test
    void aRoleThatNobodyRecordedIsNotCompared() {
        roles.remove("b1");

        assertThat(differences()).isEmpty();
    }

    // ---- virtual machines

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"RUNNING", "IDLE"})
    void aMachineThatRanAndDoesNotDiffers(DomainState state) {
        machines.put(at("e1"), listed(machine("web01", state)));

        differs("e1", "virtual machine web01", "running", state.word());
    }

    @Test
    void aMachineThatWaitsForItsDiskRuns() {
        machines.put(at("e1"), listed(machine("web01", DomainState.IDLE)));

        assertThat(differences()).isEmpty();
    }

    @Test
    void aMachineThatIsNotThereAnyMoreDiffers() {
        machines.put(at("e1"), listed());

        differs("e1", "virtual machine web01", "running", "missing");
    }

    @Test
    void aMachineThatRunsAndDidNotIsNoLoss() {
        machines.put(at("m1"), listed(machine("test02", DomainState.RUNNING), machine("test03", DomainState.SHUT_OFF)));

        differsWithoutLoss("m1", "virtual machine test02", "not running", "running");
    }

    @Test
    void aMachineThatIsPausedAndDidNotRunIsNoLoss() {
        machines.put(at("m1"), listed(machine("test02", DomainState.PAUSED)));

        differsWithoutLoss("m1", "virtual machine test02", "not running", "paused");
    }

    @Test
    void aMachineThatRunsOnAnotherNodeIsNoLoss() {
        machines.put(at("e1"), listed());
        machines.put(at("m1"), listed(machine("web01", DomainState.RUNNING)));

        assertThat(differences())
                .containsExactly(
                        new Difference(
                                "e1",
                                "virtual machine web01",
                                "running",
                                "missing; web01 runs on m1 with the same name",
                                true,
                                "web01"),
                        new Difference("m1", "virtual machine web01", "not running", "running", true, "web01"));
    }

    @Test
    void aNamesakeOnAnotherNodeDoesNotStandInForAMachineThatIsStillDefined() {
        machines.put(at("e1"), listed(machine("web01", DomainState.SHUT_OFF)));
        machines.put(at("m1"), listed(machine("web01", DomainState.RUNNING)));

        assertThat(differences())
                .filteredOn(difference -> !difference.isMore())
                .map(Difference::where)
                .containsExactly("e1");
    }

    @Test
    void machinesThatCouldNotBeListedAreNotKnown() {
        machines.put(at("e1"), unreachable());
        machines.put(at("m1"), unreachable());

        assertThat(differences())
                .containsExactly(
                        new Difference(
                                "e1",
                                "virtual machines",
                                "web01 running",
                                "not known: nothing was sent: no route",
                                false),
                        new Difference(
                                "m1",
                                "virtual machines",
                                "none running",
                                "not known: nothing was sent: no route",
                                false));
    }

    @Test
    void machinesThatWereNotLookedForAreNotKnownWhereSomeMayRun() {
        machines.clear();
        ran.add(new MachineToStart("b1", "odd01"));

        assertThat(differences()).extracting(Difference::where).containsExactly("b1", "e1", "m1");
        assertThat(differences()).extracting(Difference::now).containsOnly("unknown: not checked");
    }

    @Test
    void aNodeThatLostItsLibvirtLostItsMachines() {
        machines.put(at("e1"), read(new MachineListing(false, List.of(), new Reading.Read<>(Set.of()))));

        differs("e1", "virtual machine web01", "running", "missing, and so is libvirt");
    }

    @Test
    void aMachineOnANodeThatIsNotInTheInventoryAnyMoreIsNotKnown() {
        ran.add(new MachineToStart("e9", "web09"));

        differs("e9", "node", "up", "unknown: not checked");
    }

    // ---- order and words

    @Test
    void sortsByNodeAndSubject() {
        now.get("m1").service("ovs-workers", "stop/waiting");
        now.get("m1").service("ovs-arakoon-ovsdb", "stop/waiting");
        now.get("e1").service("ovs-workers", "stop/waiting");
        machines.put(at("e1"), listed());

        assertThat(differences())
                .extracting(difference -> difference.where() + " " + difference.subject())
                .containsExactly(
                        "e1 ovs-workers", "e1 virtual machine web01", "m1 ovs-arakoon-ovsdb", "m1 ovs-workers");
    }

    @Test
    void readsAsASentence() {
        assertThat(new Difference("m1", "ovs-workers", "running", "stop/waiting", false).sentence())
                .isEqualTo("m1, ovs-workers: running before, now stop/waiting");
    }
}
