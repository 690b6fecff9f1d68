package io.quiesce.stacks.openvstorage.steps.flush;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.record.transcript.decisions.Decision;
import io.quiesce.record.transcript.decisions.SampleDecisions;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownRecord;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class BeginFlushTest {

    private static final ShutdownRecord BEGUN = ShutdownRecord.EMPTY.withFlushed(true);

    private static Optional<Decision> last(String choice) {
        return Optional.of(SampleDecisions.atFailure(choice, "beginFlush"));
    }

    @Test
    void recognisesARetryOfAFlushThatHasBegun() {
        assertThat(BeginFlush.isRetry(BEGUN, last("retry"))).isTrue();
    }

    @Test
    void theFirstAttemptRemovesNothing() {
        assertThat(BeginFlush.isRetry(BEGUN, last("skip"))).isFalse();
        assertThat(BeginFlush.isRetry(BEGUN, Optional.empty())).isFalse();
        assertThat(BeginFlush.isRetry(ShutdownRecord.EMPTY, last("retry"))).isFalse();
    }
}
