package io.quiesce.steps.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.core.command.CommandResult.TimedOut;
import io.quiesce.core.command.NodePresence;
import io.quiesce.core.command.Output;
import io.quiesce.remote.power.PowerState;
import io.quiesce.remote.power.PowerState.Changing;
import io.quiesce.remote.power.PowerState.Off;
import io.quiesce.remote.power.PowerState.On;
import io.quiesce.remote.power.PowerState.PowerUnknown;
import io.quiesce.remote.power.PowerState.Towards;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SightingTest {

    private static final CommandResult CLOSED = new NotStarted(Reason.REFUSED, "refused");
    private static final CommandResult NO_ROUTE = new NotStarted(Reason.UNREACHABLE, "no route");
    private static final CommandResult ANSWERS = new Exited(0, Output.EMPTY, Output.EMPTY);
    private static final CommandResult TIMED_OUT = new TimedOut(Duration.ofSeconds(10), Output.EMPTY, Output.EMPTY, -1);
    private static final Duration FIVE_MINUTES = Duration.ofMinutes(5);

    @Test
    void aBootingNodeWaitsForSshOnlyIfItHasPower() {
        assertThat(seen(CLOSED, new On()).notUp()).isEqualTo("powered on, waiting for SSH (its SSH port is closed)");
        assertThat(seen(CLOSED, new Off()).notUp()).isEqualTo("its SSH port is closed and its power is off");
    }

    @Test
    void isDownWhenThePortIsClosedAndThePowerIsOff() {
        assertThat(seen(CLOSED, new Off()).isDown()).isTrue();
        assertThat(seen(NO_ROUTE, new Off()).isDown()).isTrue();
        assertThat(seen(CLOSED, new Off()).state()).isEqualTo("down: its SSH port is closed and its power is off");
    }

    @Test
    void isDownByTheNetworkAloneIfItHasNoPowerControl() {
        assertThat(seen(CLOSED).isDown()).isTrue();
        assertThat(seen(NO_ROUTE).isDown()).isTrue();
        assertThat(seen(CLOSED).state()).isEqualTo("down");
        assertThat(seen(CLOSED).bothSides()).isEmpty();
        assertThat(seen(CLOSED, new Off()).bothSides()).isPresent();
    }

    @Test
    void onlyAPowerControlProvesThatItIsOff() {
        assertThat(seen(CLOSED, new Off()).isProvedOff()).isTrue();
        assertThat(seen(CLOSED).isProvedOff()).isFalse();
        assertThat(seen(CLOSED, new On()).isProvedOff()).isFalse();
        assertThat(seen(ANSWERS, new Off()).isProvedOff()).isFalse();
    }

    @Test
    void saysWhyItDoesNotAnswer() {
        assertThat(seen(CLOSED, new On()).silence()).isEqualTo("its SSH port is closed, but it is powered on");
        assertThat(seen(NO_ROUTE).silence()).isEqualTo("it does not answer: nothing was sent: no route");
        assertThat(seen(TIMED_OUT).answers()).isFalse();
        assertThat(seen(ANSWERS).answers()).isTrue();
    }

    @Test
    void isNotDownWhileItsPowerIsOnOrNotKnown() {
        List<PowerState> notOff =
                List.of(new On(), new Changing(Towards.ON), new Changing(Towards.OFF), new PowerUnknown("busy"));

        assertThat(notOff).noneMatch(power -> seen(CLOSED, power).isDown());
        assertThat(notOff).noneMatch(power -> seen(NO_ROUTE, power).isDown());
    }

    @Test
    void isNotDownWhileItAnswersOrMayAnswer() {
        for (CommandResult probe : List.of(ANSWERS, TIMED_OUT)) {
            assertThat(seen(probe).isDown()).isFalse();
            assertThat(seen(probe, new Off()).isDown()).isFalse();
        }
    }

    @Test
    void aNodeBehindADeadJumpHostIsDownOnlyIfItsPowerIsOff() {
        CommandResult noWay = new NotStarted(Reason.NO_WAY, "the jump host is away");

        assertThat(seen(noWay).isDown()).isFalse();
        assertThat(seen(noWay, new Off()).isDown()).isTrue();
        assertThat(seen(noWay, new On()).silence()).isEqualTo("there is no route to it, but it is powered on");
    }

    @Test
    void aMuteNodeWithAnOpenPortIsOffOnlyByItsPowerControl() {
        CommandResult hangs = new NotStarted(Reason.SILENT, "n1 accepts connections but does not respond");

        assertThat(seen(hangs).presence()).isEqualTo(NodePresence.UNKNOWN);
        assertThat(seen(hangs).isOutOfReach()).isFalse();
        assertThat(seen(hangs).notDown(FIVE_MINUTES))
                .startsWith("its state is unknown")
                .endsWith("n1 accepts connections but does not respond");
        assertThat(seen(hangs, new Off()).isProvedOff()).isTrue();
        assertThat(seen(hangs, new On()).silence())
                .isEqualTo("it accepts connections without responding, but it is powered on");
    }

    @Test
    void isOutOfReachOnlyIfItIsUnreachableAndCountsAsDown() {
        assertThat(seen(NO_ROUTE).isOutOfReach()).isTrue();
        assertThat(seen(NO_ROUTE, new On()).isOutOfReach()).isFalse();
        assertThat(seen(CLOSED).isOutOfReach())
                .as("something at its address refuses the connection")
                .isFalse();
        assertThat(seen(TIMED_OUT).isOutOfReach()).isFalse();
    }

    @Test
    void saysWhichSideDisagrees() {
        assertThat(seen(CLOSED, new On()).notDown(FIVE_MINUTES))
                .isEqualTo("its SSH port is closed, but it is powered on (5 min after the shutdown request)");
        assertThat(seen(NO_ROUTE, new Changing(Towards.OFF)).notDown(FIVE_MINUTES))
                .startsWith("it cannot be reached, but its power is not off yet (5 min");
        assertThat(seen(CLOSED, new Changing(Towards.ON)).notDown(FIVE_MINUTES))
                .startsWith("its SSH port is closed, but it is powering on (5 min");
        assertThat(seen(CLOSED, new PowerUnknown("the BMC at https://bmc refused the login of 'adm' (401)"))
                        .notDown(FIVE_MINUTES))
                .startsWith("its SSH port is closed, but its power state could not be read: the BMC at https://bmc")
                .contains("(401)");
    }

    @Test
    void tellsANodeThatAnswersFromOneThatCannotBeAsked() {
        assertThat(seen(ANSWERS).notDown(FIVE_MINUTES)).isEqualTo("it still answers 5 min after the shutdown request");
        assertThat(seen(TIMED_OUT).notDown(FIVE_MINUTES))
                .isEqualTo("its state is unknown 5 min after the shutdown request: no answer within 10 s");
    }

    @Test
    void reportsEachState() {
        assertThat(seen(ANSWERS).state()).isEqualTo("up");
        assertThat(seen(CLOSED, new On()).presence()).isEqualTo(NodePresence.UP);
        assertThat(seen(CLOSED, new On()).state()).isEqualTo("up: its SSH port is closed, but it is powered on");
        assertThat(seen(TIMED_OUT).state()).isEqualTo("in an unknown state: no answer within 10 s");
        assertThat(seen(CLOSED, new PowerUnknown("busy")).state())
                .isEqualTo("in an unknown state: its SSH port is closed, but its power state could not be read: busy");
    }

    @Test
    void knowsWhenOnlyTheNetworkSaysThatItIsDown() {
        assertThat(seen(CLOSED).isDownByNetworkAlone()).isTrue();
        assertThat(seen(CLOSED, new Off()).isDownByNetworkAlone()).isFalse();
        assertThat(seen(ANSWERS).isDownByNetworkAlone()).isFalse();
    }

    @Test
    void isLockedOutOnlyByARefusedLogin() {
        assertThat(seen(CLOSED, new PowerUnknown("401", true)).isLockedOut()).isTrue();
        assertThat(seen(CLOSED, new PowerUnknown("busy")).isLockedOut()).isFalse();
        assertThat(seen(CLOSED, new On()).isLockedOut()).isFalse();
    }

    private static Sighting seen(CommandResult probe) {
        return new Sighting(probe, Optional.empty());
    }

    private static Sighting seen(CommandResult probe, PowerState power) {
        return new Sighting(probe, Optional.of(power));
    }
}
