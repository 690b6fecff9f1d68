package io.quiesce.steps;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.run.gate.GateRefusal;
import io.quiesce.run.step.FailureReason;
import io.quiesce.stacks.openvstorage.steps.state.OpenVStorageFailureReason;
import io.quiesce.stacks.vxvm.steps.state.VxvmFailureReason;
import io.quiesce.steps.children.SeriesFailureReason;
import io.quiesce.steps.support.StepFailureReason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FailureReasonsTest {

    /** Diagrams and programs compare codes as text, so renaming a constant would break them. */
    @Test
    void codesAreThePublishedOnes() throws IOException {
        Stream<String> codes = Stream.<FailureReason[]>of(
                        GateRefusal.values(),
                        StepFailureReason.values(),
                        OpenVStorageFailureReason.values(),
                        VxvmFailureReason.values(),
                        SeriesFailureReason.values())
                .flatMap(Stream::of)
                .map(FailureReason::code);

        assertThat(codes)
                .containsExactlyInAnyOrderElementsOf(
                        Files.readAllLines(Path.of("src/test/resources/failure-codes.txt")));
    }
}
