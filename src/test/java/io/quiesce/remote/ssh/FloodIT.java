package io.quiesce.remote.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.support.Part;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** When nodes print endlessly, the runner keeps little output, and marks it if it is truncated. */
@Tag(Part.SSH)
class FloodIT {

    private static final long MEBIBYTE = 1024 * 1024;

    @TempDir
    static Path directory;

    private static Floods floods;

    @BeforeAll
    static void start() {
        floods = new Floods(directory);
    }

    @AfterAll
    static void end() {
        floods.close();
    }

    @Test
    void ofThreeHundredMegabytesTheBeginningIsHeldAndTheRestCounted() {
        List<Floods.Answer> answers = floods.runOnNodes(1, "read", 120, 64, Floods.zeroes(300 * MEBIBYTE));

        assertThat(answers).singleElement().satisfies(answer -> {
            assertThat(answer.outcome()).isEqualTo("Exited");
            assertThat(answer.bytes()).isEqualTo(300 * MEBIBYTE);
            assertThat(answer.kept()).isBetween(MEBIBYTE, 16 * MEBIBYTE);
            assertThat(answer.truncated()).isTrue();
        });
    }

    /** A command may print a binary file. Each byte that is no UTF-8 takes two bytes as text. */
    @Test
    void aFloodOfBinaryBytesIsTruncatedAndCounted() {
        String line = Floods.zeroes(30 * MEBIBYTE) + " | tr '\\0' '\\377'";

        assertThat(floods.runOnNodes(1, "read", 120, 64, line)).singleElement().satisfies(answer -> {
            assertThat(answer.outcome()).isEqualTo("Exited");
            assertThat(answer.bytes()).isEqualTo(30 * MEBIBYTE);
            assertThat(answer.truncated()).isTrue();
        });
    }

    @Test
    void theFloodOfAnActIsTruncated() {
        List<Floods.Answer> answers = floods.runOnNodes(1, "act", 120, 64, Floods.zeroes(100 * MEBIBYTE));

        assertThat(answers).singleElement().satisfies(answer -> {
            assertThat(answer.outcome()).isEqualTo("Exited");
            // bytes written while the node truncates the output are not counted
            assertThat(answer.bytes()).isBetween(16 * MEBIBYTE, 100 * MEBIBYTE);
            assertThat(answer.kept()).isBetween(MEBIBYTE, MEBIBYTE + 16 * 1024);
            assertThat(answer.truncated()).isTrue();
        });
    }

    @Test
    void noLineOfFiftyNodesThatPrintAThousandASecondIsLost() {
        List<Floods.Answer> answers = floods.runOnNodes(50, "read", 120, 256, Floods.lines(3_000));

        assertThat(answers).hasSize(50).allSatisfy(answer -> {
            assertThat(answer.outcome()).isEqualTo("Exited");
            assertThat(answer.truncated()).isFalse();
            assertThat(answer.lines()).isEqualTo(3_000);
            assertThat(answer.different()).isEqualTo(3_000);
        });
    }
}
