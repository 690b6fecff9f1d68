package io.quiesce.stacks.vxvm.steps.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.ConnectionLost;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.core.command.CommandResult.TimedOut;
import io.quiesce.core.command.Output;
import io.quiesce.core.command.Reading;
import io.quiesce.remote.hosts.ChangeReceipt;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.EnumSource.Mode;
import org.junit.jupiter.params.provider.MethodSource;

class NodeRoundsTest {

    private static Reading<ChangeReceipt> answered(boolean accepted, String said) {
        return new Reading.Read<>(new ChangeReceipt(accepted, said));
    }

    private static Reading<ChangeReceipt> unanswered(CommandResult result) {
        return new Reading.NotRead<>(Reading.endingText(result), result);
    }

    @Test
    void anAcceptedRequestWithAWarningIsNoRefusal() {
        assertThat(NodeRounds.refusal(answered(true, "VCS WARNING something"))).isEmpty();
    }

    @Test
    void aRefusalQuotesTheLastLineOfTheProgram() {
        assertThat(NodeRounds.refusal(answered(false, "Device busy"))).contains("Device busy");
    }

    @Test
    void aProgramThatRefusesWithoutAWordIsQuotedSo() {
        assertThat(NodeRounds.refusal(answered(false, ""))).contains("the command failed without output");
    }

    @ParameterizedTest
    @EnumSource(
            value = Reason.class,
            names = {"UNREACHABLE", "SILENT", "REFUSED", "THROTTLED", "NO_WAY", "BROKEN"})
    void aTemporaryFailureToSendIsNoRefusal(Reason reason) {
        assertThat(NodeRounds.refusal(unanswered(new NotStarted(reason, "no route"))))
                .isEmpty();
    }

    @ParameterizedTest
    @EnumSource(
            value = Reason.class,
            mode = Mode.EXCLUDE,
            names = {"UNREACHABLE", "SILENT", "REFUSED", "THROTTLED", "NO_WAY", "BROKEN", "NOT_HERE"})
    void aPermanentFailureToSendIsARefusal(Reason reason) {
        assertThat(NodeRounds.refusal(unanswered(new NotStarted(reason, "the host key has changed"))))
                .contains("nothing was sent: the host key has changed");
    }

    static Stream<CommandResult> ofUnknownEffect() {
        return Stream.of(
                new TimedOut(Duration.ofSeconds(20), Output.EMPTY, Output.EMPTY, -1),
                new ConnectionLost("reset by peer", Output.EMPTY, Output.EMPTY));
    }

    @ParameterizedTest
    @MethodSource("ofUnknownEffect")
    void aSentButUnansweredRequestIsNoRefusal(CommandResult result) {
        assertThat(NodeRounds.refusal(unanswered(result))).isEmpty();
    }

    @Test
    void addsAFullStopOnlyIfItIsMissing() {
        assertThat(NodeRounds.sentence("Device busy")).isEqualTo("Device busy.");
        assertThat(NodeRounds.sentence("The leave is waiting: dg/vol is open."))
                .isEqualTo("The leave is waiting: dg/vol is open.");
    }
}
