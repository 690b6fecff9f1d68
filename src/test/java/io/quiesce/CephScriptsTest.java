package io.quiesce;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Runs the Python tests of {@code processes/scripts/ceph}. */
class CephScriptsTest {

    @Test
    void theScriptsDecideRightlyOnTheAnswersOfARealCluster() throws IOException, InterruptedException {
        Process python = new ProcessBuilder("python3", "-B", "-m", "unittest", "discover", "src/test/resources/ceph")
                .redirectErrorStream(true)
                .start();

        String output = new String(python.getInputStream().readAllBytes(), UTF_8);

        assertThat(python.waitFor()).as(output).isZero();
        assertThat(output).containsPattern("Ran [1-9]\\d+ tests");
    }
}
