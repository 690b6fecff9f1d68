package io.quiesce.stacks.vxvm.steps.rejoin;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.record.transcript.Sample;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests how the step finds the end of the last recovery while the members still refuse a node because of it. */
class JoinClusterTest {

    private static final Instant BEGUN = Instant.parse("2026-12-20T10:00:00Z");

    /** One row is the reason for the refusal. Each other row is a volume under recovery. */
    private static Sample sample(int second, int rows) {
        return new Sample(BEGUN.plusSeconds(second), rows, rows, "reasons", "[]", "");
    }

    @Test
    void allIsQuietFromTheBeginningIfNothingWasEverRecovered() {
        assertThat(JoinCluster.quietSince(BEGUN, List.of(sample(5, 1), sample(10, 1))))
                .isEqualTo(BEGUN);
    }

    @Test
    void allIsQuietSinceTheLastVolumeWasSeenInRecovery() {
        assertThat(JoinCluster.quietSince(BEGUN, List.of(sample(5, 3), sample(60, 2), sample(70, 1))))
                .isEqualTo(BEGUN.plusSeconds(60));
    }

    @Test
    void ignoresRecoverySamplesFromBeforeThisAttempt() {
        assertThat(JoinCluster.quietSince(BEGUN, List.of(sample(-60, 4), sample(5, 1))))
                .isEqualTo(BEGUN);
    }
}
