package io.quiesce.run.execution;

import static io.quiesce.steps.support.StepFailureReason.TIMED_OUT;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.core.basics.Json;
import io.quiesce.core.basics.SecretMask;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.Outcome;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class StoredOutcomeTest {

    private final Failure failure = Failure.of(TIMED_OUT, "Stop services", "It did not stop.")
            .onNodes(List.of("n1"))
            .withCommand("service x stop", "")
            .withObjects(List.of("x", "y"))
            .withSkipMeaning("It goes on.");

    @Test
    void aFailureIsReadAsItWasKept() {
        Failure unclear = failure.withUnclear(List.of("y")).withSilent(List.of("x", "y"));

        assertThat(StoredOutcome.read(Json.write(StoredOutcome.of(new Outcome.Done(Map.of(), Map.of()), unclear)))
                        .failure())
                .isEqualTo(unclear);
    }

    @Test
    void maskingChangesOnlyWhatAFailureQuotes() {
        SecretMask.KNOWN.add("zq-quoted");
        Failure full =
                failure.withUnclear(List.of("y")).withSilent(List.of("x", "y")).withNotDown(List.of("n1"));

        assertThat(full.withCommand("login", "bad zq-quoted")
                        .withSentence("Not zq-quoted.")
                        .masked())
                .isEqualTo(full.withCommand("login", "bad [masked]").withSentence("Not [masked]."));
    }

    @Test
    void aFailureThatAnEarlierReleaseKeptIsReadToo() {
        String kept = """
                {"variables":{},"shown":{},"failure":{"step":"Stop services","node":"n1","command":"service x stop",
                "output":"","text":"It did not stop.","whatSkipMeans":"It goes on.","objects":["x","y"]}}
                """;

        Failure old = StoredOutcome.read(kept).failure();

        assertThat(old).usingRecursiveComparison().ignoringFields("code").isEqualTo(failure);
        assertThat(old.code()).isNull();
    }

    @Test
    void theVariableKeepsItsFieldsBesideTheCode() {
        JsonNode variable = Json.treeOf(failure.withSentence("More.")
                .withUnclear(List.of("x"))
                .withSilent(List.of("x"))
                .withNotDown(List.of("n1")));

        assertThat(variable.fieldNames())
                .toIterable()
                .containsExactly(
                        "step",
                        "node",
                        "command",
                        "output",
                        "text",
                        "whatSkipMeans",
                        "objects",
                        "unclear",
                        "silent",
                        "notDown",
                        "passing",
                        "code");
        assertThat(variable.path("code").asText()).isEqualTo("step.timed-out");
    }

    @Test
    void silenceEndsAFailureOnlyIfNothingElseFailed() {
        assertThat(failure.withSilent(List.of("x")).silent()).isEmpty();
        assertThat(failure.withSilent(List.of("x", "y", "left out"))
                        .withSentence("More.")
                        .silent())
                .containsExactly("x", "y");
    }

    /** A flush can fail for hundreds of volumes, and a skip applies to those that are kept. */
    @Test
    void aLargeFailureKeepsAllItsObjects() {
        List<String> volumes = IntStream.range(0, 201).mapToObj(i -> "v" + i).toList();

        assertThat(failure.withStepAndObjects("Flush", volumes).objects()).isEqualTo(volumes);
    }
}
