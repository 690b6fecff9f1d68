package io.quiesce.steps.machines;

import static io.quiesce.steps.planning.PlanFixtures.TEST_OVS;
import static io.quiesce.steps.planning.PlanFixtures.whole;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.core.command.Output;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Sections;
import io.quiesce.core.command.SimulatedHost;
import io.quiesce.core.command.Target;
import io.quiesce.core.command.UnreadableOutputException;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.FindingSeverity;
import io.quiesce.remote.hosts.Identity;
import io.quiesce.run.lock.NodeMachine;
import io.quiesce.run.lock.SeenMachine;
import io.quiesce.run.step.RunsInMemory;
import io.quiesce.runbooks.files.ScriptFiles;
import io.quiesce.runbooks.rules.model.DrawnAction;
import io.quiesce.runbooks.rules.model.Placement;
import io.quiesce.steps.machines.HostProbe.InspectedHost;
import io.quiesce.steps.planning.PlanFixtures;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostCheckTest {

    private static final Instant NOON = Instant.parse("2026-03-01T12:00:00Z");
    private static final NodeMachine MACHINE = new NodeMachine("n1", "4711", "n1");

    private static final NeededPrograms NOTHING = new NeededPrograms(List.of(), whole(TEST_OVS));

    private static Sections sections(String text) {
        return Sections.read("a host", new Exited(0, Output.of(text), Output.EMPTY));
    }

    @Test
    void aRealShellSaysWhichProgramsItLacks() throws IOException {
        Process shell = new ProcessBuilder(
                        "sh", "-c", HostProbe.script(Set.of("sh", "no-such-program", "cd"), false, false))
                .start();
        String said = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        InspectedHost seen = HostProbe.parse("n1", sections(said), Instant.now(), Instant.now());

        assertThat(seen.lacks()).containsExactly("no-such-program");
        assertThat(seen.identity().name()).isNotEmpty();
        assertThat(seen.skew()).isLessThan(Duration.ofSeconds(5));
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "-1, 0", "2, 0", "10, 8", "-10, 9"})
    void theClockIsOffByNoLessThanItSays(int ahead, int off) {
        Sections said = sections("@name 0\n|n1\n@id 1\n@clock 0\n|%d\n@end 0\n"
                .formatted(NOON.plusSeconds(ahead).getEpochSecond()));

        assertThat(HostProbe.parse("n1", said, NOON, NOON.plusSeconds(2)).skew())
                .isEqualTo(Duration.ofSeconds(off));
    }

    @Test
    void aHostWithoutATimeIsNotRead() {
        assertThatThrownBy(() ->
                        HostProbe.parse("n1", sections("@name 0\n|n1\n@id 1\n@clock 1\n|no\n@end 0\n"), NOON, NOON))
                .isInstanceOf(UnreadableOutputException.class);
    }

    @Test
    void aHostIsKnownByItsStacksIdAndByItsSystemsId(@TempDir Path folder) {
        SimulatedHost host = new SimulatedHost(folder)
                .program("uname", "echo storage1")
                .file("/etc/openvstorage_id", "3K6zCllKaoL5gXUY")
                .file("/etc/machine-id", "engine-host\n")
                .file("/proc/sys/kernel/random/boot_id", "boot-1\n");
        Target node = new Target("ovs", "m1");

        InspectedHost seen = HostProbe.inspect(
                        RunsInMemory.bare(host),
                        List.of(node),
                        Map.of(),
                        Set.of(),
                        Set.of(),
                        new SeriesReadings.Readings())
                .get(node)
                .orElseThrow();

        assertThat(seen.seen())
                .isEqualTo(new SeenMachine(new NodeMachine("m1", "3K6zCllKaoL5gXUY", "storage1"), "boot-1"))
                .as("what the guard reads before a change")
                .isEqualTo(MachineProbe.read(node, host).orElseThrow());
        assertThat(Identity.findShutdownObstacles(List.of(seen.identity()), Set.of("m1"), Set.of("engine-host")))
                .extracting(Finding::severity)
                .containsExactly(FindingSeverity.BLOCKS);
    }

    @Test
    void aSilentNodeBlocksUnlessTheDiagramSwitchesNodesOn() {
        Reading<InspectedHost> silent =
                new Reading.NotRead<>("no route", new NotStarted(Reason.UNREACHABLE, "no route"));

        assertThat(HostCheck.findingsOf("n1", silent, false, NOTHING))
                .extracting(Finding::severity)
                .containsExactly(FindingSeverity.BLOCKS);
        assertThat(HostCheck.findingsOf("n1", silent, true, NOTHING))
                .extracting(Finding::severity)
                .containsExactly(FindingSeverity.INFORMS);
    }

    @ParameterizedTest
    @CsvSource({
        "UNREACHABLE, NO_ANSWER",
        "LOGIN_REFUSED, NO_LOGIN",
        "SUDO_REFUSED, NO_SUDO",
        "HOST_KEY_UNKNOWN, NOT_TRUSTED",
        "HOST_KEY_CHANGED, NOT_TRUSTED"
    })
    void aNodeThatAnswersIsNotCalledSilent(Reason reason, HostCode code) {
        Reading<InspectedHost> unread = new Reading.NotRead<>("why", new NotStarted(reason, "why"));

        assertThat(HostCheck.findingsOf("n1", unread, false, NOTHING))
                .containsExactly(Finding.blocks("n1", code, "why"));
    }

    @Test
    void aWrongClockNeedsConsentAndAProgramThatSeemsToBeMissingNone() {
        assertThat(HostCheck.findingsOf("n1", read(Duration.ofSeconds(5)), false, NOTHING))
                .isEmpty();
        assertThat(HostCheck.findingsOf("n1", read(Duration.ofSeconds(6), "ceph"), false, NOTHING))
                .extracting(Finding::severity)
                .containsExactly(FindingSeverity.NEEDS_CONSENT, FindingSeverity.INFORMS);
    }

    private static Reading<InspectedHost> read(Duration skew, String... lacks) {
        return new Reading.Read<>(new InspectedHost(
                new SeenMachine(MACHINE, "boot-1"), "", skew, List.of(lacks), false, Optional.empty()));
    }

    @Test
    void onlyNodesThatTheDiagramShutsDownHaveToProveThatTheyMayGoOff() {
        DrawnAction off = PlanFixtures.act("Off", "shutDownHosts", Map.of("nodes", "extra, n3"));
        DrawnAction on = PlanFixtures.act("On", "switchOnHosts", Map.of("nodes", "all"));

        assertThat(HostCheck.goingOff(List.of(off, on), whole(TEST_OVS))).containsExactly("n2", "n3");
        assertThat(HostCheck.goingOff(List.of(on), whole(TEST_OVS))).isEmpty();
    }

    @Test
    void eachNodeNeedsWhatItsCommandsCall() {
        DrawnAction stop = PlanFixtures.act(
                "Stop",
                "runCommand",
                Map.of("nodes", "extra", "command", "systemctl stop x", "before", "ceph -s", "askOn", "master"));

        assertThat(new NeededPrograms(List.of(stop), whole(TEST_OVS)).byNode())
                .isEqualTo(Map.of("n2", Set.of("systemctl"), "n1", Set.of("ceph")));
    }

    @Test
    void aMissingInterpreterBlocksWhereItsScriptRuns() {
        DrawnAction stop = PlanFixtures.act(
                "Stop",
                "runCommand",
                Map.of(
                        "nodes",
                        "extra",
                        "command",
                        "scripts/stop.py | sort",
                        "before",
                        "python3 -V",
                        "askOn",
                        "master"),
                Placement.ALWAYS,
                ScriptFiles.of(Map.of("scripts/stop.py", "#!/usr/bin/env python3\npass")));
        NeededPrograms programs = new NeededPrograms(List.of(stop), whole(TEST_OVS));

        assertThat(programs.byNode()).isEqualTo(Map.of("n2", Set.of("python3", "sort"), "n1", Set.of("python3")));
        assertThat(HostCheck.findingsOf("n2", read(Duration.ZERO, "python3"), false, programs))
                .containsExactly(
                        Finding.blocks("n2", HostCode.INTERPRETER_MISSING, "python3", List.of("scripts/stop.py")));
        assertThat(HostCheck.findingsOf("n1", read(Duration.ZERO, "python3"), false, programs))
                .containsExactly(Finding.informs("n1", HostCode.PROGRAMS_SEEM_MISSING, List.of("python3")));
    }

    @ParameterizedTest
    @CsvSource({"0, no, false", "1000, yes, false", "1000, challenge, true"})
    void aShutdownNeedsRootOrTheConsentOfLogind(int user, String logind, boolean isRefused, @TempDir Path folder) {
        SimulatedHost host = new SimulatedHost(folder)
                .program("uname", "echo m1")
                .program("id", "echo " + user)
                .program("busctl", "case $* in *CanPowerOff) echo 's \"%s\"' ;; esac".formatted(logind));
        Target node = new Target("ovs", "m1");

        InspectedHost seen = HostProbe.inspect(
                        RunsInMemory.bare(host),
                        List.of(node),
                        Map.of(),
                        Set.of("m1"),
                        Set.of(),
                        new SeriesReadings.Readings())
                .get(node)
                .orElseThrow();

        assertThat(seen.mayNotShutDown()).isEqualTo(isRefused);
    }
}
