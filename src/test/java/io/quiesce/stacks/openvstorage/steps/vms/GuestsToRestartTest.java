package io.quiesce.stacks.openvstorage.steps.vms;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.CommandResult.ConnectionLost;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.core.command.Output;
import io.quiesce.core.command.ScriptedCommandRunner;
import io.quiesce.core.command.Target;
import io.quiesce.inventory.VPool;
import io.quiesce.remote.power.PowerState;
import io.quiesce.run.step.RunsInMemory;
import io.quiesce.stacks.openvstorage.plan.RestartPlan;
import io.quiesce.stacks.openvstorage.vms.MachineToStart;
import io.quiesce.stacks.openvstorage.vms.VirtualMachines;
import io.quiesce.steps.support.Sighting;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class GuestsToRestartTest {

    private static final String LIST = ".*list --all.*";
    private static final Target E1 = new Target("ovs", "e1");
    private static final Target E2 = new Target("ovs", "e2");

    private final ScriptedCommandRunner nodes = new ScriptedCommandRunner();
    private final VirtualMachines machines = new VirtualMachines(nodes);

    /** What is known of the nodes whose guests cannot be listed. */
    private Sighting unlisted = silent(Reason.UNREACHABLE, new PowerState.Off());

    private static Sighting silent(Reason reason, PowerState... power) {
        return new Sighting(
                new NotStarted(reason, "no answer"), Stream.of(power).findFirst());
    }

    private Map<Target, Sighting> sight(List<Target> targets) {
        return targets.stream().collect(Collectors.toMap(target -> target, target -> unlisted));
    }

    private static GuestsToRestart ran(MachineToStart... all) {
        return GuestsToRestart.of(
                new RestartPlan("ovs", "root", List.of(), List.of(), List.of(), List.of(), List.of(all), List.of()),
                List.of(),
                List.of(new VPool("vp1", "/mnt/vp1", "/vp1.json")));
    }

    private static final GuestsToRestart THREE = ran(
            new MachineToStart("e1", "web01"), new MachineToStart("e1", "files01"), new MachineToStart("e2", "web02"));

    /** Returns the probe output for these VMs, each given as {@code name state}. */
    private static String listed(String... each) {
        StringBuilder text = new StringBuilder("@nfs 0\n@list 0\n");
        for (String one : each) {
            String name = one.substring(0, one.indexOf(' '));
            String state = one.substring(one.indexOf(' ') + 1);
            text.append("@domain 0\n|%1$s\n|Name: %1$s\n|State: %2$s\n".formatted(name, state));
            text.append("|Autostart: enable\n|Managed save: no\n");
            text.append("@disks 0\n|%s\n|</domain>\n".formatted(name));
        }
        return text.append("@end 0\n").toString();
    }

    private void isStarted(String machine, String answer) {
        nodes.when(".*domain=" + machine + "\n.*virsh .*start .*").prints(answer);
    }

    private List<String> startsOn(String node) {
        return nodes.asked().stream()
                .filter(asked -> asked.target().node().equals(node))
                .map(asked -> asked.command().id())
                .filter(id -> id.startsWith("vm-start-"))
                .map(id -> id.replaceAll("^vm-start-|-[0-9a-f]{8}$", ""))
                .toList();
    }

    @Test
    void startsThoseThatRanBeforeAndOnlyThose() {
        nodes.when("e1", LIST).prints(listed("web01 shut off", "files01 shut off", "test01 shut off"));
        nodes.when("e2", LIST).prints(listed("web02 shut off"));
        nodes.when(".*virsh .*start .*").prints("tried 0\nrunning\n");

        assertThat(start(THREE)).isEmpty();

        assertThat(startsOn("e1")).containsExactly("web01", "files01");
        assertThat(startsOn("e2")).containsExactly("web02");
    }

    @Test
    void sendsNothingToAMachineThatRunsAlready() {
        nodes.when("e1", LIST).prints(listed("web01 running", "files01 idle"));
        nodes.when("e2", LIST).prints(listed("web02 running"));

        assertThat(start(THREE)).isEmpty();
        assertThat(startsOn("e1")).isEmpty();
    }

    @Test
    void startsTheOthersOfANodeWhenLibvirtRefusesOne() {
        nodes.when("e1", LIST).prints(listed("web01 shut off", "files01 shut off"));
        nodes.when("e2", LIST).prints(listed("web02 running"));
        isStarted("web01", "tried 1\nshut off\nerror: Failed to start domain web01\nerror: Failed to open file\n");
        isStarted("files01", "tried 0\nrunning\n");

        assertThat(start(THREE))
                .isEqualTo(Map.of(E1, "web01 was not started: Failed to start domain web01; Failed to open file"));
        assertThat(startsOn("e1")).containsExactly("web01", "files01");
    }

    @Test
    void namesEveryMachineThatDoesNotRunAndWhy() {
        nodes.when("e1", LIST).prints(listed("web01 paused"));
        nodes.when("e2", LIST).isNotStarted(Reason.UNREACHABLE);
        isStarted("web01", "is paused\n");
        isStarted("files01", "unknown error: failed to get domain 'files01'\n");

        assertThat(start(THREE))
                .containsEntry(E1, "web01 is paused, so it cannot be started; files01 no longer exists")
                .hasEntrySatisfying(E2, why -> assertThat(why).contains("UNREACHABLE"));
    }

    @Test
    void triesNoOtherMachineOfANodeOnceAStartHung() {
        nodes.when("e1", LIST).prints(listed("web01 shut off", "files01 shut off"));
        nodes.when("e2", LIST).prints(listed("web02 running"));
        isStarted("web01", "tried 137\nshut off\n");

        assertThat(start(THREE))
                .hasEntrySatisfying(
                        E1,
                        why -> assertThat(why)
                                .contains("web01: libvirt did not finish the start", "no other was tried"));
        assertThat(startsOn("e1")).containsExactly("web01");
    }

    @Test
    void startsAgainWhatFailedWhenItIsTriedAgainAndNothingElse() {
        nodes.when("e1", LIST).prints(listed("web01 running", "files01 shut off"));
        nodes.when("e2", LIST).prints(listed("web02 running"));
        isStarted("files01", "tried 1\nshut off\nerror: no\n");
        start(THREE);
        isStarted("files01", "tried 0\nrunning\n");

        assertThat(start(THREE)).isEmpty();
        assertThat(startsOn("e1")).containsExactly("files01", "files01");
    }

    @Test
    void seesWhichDoNotRunAnyMore() {
        nodes.when("e1", LIST).prints(listed("web01 running", "files01 shut off"));
        nodes.when("e2", LIST).prints(listed("other running"));

        assertThat(notRunning(THREE)).isEqualTo(Map.of(E1, "files01 is shut off", E2, "web02 no longer exists"));
    }

    /** The VM is still defined on its old node. Starting it there would make two nodes write to one disk. */
    @Test
    void leavesAMachineAloneThatWasMovedToAnotherNodeSince() {
        String uuid = "\n|UUID: e41e3fe3-08ea-4360-aeb0-511315a5bb8e\n|State";
        nodes.when("e1", LIST)
                .prints(listed("web01 shut off", "files01 running").replaceFirst("\n\\|State", uuid));
        nodes.when("e2", LIST).prints(listed("web01 paused", "web02 running").replaceFirst("\n\\|State", uuid));

        assertThat(start(THREE)).isEmpty();
        assertThat(notRunning(THREE)).isEmpty();
        assertThat(startsOn("e1")).isEmpty();
    }

    @Test
    void holdsOnlyTheGuestWhoseNameRunsElsewhere() {
        nodes.when("e1", LIST).prints(listed("web01 shut off", "files01 shut off"));
        nodes.when("e2", LIST).prints(listed("web01 running", "web02 running"));
        isStarted("files01", "tried 0\nrunning\n");

        GuestsToRestart.Attempt attempt = attempt(THREE);

        assertThat(attempt.hasCopy()).isTrue();
        assertThat(attempt.problems().get(E1))
                .startsWith("web01 runs on e2 with the same name, so web01 was not started");
        assertThat(startsOn("e1")).containsExactly("files01");
    }

    @Test
    void holdsAGuestWhoseDisksCannotBeComparedButMayTryAgain() {
        nodes.when("e1", LIST)
                .prints(listed("web01 shut off", "files01 running").replace("|</domain>\n", ""));
        nodes.when("e2", LIST).prints(listed("web02 running"));

        GuestsToRestart.Attempt attempt = attempt(THREE);

        assertThat(attempt.hasCopy()).isFalse();
        assertThat(attempt.problems().get(E1)).contains("could not be compared");
        assertThat(startsOn("e1")).isEmpty();
    }

    /** Guests go on running when the connection to their node breaks. */
    @ParameterizedTest
    @MethodSource("nodesThatMayHavePower")
    void startsNoMachineThatMayRunOnANodeThatCannotBeRead(Sighting sighting) {
        unlisted = sighting;
        nodes.when("e1", LIST).prints(listed("web01 shut off", "files01 running"));
        nodes.when("e2", LIST).answers(sighting.probe());
        isStarted("web01", "tried 0\nrunning\n");

        Map<Target, String> problems = start(THREE);

        assertThat(startsOn("e1")).isEmpty();
        assertThat(problems.get(E1)).contains("web01 was not started", "e2").doesNotContain("files01");
    }

    static Stream<Sighting> nodesThatMayHavePower() {
        return Stream.of(
                silent(Reason.REFUSED, new PowerState.On()),
                silent(Reason.UNREACHABLE, new PowerState.On()),
                silent(Reason.SILENT, new PowerState.Changing(PowerState.Towards.OFF)),
                silent(Reason.UNREACHABLE, new PowerState.PowerUnknown("no answer")),
                silent(Reason.REFUSED),
                silent(Reason.UNREACHABLE),
                new Sighting(new ConnectionLost("cut", Output.EMPTY, Output.EMPTY), Optional.empty()));
    }

    @Test
    void aNodeThatIsDownHoldsNoOtherMachineBack() {
        nodes.when("e1", LIST).prints(listed("web01 shut off", "files01 running"));
        nodes.when("e2", LIST).isNotStarted(Reason.UNREACHABLE);
        isStarted("web01", "tried 0\nrunning\n");

        assertThat(start(THREE)).containsOnlyKeys(E2);
        assertThat(startsOn("e1")).containsExactly("web01");
    }

    @Test
    void aNodeWithoutLibvirtRunsNone() {
        nodes.when(LIST).prints("@nfs 0\n@list 127\n|timeout: failed to run command 'virsh'\n@end 0\n");

        assertThat(start(ran(new MachineToStart("e2", "web02"))))
                .isEqualTo(Map.of(E2, "there is no virsh on the node"));
    }

    /** A later libvirt may know more states. */
    @Test
    void anAnswerNobodyUnderstandsIsNotTakenForRunning() {
        nodes.when(LIST).prints(listed("web02 dreaming"));

        assertThat(notRunning(ran(new MachineToStart("e2", "web02"))))
                .hasEntrySatisfying(E2, why -> assertThat(why).contains("dreaming"));
    }

    @Test
    void aPlanWithoutMachinesHasNone() {
        assertThat(ran().isEmpty()).isTrue();
    }

    private Map<Target, String> start(GuestsToRestart guests) {
        return attempt(guests).problems();
    }

    private GuestsToRestart.Attempt attempt(GuestsToRestart guests) {
        return guests.start(machines, RunsInMemory.bare(null), this::sight, due -> Map.of());
    }

    private Map<Target, String> notRunning(GuestsToRestart guests) {
        return guests.notRunning(guests.listings(machines, RunsInMemory.bare(null)), RunsInMemory.bare(null));
    }
}
