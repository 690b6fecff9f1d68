package io.quiesce.steps;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.command.Command;
import io.quiesce.command.CommandResult;
import io.quiesce.command.CommandResult.Exited;
import io.quiesce.command.CommandResult.NotStarted;
import io.quiesce.command.CommandResult.Reason;
import io.quiesce.command.CommandRunner;
import io.quiesce.command.FanOut;
import io.quiesce.command.PretendedHost;
import io.quiesce.command.ScriptedCommandRunner;
import io.quiesce.command.Target;
import io.quiesce.inventory.Inventory;
import io.quiesce.lease.MachinesInMemory;
import io.quiesce.lease.NodeMachine;
import io.quiesce.lease.NodeMachines;
import io.quiesce.steps.HostLook.InspectedHost;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SameMachinesTest {

    private static final Target M1 = new Target("ovs", "m1");
    private static final Command ACT = Command.act("stop-it", "service nginx stop", Duration.ofSeconds(5));
    private static final Command READ = Command.read("look", "service nginx status", Duration.ofSeconds(5));

    private final ScriptedCommandRunner nodes =
            new ScriptedCommandRunner().when("service .*").prints("");
    private final NodeMachines stored = MachinesInMemory.at(Clock.systemUTC());
    private final SameMachines machines = new SameMachines(stored, new Inventory(List.of()), rootId -> List.of());

    @BeforeEach
    void aPlanForOneMachine() {
        machines.look("run", "ovs", List.of(new NodeMachine("m1", "id-1", "storage1")));
        stored.approve("run");
    }

    private CommandRunner guarded() {
        return machines.guarded("run", nodes);
    }

    @Test
    void actsOnTheMachineThatWasApproved() {
        nodes.when("uname -n.*").prints("storage1\nid-1\n");
        CommandRunner runner = guarded();

        assertThat(runner.run(M1, ACT)).isInstanceOf(Exited.class);
        assertThat(runner.run(M1, ACT)).isInstanceOf(Exited.class);

        assertThat(nodes.lines())
                .filteredOn(line -> line.startsWith("uname"))
                .as("one look")
                .hasSize(1);
    }

    @Test
    void sendsNoActToAnotherMachine() {
        nodes.when("uname -n.*").prints("storage2\nid-2\n");

        CommandResult result = guarded().run(M1, ACT);

        assertThat(result)
                .isEqualTo(new NotStarted(
                        Reason.WRONG_MACHINE,
                        "another machine answers at this address: storage2 (id-2), expected storage1 (id-1)"));
        assertThat(nodes.lines()).noneMatch(line -> line.startsWith("service"));
    }

    @Test
    void sendsNoActWhereTheMachineDoesNotSay() {
        nodes.when("uname -n.*").isNotStarted(Reason.UNREACHABLE);

        assertThat(guarded().run(M1, ACT)).isInstanceOfSatisfying(NotStarted.class, n -> assertThat(n.reason())
                .isEqualTo(Reason.UNREACHABLE));
        assertThat(nodes.lines()).noneMatch(line -> line.startsWith("service"));
    }

    @Test
    void readsWithoutAsking() {
        guarded().run(M1, READ);

        assertThat(nodes.lines()).containsExactly("service nginx status");
    }

    /** An Open vStorage node has an id of its own besides the operating system's machine id. */
    @Test
    void aMachineIsTheOneThatTheSurveyOfHostsSaw(@TempDir Path folder) {
        PretendedHost host = new PretendedHost(folder)
                .program("uname", "echo storage1")
                .program("service", "exit 0")
                .file("/etc/openvstorage_id", "3K6zCllKaoL5gXUY")
                .file("/etc/machine-id", "0123456789abcdef\n");
        InspectedHost seen = new HostLook(new FanOut(Runnable::run, 1), Clock.systemUTC())
                .at(List.of(M1), Map.of(), host)
                .get(M1)
                .orElseThrow();
        machines.look("survey", "ovs", List.of(seen.machine()));
        stored.approve("survey");

        assertThat(seen.machine().id()).isEqualTo("3K6zCllKaoL5gXUY");
        assertThat(machines.guarded("survey", host).run(M1, ACT)).isInstanceOf(Exited.class);
    }

    @Test
    void aRunWithoutAPlanHasNoMachineToCompareWith() {
        machines.guarded("another run", nodes).run(M1, ACT);

        assertThat(nodes.lines()).containsExactly("service nginx stop");
    }
}
