package io.quiesce.steps.lifecycle;

import static io.quiesce.steps.support.StepFailureReason.NO_ANSWER;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.core.command.Output;
import io.quiesce.remote.power.PowerState;
import io.quiesce.run.step.Failure;
import io.quiesce.steps.support.Sighting;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RetryOnceMendedTest {

    private static final CommandResult SILENCE = new NotStarted(Reason.UNREACHABLE, "no route");

    private static final Sighting ANSWERS = new Sighting(new Exited(0, Output.EMPTY, Output.EMPTY), Optional.empty());
    private static final Sighting SILENT = new Sighting(SILENCE, Optional.empty());
    private static final Sighting OFF = new Sighting(SILENCE, Optional.of(new PowerState.Off()));
    private static final Sighting HANGS = new Sighting(SILENCE, Optional.of(new PowerState.On()));

    private final Failure failure = Failure.of(NO_ANSWER, "Wait", "It failed.").withObjects(List.of("n1", "n2"));

    @Test
    void silenceIsOverOnceAllNodesAnswer() {
        Failure silence = failure.withSilent(List.of("n1", "n2"));

        assertThat(RetryOnceMended.isFixed(silence, List.of(ANSWERS, ANSWERS))).isTrue();
        assertThat(RetryOnceMended.isFixed(silence, List.of(ANSWERS, SILENT))).isFalse();
        assertThat(RetryOnceMended.retryComment(silence)).isEqualTo("n1 and n2 answer again.");
    }

    @Test
    void onlyAPowerControlSaysThatANodeIsOff() {
        Failure notDown = failure.withNotDown(List.of("n1"));

        assertThat(RetryOnceMended.isFixed(notDown, List.of(OFF))).isTrue();
        assertThat(RetryOnceMended.isFixed(notDown, List.of(SILENT))).isFalse();
        assertThat(RetryOnceMended.isFixed(notDown, List.of(HANGS))).isFalse();
        assertThat(RetryOnceMended.isFixed(notDown, List.of(ANSWERS))).isFalse();
        assertThat(RetryOnceMended.retryComment(notDown)).isEqualTo("n1 is off now.");
    }
}
