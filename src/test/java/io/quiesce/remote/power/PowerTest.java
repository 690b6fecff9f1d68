package io.quiesce.remote.power;

import static io.quiesce.remote.power.Nodes.N1;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.core.command.CommandResult.TimedOut;
import io.quiesce.core.command.Output;
import io.quiesce.core.command.ScriptedCommandRunner;
import io.quiesce.remote.power.PowerState.Changing;
import io.quiesce.remote.power.PowerState.Off;
import io.quiesce.remote.power.PowerState.On;
import io.quiesce.remote.power.PowerState.PowerUnknown;
import io.quiesce.remote.power.PowerState.Towards;
import io.quiesce.remote.power.SwitchResult.NotSent;
import io.quiesce.remote.power.SwitchResult.SwitchAccepted;
import io.quiesce.remote.power.SwitchResult.SwitchRefused;
import io.quiesce.remote.power.SwitchResult.Unclear;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class PowerTest {

    private final ScriptedCommandRunner nodes = new ScriptedCommandRunner();
    private final Power power = new Power(nodes);

    @Test
    void asksInWordsThatCanBeReadInTheTranscript() {
        nodes.when("power state").prints("on\n").when("power (on|force-off)").prints("accepted\n");

        power.read(N1);
        power.switchOn(N1);
        power.forceOff(N1);

        assertThat(nodes.lines()).containsExactly("power state", "power on", "power force-off");
        assertThat(nodes.asked()).extracting(asked -> asked.command().kind()).containsOnly(Command.Kind.POWER);
        assertThat(nodes.asked())
                .extracting(asked -> asked.command().id())
                .containsExactly("power-state", "power-on", "power-force-off");
        assertThat(nodes.asked()).extracting(asked -> asked.command().input()).containsOnly("");
    }

    @Test
    void readsEveryStateThatThereIsAWordFor() {
        assertThat(saying("on\n")).isEqualTo(new On());
        assertThat(saying("off\n")).isEqualTo(new Off());
        assertThat(saying("powering-on\n")).isEqualTo(new Changing(Towards.ON));
        assertThat(saying("powering-off\n")).isEqualTo(new Changing(Towards.OFF));
    }

    @Test
    void takesNoOtherWordForAState() {
        assertThat(saying("accepted\n"))
                .isEqualTo(
                        new PowerUnknown("the BMC said 'accepted', expected on or off or powering-on or powering-off"));
        assertThat(saying("")).isInstanceOf(PowerUnknown.class);
        assertThat(saying("OFF\n")).isInstanceOf(PowerUnknown.class);
    }

    @Test
    void doesNotKnowAStateThatWasNotRead() {
        nodes.when("power state").exits(1, "", "wake-on-lan cannot be read");
        assertThat(power.read(N1)).isEqualTo(new PowerUnknown("wake-on-lan cannot be read"));

        nodes.when("power state").isNotStarted(Reason.UNREACHABLE);
        assertThat(power.read(N1)).isEqualTo(new PowerUnknown("scripted: UNREACHABLE"));

        nodes.when("power state").isNotStarted(Reason.LOGIN_REFUSED);
        assertThat(power.read(N1)).isEqualTo(new PowerUnknown("scripted: LOGIN_REFUSED", true));

        nodes.when("power state").losesTheLine();
        assertThat(power.read(N1)).isEqualTo(new PowerUnknown("scripted: the line was cut"));

        nodes.when("power state").hangs();
        assertThat(power.read(N1)).isEqualTo(new PowerUnknown("no answer within 30 s"));
    }

    @Test
    void theAnswersAcceptedAndSentBothCountAsAccepted() {
        nodes.when("power on").prints("accepted\n");
        assertThat(power.switchOn(N1)).isEqualTo(new SwitchAccepted());

        nodes.when("power on").prints("sent\n");
        assertThat(power.switchOn(N1)).isEqualTo(new SwitchAccepted());
    }

    @Test
    void anUnconfirmedPowerRequestIsUnclear() {
        nodes.when("power force-off").losesTheLine();
        assertThat(power.forceOff(N1)).isEqualTo(new Unclear("scripted: the line was cut"));

        nodes.when("power force-off").hangs();
        assertThat(power.forceOff(N1)).isEqualTo(new Unclear("no answer within 60 s"));

        nodes.when("power force-off")
                .answers(new TimedOut(
                        Duration.ofSeconds(60), Output.EMPTY, Output.of("the controller did not answer"), -1));
        assertThat(power.forceOff(N1)).isEqualTo(new Unclear("the controller did not answer"));

        nodes.when("power force-off").prints("off\n");
        assertThat(power.forceOff(N1)).isEqualTo(new Unclear("the BMC said 'off', expected accepted or sent"));
    }

    @Test
    void aUuidThatWasNotReadIsNone() {
        String uuid = "9f1c2d3e-4a5b-4c6d-8e7f-a0b1c2d3e4f5";
        nodes.when("power uuid").prints(uuid + "\n");
        assertThat(power.uuid(N1)).isPresent().isEqualTo(SystemUuid.findIn(uuid));

        nodes.when("power uuid").prints("\n");
        assertThat(power.uuid(N1)).isEmpty();

        nodes.when("power uuid").exits(1, uuid, "");
        assertThat(power.uuid(N1)).isEmpty();

        nodes.when("power uuid").losesTheLine();
        assertThat(power.uuid(N1)).isEmpty();
    }

    @Test
    void tellsARefusalFromWhatWasNotSent() {
        nodes.when("power force-off").exits(1, "", "the controller does not know 'ForceOff'\n");
        assertThat(power.forceOff(N1)).isEqualTo(new SwitchRefused("the controller does not know 'ForceOff'"));

        nodes.when("power force-off").exits(2, "", "");
        assertThat(power.forceOff(N1)).isEqualTo(new SwitchRefused("exit code 2"));

        nodes.when("power force-off").isNotStarted(Reason.REFUSED);
        assertThat(power.forceOff(N1)).isEqualTo(new NotSent("scripted: REFUSED"));
    }

    private PowerState saying(String out) {
        nodes.when("power state").prints(out);
        return power.read(N1);
    }
}
