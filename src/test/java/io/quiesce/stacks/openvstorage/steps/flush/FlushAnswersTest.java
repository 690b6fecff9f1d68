package io.quiesce.stacks.openvstorage.steps.flush;

import static io.quiesce.stacks.openvstorage.steps.flush.TwoNodes.E1;
import static io.quiesce.stacks.openvstorage.steps.flush.TwoNodes.PLAN;
import static io.quiesce.stacks.openvstorage.steps.flush.TwoNodes.SILENT;
import static io.quiesce.stacks.openvstorage.steps.flush.TwoNodes.report;
import static io.quiesce.stacks.openvstorage.steps.flush.TwoNodes.sample;
import static io.quiesce.stacks.openvstorage.steps.flush.TwoNodes.volume;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.UnreadableOutputException;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.Outcome;
import io.quiesce.stacks.openvstorage.steps.state.OpenVStorageFailureReason;
import io.quiesce.stacks.openvstorage.volumes.Flush;
import io.quiesce.stacks.openvstorage.volumes.VolumeReport;
import io.quiesce.stacks.openvstorage.volumes.VolumeState;
import io.quiesce.steps.support.StepFailureReason;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FlushAnswersTest {

    private static Optional<String> secondFlush(Reading<VolumeReport> ofE1, String excused) {
        return FlushAnswers.judgeSecondFlush(
                        "Power off",
                        PLAN,
                        Set.of(excused),
                        Map.of(E1, ofE1),
                        OpenVStorageFailureReason.FLUSH_UNFINISHED,
                        "Left: %s.")
                .map(Failure::code);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    # volume | state       | excused | holds the nodes up
    a        | FLUSHED     | nothing | false
    a        | CLEANED     | nothing | false
    a        | TEMPLATE    | nothing | false
    a        | BEGUN       | nothing | true
    a        | PENDING     | nothing | true
    a        | RETRY       | nothing | true
    a        | HALTED      | nothing | true
    a        | LEFT        | nothing | true
    a        | OWNER_DOWN  | nothing | true
    a        | UNREACHABLE | nothing | true
    a        | NOT_LOCAL   | nothing | false
    a        | PENDING     | vp1/a   | false
    a        | PENDING     | vp1     | false
    a        | PENDING     | vp1/b   | true
    b        | OWNER_DOWN  | m1      | false
    b        | PENDING     | m1      | true
    new      | PENDING     | nothing | true
    new      | OWNER_DOWN  | nothing | false
    """)
    void theSecondFlushWaitsForEachVolumeThatWouldGoDownWithTheNodes(
            String id, VolumeState state, String excused, boolean waits) {
        assertThat(secondFlush(report(volume(id, "e1", state)), excused).isPresent())
                .isEqualTo(waits);
    }

    @Test
    void theSecondFlushIsNotOverWhileANodeIsSilentOrUnreadable() {
        Reading<VolumeReport> garbled = Reading.readable(() -> {
            throw new UnreadableOutputException("a volume", "?", "JSON");
        });

        assertThat(secondFlush(SILENT, "nothing")).contains(StepFailureReason.NO_ANSWER.code());
        assertThat(secondFlush(garbled, "nothing")).contains(OpenVStorageFailureReason.OUTPUT_UNREADABLE.code());
    }

    @Test
    void aStepContinuesOnlyIfNoNodeIsSilent() {
        FlushAnswers answered = new FlushAnswers(PLAN, sample(), Set.of(), Set.of());
        FlushAnswers silent = new FlushAnswers(PLAN, Flush.sample(Map.of(E1, SILENT)), Set.of(), Set.of("e1"));
        Failure silence = silent.findSilenceFailure("Flush").orElseThrow();

        assertThat(answered.unlessSilent("Flush", any -> Outcome.done())).isEqualTo(Outcome.done());
        assertThat(silent.unlessSilent("Flush", any -> Outcome.done())).isEqualTo(Outcome.transientFailure(silence));
    }

    @ParameterizedTest
    @CsvSource({"HALTED, vp1/a, true", "HALTED, nothing, false", "PENDING, vp1/a, false"})
    void theFirstFlushIsHopelessIfOnlySkippedAndStuckVolumesAreLeft(
            VolumeState state, String skipped, boolean isHopeless) {
        assertThat(new FlushAnswers(PLAN, sample(volume("a", "e1", state)), Set.of(skipped), Set.of())
                        .isWaitingUseless(Set.of()))
                .isEqualTo(isHopeless);
    }
}
