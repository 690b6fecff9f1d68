package io.quiesce.remote.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.core.command.NodePresence;
import io.quiesce.core.command.Output;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.ScriptedCommandRunner;
import io.quiesce.core.command.SimulatedHost;
import io.quiesce.core.command.Target;
import io.quiesce.remote.hosts.PowerOff.PowerOffAnswer;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class PowerOffTest {

    private static final Target N1 = new Target("ovs", "n1");

    @TempDir
    Path directory;

    private SimulatedHost host;

    @BeforeEach
    void aNodeWhoseShutdownOnlyTakesNotes() {
        host = new SimulatedHost(directory)
                .file("/effects", "")
                .file("/etc/openvstorage_id", "M1\n")
                .program("sleep", "exit 0")
                .program("ps", "echo '1 Ss systemd'")
                .program("shutdown", "echo \"shutdown $*\" >> \"$root/effects\"");
    }

    private PowerOffAnswer request(String id) {
        return new PowerOff(host).request(N1, id).orElseThrow();
    }

    @Test
    void switchesTheRightNodeOff() {
        assertThat(request("M1")).isEqualTo(new PowerOffAnswer.Requested());
        await().until(() -> host.read("/effects").equals("shutdown -h now\n"));
    }

    @Test
    void goesByTheMachineIdWhereThereIsNoOther() {
        host.without("/etc/openvstorage_id").file("/etc/machine-id", "feed\n");

        assertThat(request("feed")).isEqualTo(new PowerOffAnswer.Requested());
        await().until(() -> !host.read("/effects").isEmpty());
    }

    @Test
    void leavesANodeOnThatIsBeingUpgraded() {
        host.program("ps", "echo '71 S dpkg'");

        assertThat(request("M1")).isEqualTo(new PowerOffAnswer.Blocked());
        assertThat(host.read("/effects")).isEmpty();
    }

    @Test
    void leavesAnotherNodeAlone() {
        assertThat(request("M2")).isEqualTo(new PowerOffAnswer.WrongNode("M1"));
        assertThat(request("M1'; shutdown now; '")).isEqualTo(new PowerOffAnswer.WrongNode("M1"));
        assertThat(host.read("/effects")).isEmpty();
    }

    @Test
    void leavesANodeAloneThatDoesNotSayWhoItIs() {
        host.without("/etc/openvstorage_id");

        assertThat(request("M1")).isEqualTo(new PowerOffAnswer.WrongNode(""));
        assertThatThrownBy(() -> request(" ")).isInstanceOf(IllegalArgumentException.class);
        assertThat(host.read("/effects")).isEmpty();
    }

    @Test
    void isAnActAfterWhichTheNodeIsGone() {
        ScriptedCommandRunner runner = new ScriptedCommandRunner().when(".*").prints("");

        assertThat(new PowerOff(runner).request(N1, "M1"))
                .isEqualTo(new Reading.Read<>(new PowerOffAnswer.Requested()));
        assertThat(runner.asked().get(0).command().kind()).isEqualTo(Command.Kind.LAST_ACT);
    }

    @Test
    void saysWhatTheNodeSaidWhenItRefused() {
        ScriptedCommandRunner runner = new ScriptedCommandRunner().when(".*").exits(1, "", "shutdown: must be root\n");

        Reading<PowerOffAnswer> reading = new PowerOff(runner).request(N1, "M1");

        assertThat(reading).isInstanceOf(Reading.NotRead.class);
        assertThat(((Reading.NotRead<PowerOffAnswer>) reading).why()).contains("must be root");
        assertThat(runner.forgotten())
                .as("so that it can be asked again")
                .extracting(ScriptedCommandRunner.Named::id)
                .containsExactly("power-off");
    }

    @Test
    void aRequestMayHaveBeenHeardOnlyIfItWasSent() {
        assertThat(PowerOff.mayHaveArrived(new CommandResult.ConnectionLost("cut", Output.EMPTY, Output.EMPTY)))
                .isTrue();
        assertThat(PowerOff.mayHaveArrived(new NotStarted(Reason.BROKEN, "cut")))
                .isFalse();
    }

    @Test
    void aCutLineIsNoAnswer() {
        CommandResult lost = new CommandResult.ConnectionLost("reset", Output.EMPTY, Output.EMPTY);

        assertThat(new PowerOff(new ScriptedCommandRunner().when(".*").answers(lost)).request(N1, "M1"))
                .isEqualTo(new Reading.NotRead<>("the connection broke before the answer: reset", lost));
    }

    @ParameterizedTest
    @EnumSource(Reason.class)
    void onlyAClosedPortOrNoRouteIsDown(Reason reason) {
        boolean down = reason == Reason.REFUSED || reason == Reason.UNREACHABLE;

        assertThat(NodePresence.of(new NotStarted(reason, "x")) == NodePresence.DOWN)
                .isEqualTo(down);
        assertThat(NodePresence.of(new NotStarted(reason, "x")))
                .isEqualTo(down ? NodePresence.DOWN : NodePresence.UNKNOWN);
    }

    @Test
    void aNodeThatAnswersIsUpEvenIfTheCommandFails() {
        assertThat(NodePresence.of(new CommandResult.Exited(1, Output.EMPTY, Output.EMPTY)))
                .isEqualTo(NodePresence.UP);
    }

    @Test
    void presenceIsUnknownAfterATimeoutOrLostConnection() {
        assertThat(NodePresence.of(new CommandResult.TimedOut(Duration.ofSeconds(5), Output.EMPTY, Output.EMPTY, -1)))
                .isEqualTo(NodePresence.UNKNOWN);
        assertThat(NodePresence.of(new CommandResult.ConnectionLost("x", Output.EMPTY, Output.EMPTY)))
                .isEqualTo(NodePresence.UNKNOWN);
    }
}
