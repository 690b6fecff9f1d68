package io.quiesce.openvstorage.steps;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.transcript.RecordedDecision;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class BeginFlushTest {

    private static final ShutdownRecord BEGUN = ShutdownRecord.EMPTY.withFlushed(true);

    private static List<RecordedDecision> last(String choice) {
        return List.of(new RecordedDecision(Instant.EPOCH, "Resolve failure", "olga", choice, ""));
    }

    @Test
    void recognisesARetryOfAFlushThatHasBegun() {
        assertThat(BeginFlush.isRetry(BEGUN, last("retry"))).isTrue();
    }

    @Test
    void theFirstAttemptRemovesNothing() {
        assertThat(BeginFlush.isRetry(BEGUN, last("approve"))).isFalse();
        assertThat(BeginFlush.isRetry(BEGUN, List.of())).isFalse();
        assertThat(BeginFlush.isRetry(ShutdownRecord.EMPTY, last("retry"))).isFalse();
    }
}
