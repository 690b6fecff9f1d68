package io.quiesce.execution;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.basics.Json;
import io.quiesce.execution.api.Failure;
import io.quiesce.execution.api.Outcome;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class KeptOutcomeTest {

    private final Failure failure = new Failure(
            "Stop services",
            "n1",
            "service x stop",
            "",
            "It did not stop.",
            "It goes on.",
            List.of("x", "y"),
            List.of(),
            List.of(),
            List.of());

    @Test
    void aFailureIsReadAsItWasKept() {
        Failure unclear = failure.withUnclear(List.of("y")).withSilent(List.of("x", "y"));

        assertThat(KeptOutcome.read(Json.write(KeptOutcome.of(new Outcome.Done(Map.of(), Map.of()), unclear)))
                        .failure())
                .isEqualTo(unclear);
    }

    @Test
    void aFailureThatAnEarlierReleaseKeptIsReadToo() {
        String kept =
                """
                {"variables":{},"shown":{},"failure":{"step":"Stop services","node":"n1","command":"service x stop",
                "output":"","text":"It did not stop.","whatSkipMeans":"It goes on.","objects":["x","y"]}}
                """;

        assertThat(KeptOutcome.read(kept).failure()).isEqualTo(failure);
    }

    @Test
    void silenceEndsAFailureOnlyIfNothingElseFailed() {
        assertThat(failure.withSilent(List.of("x")).silent()).isEmpty();
        assertThat(failure.withSilent(List.of("x", "y", "left out"))
                        .adding("More.")
                        .silent())
                .containsExactly("x", "y");
    }

    /** A flush can fail for hundreds of volumes, and a skip applies to those that are kept. */
    @Test
    void aLargeFailureKeepsAllItsObjects() {
        List<String> volumes = IntStream.range(0, 201).mapToObj(i -> "v" + i).toList();

        assertThat(failure.about("Flush", volumes).objects()).isEqualTo(volumes);
    }
}
