package io.quiesce.remote.power;

import static io.quiesce.remote.power.Explanations.whyRefused;
import static io.quiesce.remote.power.Explanations.whyUnknown;
import static io.quiesce.remote.power.Nodes.N1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.CommandRunnerContract;
import io.quiesce.core.command.Output;
import io.quiesce.core.command.ScriptedCommandRunner;
import io.quiesce.core.command.Target;
import io.quiesce.inventory.Bmc;
import io.quiesce.remote.power.SwitchResult.SwitchRefused;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** The runner passes shell commands on, so it must meet the runner contract too. */
final class PoweredRunnerTest extends CommandRunnerContract {

    private final AtomicInteger drawn = new AtomicInteger();
    private final ScriptedCommandRunner shells = new ScriptedCommandRunner()
            .when("echo hello.*")
            .exits(0, "hello\n", "trouble\n")
            .when("exit 3")
            .exits(3, "", "")
            .when("sleep .*")
            .hangs()
            .when("mktemp .*")
            .by((target, command) -> new Exited(0, Output.of("once-" + drawn.incrementAndGet() + "\n"), Output.EMPTY));
    private final CommandRunner runner = with(Optional.empty());

    private CommandRunner with(Optional<Bmc> power) {
        return new PoweredRunner(shells, Nodes.with(power), Nodes.controls(Map.of()));
    }

    @Override
    protected CommandRunner runner() {
        return runner;
    }

    @Override
    protected Target node() {
        return N1;
    }

    @Override
    protected Target nodeWith(Trouble trouble) {
        shells.when("troubled", ".*").isNotStarted(trouble.reason());
        return new Target("ovs", "troubled");
    }

    @Override
    protected Target nodeThatCutsTheLine() {
        shells.when("cut", ".*").losesTheLine();
        return new Target("ovs", "cut");
    }

    @Test
    void handsNoPowerRequestToAShell() {
        new Power(runner).read(N1);
        new Power(runner).switchOn(N1);
        new Power(runner).forceOff(N1);

        assertThat(shells.asked()).isEmpty();
    }

    @Test
    void aNodeWithoutPowerControlNeedsAPerson() {
        for (Optional<Bmc> power : List.of(Optional.<Bmc>empty(), Optional.<Bmc>of(new Bmc.PowerButton()))) {
            Power verbs = new Power(with(power));

            assertThat(whyRefused(verbs.switchOn(N1))).contains("n1", "press its power button");
            assertThat(verbs.forceOff(N1)).isInstanceOf(SwitchRefused.class);
            assertThat(whyUnknown(verbs.read(N1))).contains("n1", "press its power button");
        }
    }

    @Test
    void aRequestThatNoPowerControlKnowsIsTheCallersMistake() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> runner.run(N1, Command.power("a", "power cycle", PATIENT)))
                .withMessageContaining("power cycle")
                .withMessageContaining("power force-off");
    }

    @Test
    void noPowerControlIsAskedForANodeThatTheInventoryDoesNotHave() {
        Target nobody = new Target("c", "nobody");

        assertThat(runner.run(nobody, Command.power("a", "power on", PATIENT)))
                .isEqualTo(NotStarted.noSuchNode(nobody));
    }

    @Test
    void whoeverIsInterruptedBeforehandSendsNothing() {
        Thread.currentThread().interrupt();
        var result = runner.run(N1, Command.power("a", "power on", PATIENT));

        assertThat(Thread.interrupted()).isTrue();
        assertThat(result)
                .isInstanceOfSatisfying(
                        NotStarted.class, it -> assertThat(it.reason()).isEqualTo(Reason.CANCELLED));
    }

    @Test
    void delegatesForgetToTheShellRunner() {
        runner.forget(N1, "a");

        assertThat(shells.forgotten()).containsExactly(new ScriptedCommandRunner.Named(N1, "a"));
    }
}
