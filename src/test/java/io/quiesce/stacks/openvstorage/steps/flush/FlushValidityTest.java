package io.quiesce.stacks.openvstorage.steps.flush;

import static io.quiesce.stacks.openvstorage.node.Fixtures.toStop;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.record.transcript.Sample;
import io.quiesce.stacks.openvstorage.steps.state.SecondFlushState;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownRecord;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FlushValidityTest {

    private static List<Sample> sampled(Integer second, int left) {
        return second == null
                ? List.of()
                : List.of(new Sample(Instant.ofEpochSecond(second), left, 2, "volumes", "[]", ""));
    }

    @ParameterizedTest
    @CsvSource({"true, retry, true", "true, skip, false", "true, '', false", "false, retry, false"})
    void aRetryNeedsNewSnapshots(boolean hasSnapshots, String answer, boolean areOutdated) {
        assertThat(FlushValidity.hasOutdatedSnapshots(ShutdownRecord.EMPTY.withFlushed(hasSnapshots), answer))
                .isEqualTo(areOutdated);
    }

    @ParameterizedTest
    @CsvSource({"1, 2, true", "2, 1, false", ", 1, false", "1, , false"})
    void theFlushMustFollowTheGuests(Integer flush, Integer guests, boolean isTooEarly) {
        assertThat(FlushValidity.precedesGuestStop(sampled(flush, 0), sampled(guests, 0)))
                .isEqualTo(isTooEarly);
    }

    @ParameterizedTest
    @CsvSource({", 0, NOT_DUE, 3", "1, 1, NOT_DUE, 3", "1, 0, DUE, 3", "1, 0, NOT_DUE, 0"})
    void nodesWithGuestsOrVolumesHaveDataAtStakeUntilTheLastFlushIsOver(
            Integer second, int left, SecondFlushState state, int nodes) {
        ShutdownRecord record = ShutdownRecord.EMPTY
                .withSecondFlush(state)
                .withMachines(List.of(toStop("e2", "web", "running", false)));

        assertThat(FlushValidity.nodesWithDataAtStake(TwoNodes.PLAN, record, sampled(second, left)))
                .hasSize(nodes);
    }
}
